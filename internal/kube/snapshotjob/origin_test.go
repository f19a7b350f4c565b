package snapshotjob

import (
	"testing"

	"k8s.io/client-go/rest"
)

func TestOriginsDiffer(t *testing.T) {
	unread := func(ca string) string {
		return "etcd@" + fingerprint(&rest.Config{Host: "https://api.example", CAData: []byte(ca)})
	}
	for pair, want := range map[[2]string]bool{
		{"etcd/1", "etcd/1"}: false, {"etcd/1", "etcd/2"}: true, {"etcd", "etcd/2"}: false, {"staging", "etcd/2"}: true,
		{unread("one"), "etcd/2"}: false, {unread("one"), unread("one")}: false, {unread("one"), unread("two")}: true,
	} {
		if got := OriginsDiffer(pair[0], pair[1]); got != want {
			t.Errorf("%q: got %t, want %t", pair, got, want)
		}
	}
}
