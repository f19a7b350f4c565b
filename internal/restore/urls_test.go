package restore

import (
	"slices"
	"testing"
)

// TestForeign recognises the snapshot of another cluster by the URLs that its members would get.
func TestForeign(t *testing.T) {
	for url, want := range map[string]bool{
		"https://main-0.main-peer.etcd.svc:2380":  false,
		"https://main-0.main-peer:2380":           false,
		"https://main-0.etcd.svc:2380":            false, // a Service for each pod
		"https://main-0:2380":                     false,
		"https://10.0.0.1:2380":                   false,
		"https://etcd-0.example.com:2380":         false,
		"https://main-0.other-peer.etcd.svc:2380": true,
		"https://main-0.main-peer.test.svc:2380":  true,
	} {
		for _, member := range []string{"main-0", "east-main-0"} {
			if got := Foreign(url, member, "etcd", "main-peer"); got != want {
				t.Errorf("%s of %s: %t", url, member, got)
			}
		}
	}
}

func TestURLsOfSingleMember(t *testing.T) {
	stored := []Peer{{Name: "default", PeerURLs: []string{"http://localhost:2380"}}}
	if got := URLsOf("solo-0", []Peer{{Name: "solo-0"}}, stored); !slices.Equal(got, stored[0].PeerURLs) {
		t.Errorf("one member: %v", got)
	}
	if got := URLsOf("main-0", []Peer{{Name: "main-0"}, {Name: "main-1"}}, stored); got != nil {
		t.Errorf("two members would share %v", got)
	}
}
