package etcd

import (
	"regexp"
	"testing"
)

var canonicalID = regexp.MustCompile(`^(0|[1-9a-f][0-9a-f]{0,15})$`)

// FuzzHolder reads what may be in a member Lease: whatever is there, what is taken out of it can be written and read again.
func FuzzHolder(f *testing.F) {
	for _, s := range []string{
		"f7f5d9529d3cd56e:5b06ae484af45933:Leader", "761d9b4e541d771:1f83ed336f6c7ef5:Member", "9b07d41409fb93:1f83ed336f6c7ef5:Member",
		"f7f5d9529d3cd56e:Leader", "27d063c7b338a8bd:Member", "", ":", "::", ":::", "0:0:", "31", "etcd-main-0_7d9c", "0xF7F5:0x5b06:Learner",
		"12099287729638567580:6559121532830112051:Leader", "f7f5d9529d3cd56e:5b06ae484af45933:Leader\x1b[31m", "-1:1:Leader", "1_0:1:Leader",
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		h, err := ParseLeaseHolder(s)
		if err != nil {
			if h != (LeaseHolder{}) {
				t.Errorf("%q is refused, and yet read as %+v", s, h)
			}
			return
		}
		if !canonicalID.MatchString(h.ID) || (h.ClusterID != "" && !canonicalID.MatchString(h.ClusterID)) || h.Role == "" {
			t.Errorf("%q is read as %+v", s, h)
		}
		text := h.ID + ":" + h.Role
		if h.ClusterID != "" {
			text = h.ID + ":" + h.ClusterID + ":" + h.Role
		}
		if again, err := ParseLeaseHolder(text); err != nil || again != h {
			t.Errorf("%q is read as %+v, and %q as %+v, %v", s, h, text, again, err)
		}
	})
}
