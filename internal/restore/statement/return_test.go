package statement

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestWarnOfAuth(t *testing.T) {
	type auth = restore.Checksums
	on, off := auth{Auth: "a", AuthEnabled: true}, auth{Auth: "b"}
	for want, c := range map[string]struct{ present, source auth }{
		"":                      {on, on},
		"will be OFF":           {on, off},
		"will be on":            {off, on},
		"other users":           {on, auth{Auth: "c", AuthEnabled: true}},
		"could not be compared": {auth{}, on},
	} {
		v := &restore.View{AllowDowntime: true, Request: v1alpha1.Restore{Source: v1alpha1.RestoreFromFile}}
		v.Members, v.Data = []restore.Member{{}}, []v1alpha1.RestoreData{{Auth: c.present.Auth, AuthEnabled: &c.present.AuthEnabled}}
		v.Members[0].Maker.Made.From.Checksums = c.source
		if got := warnOfAuth(v); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
