package rebuild

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestScriptFiles(t *testing.T) {
	const id = "7a5f4148dc2afb5c"
	many := map[string]string{}
	for i := range 100 {
		many[fmt.Sprintf("data/log/%03d", i)] = ""
	}
	for name, c := range map[string]struct {
		files          map[string]string
		idFile, others string
	}{
		"only etcd's files":    {files: map[string]string{"data/etcd/member/wal/0.tmp": "", "data/etcd/member/snap/1-1.snap": ""}},
		"the files of tasks":   {files: map[string]string{"data/etcd/.restored": "", "data/etcd/.etcdmember/record": id, "data/lost+found/1": ""}},
		"beside the directory": {files: map[string]string{"data/member_id": id + "\n"}, idFile: "data/member_id"},
		"inside the directory": {files: map[string]string{"data/etcd/member/id": id}, idFile: "data/etcd/member/id"},
		"capitals and CRLF":    {files: map[string]string{"data/ID": strings.ToUpper(id) + "\r\n"}, idFile: "data/ID"},
		"another member's ID":  {files: map[string]string{"data/member_id": "a1\n"}, others: "data/member_id"},
		"more than the ID":     {files: map[string]string{"data/env": "ID=" + id, "data/.joined": ""}, others: "data/.joined, data/env"},
		"many files":           {files: many, others: "data/log/013 and at least 86 more"},
	} {
		root := t.TempDir()
		c.files["data/etcd/.etcdmember/keep"] = ""
		for file, text := range c.files {
			if err := os.MkdirAll(filepath.Dir(filepath.Join(root, file)), 0o700); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(root, file), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if err := PrepareJoin(root, model.JoinJob{Layout: model.DataLayout{Data: "data/etcd"}, ClusterID: "c1", MemberID: id}); err != nil {
			t.Fatal(err)
		}
		got, err := Locate(root)
		hasOthers := strings.HasSuffix(got.OtherFiles, c.others) && (got.OtherFiles == "") == (c.others == "")
		if err != nil || got.IDFile != c.idFile || !hasOthers {
			t.Errorf("%s: located %+v, %v", name, got, err)
		}
	}
}
