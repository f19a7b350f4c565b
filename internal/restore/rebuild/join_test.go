package rebuild

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestPrepareJoin(t *testing.T) {
	for name, c := range map[string]struct {
		layout      model.DataLayout
		member, has string
		wantErr     string
	}{
		"at the root, with the log in a subdirectory": {layout: model.DataLayout{Data: "data", WAL: "data/wal"}, member: "a1"},
		"below a subPath, with a volume for the log":  {layout: model.DataLayout{Data: "data/etcd/main-1.etcd", WAL: "journal/wal"}, member: "a1"},
		"with a file for the ID":                      {layout: model.DataLayout{Data: "data/etcd", IDFile: "data/state/member_id"}, member: "a1"},
		"a file out of the volumes":                   {layout: model.DataLayout{Data: "data", IDFile: "../id"}, member: "a1", wantErr: "none of the volumes"},
		"a test leaves no log":                        {layout: model.DataLayout{Data: "data"}},
		"a volume that is not mounted":                {layout: model.DataLayout{Data: "data", WAL: "other/wal"}, member: "a1", wantErr: "none of the volumes"},
		"a path out of the volumes":                   {layout: model.DataLayout{Data: "data/../../x"}, member: "a1", wantErr: "none of the volumes"},
		"no path":                                     {member: "a1", wantErr: "none of the volumes"},
		"no ID":                                       {layout: model.DataLayout{Data: "data"}, member: "main-1", wantErr: "member's ID"},
		"a database of another member":                {layout: model.DataLayout{Data: "data"}, has: "data/member/snap/db", wantErr: "already contain data of a member"},
		"a log of another member":                     {layout: model.DataLayout{Data: "data"}, has: "data/member/wal/0-0.wal", wantErr: "already contain data of a member"},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			for _, dir := range []string{"data", "journal", filepath.Dir(c.has)} {
				if err := os.MkdirAll(filepath.Join(root, dir), 0o700); err != nil {
					t.Fatal(err)
				}
			}
			if c.has != "" {
				if err := os.WriteFile(filepath.Join(root, c.has), []byte("x"), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			c.layout.UID, c.layout.GID = os.Geteuid(), os.Getegid()
			if os.Geteuid() == 0 {
				c.layout.UID, c.layout.GID = 1001, 1002
			}
			err := PrepareJoin(root, model.JoinJob{Layout: c.layout, ClusterID: "c1", MemberID: c.member})
			if (err == nil) != (c.wantErr == "") || err != nil && !strings.Contains(err.Error(), c.wantErr) {
				t.Fatalf("got %v, want an error with %q", err, c.wantErr)
			}
			if err != nil {
				return
			}
			if got := isEmptyDatabase(databaseIn(filepath.Join(root, c.layout.Data))); got != (c.member != "") {
				t.Errorf("an init container finds a database: %t", got)
			}
			switch found, err := Locate(root); {
			case c.member == "" && err == nil:
				t.Errorf("a member would start with %+v", found)
			case c.member != "" && found != c.layout:
				t.Errorf("located %+v, %v", found, err)
			}
		})
	}
}
