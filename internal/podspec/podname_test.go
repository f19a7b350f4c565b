package podspec

import "testing"

func TestTrimOrdinal(t *testing.T) {
	for name, want := range map[string]string{
		"etcd-0": "etcd", "etcd-main-12": "etcd-main", "etcd-1-2": "etcd-1", "etcd3": "etcd3", "etcd-": "etcd-", "etcd-a1": "etcd-a1", "7": "7", "": "",
	} {
		if got := TrimOrdinal(name); got != want {
			t.Errorf("TrimOrdinal(%q) = %q, want %q", name, got, want)
		}
	}
}
