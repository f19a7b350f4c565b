package model

import (
	"fmt"
	"reflect"
	"testing"
)

func TestUsagePrefixes(t *testing.T) {
	for _, tc := range []struct {
		key   string
		depth int
		want  string
	}{
		{"/registry/pods/shop/web-0", 0, "/registry/pods/"},
		{"/registry/minions/node-1.example.com", 0, "/registry/minions/"},
		{"/registry/cert-manager.io/certificates/shop/web", 0, "/registry/cert-manager.io/certificates/"},
		{"/registry/apiregistration.k8s.io/apiservices/v1.apps", 0, "/registry/apiregistration.k8s.io/apiservices/"},
		{"/registry/services/specs/shop/web", 0, "/registry/services/specs/"},
		{"/registry/services/endpoints/shop/web", 0, "/registry/services/endpoints/"},
		{"/registry/ranges/serviceips", 0, "/registry/ranges/"},
		{"/kubernetes.io/secrets/shop/web", 0, "/kubernetes.io/secrets/"},
		{"cilium/state/identities/v1/id/1", 0, "cilium/state/"},
		{"compact_rev_key", 0, ""},
		{"/top", 0, "/"},
		{"a//b/c", 0, "a//b/"},
		{"", 0, ""},
		{"/registry/pods/shop/web-0", 1, "/registry/"},
		{"/registry/pods/shop/web-0", 3, "/registry/pods/shop/"},
		{"/registry/pods/shop/web-0", 9, "/registry/pods/shop/"},
		{"/registry/cert-manager.io/certificates/shop/web", 2, "/registry/cert-manager.io/"},
		{"\x00\xff/\x1b[2J/x", 0, "\x00\xff/\x1b[2J/"},
	} {
		if got := (&Usage{Depth: tc.depth}).prefix(tc.key); got != tc.want {
			t.Errorf("%q at depth %d: got %q, want %q", tc.key, tc.depth, got, tc.want)
		}
	}
}

func TestUsageAddsUp(t *testing.T) {
	u := &Usage{}
	for _, key := range []string{"a/b/1", "a/c/1", "a/b/2", "x"} {
		u.Add(key, 10)
	}
	got, others := u.Prefixes()
	want := []PrefixUsage{{"a/b/", 2, 30}, {"a/c/", 1, 15}, {"", 1, 11}}
	if !reflect.DeepEqual(got, want) || u.Keys != 4 || u.Bytes != 56 || others != (PrefixUsage{}) {
		t.Errorf("got %+v, others %+v, %d keys with %d bytes", got, others, u.Keys, u.Bytes)
	}
}

// TestUsageIsBounded: a prefix of its own for each key does not take memory for each key.
func TestUsageIsBounded(t *testing.T) {
	u := &Usage{}
	for i := range maxPrefixes + 3 {
		u.Add(fmt.Sprintf("%06d/a/k", i), 1)
	}
	got, others := u.Prefixes()
	if len(got) != maxPrefixes || others != (PrefixUsage{Keys: 3, Bytes: 33}) || u.Keys != maxPrefixes+3 {
		t.Errorf("%d prefixes, others %+v, %d keys", len(got), others, u.Keys)
	}
}
