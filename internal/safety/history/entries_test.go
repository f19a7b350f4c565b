package history

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestCompareLogsAndKeys(t *testing.T) {
	copyWith := func(entries, hash string) *v1alpha1.RestoreData {
		d := &v1alpha1.RestoreData{State: v1alpha1.RestoreDataSound, Revision: 20, Entries: entries}
		if hash != "" {
			d.Hashes = []v1alpha1.RestoreHash{{Revision: 20, Hash: hash}}
		}
		return d
	}
	newer := copyWith("5:2:a 21:3:b 32:3:c 41:5:d", "keys")
	for name, c := range map[string]struct {
		older             *v1alpha1.RestoreData
		hasForked, agrees bool
	}{
		"the same leader":                     {copyWith("5:2:a 21:3:b 25:3:e", ""), false, true},
		"another leader of the term":          {copyWith("5:2:a 21:3:f 25:3:e", ""), true, false},
		"a fork that the leader wrote behind": {copyWith("5:2:a 21:3:f 32:3:c 41:5:d", ""), true, false},
		"an entry that was never committed":   {copyWith("5:2:a 21:2:f", ""), false, true},
		"only an earlier term in common":      {copyWith("5:2:a 25:3:e", ""), false, false},
		"no entry in common, but the keys":    {copyWith("25:3:e", "keys"), false, true},
		"no entry in common, and other keys":  {copyWith("25:3:e", "other"), true, false},
		"one log, and a changed value":        {copyWith("21:3:b", "other"), false, true},
		"an invalid report":                   {copyWith("x 21:3", ""), false, false},
	} {
		for _, pair := range [][2]*v1alpha1.RestoreData{{c.older, newer}, {newer, c.older}} {
			if hasForked, agrees := CompareContents(pair[0], pair[1]); hasForked != c.hasForked || agrees != c.agrees {
				t.Errorf("%s: got fork %t and agreement %t", name, hasForked, agrees)
			}
		}
	}
}
