package cli

import (
	"reflect"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// TestRestoreIntoFlags: what can't work is refused before anything is read.
func TestRestoreIntoFlags(t *testing.T) {
	s := listserver.Start(t, "")
	kubeconfig := s.Kubeconfig(t)
	for _, c := range []struct {
		args, words string
		code        int
	}{
		{"--into=", "--into is empty", ExitError},
		{"--into etcd/drill", "--into takes a StatefulSet", ExitError},
		{"--into deploy/drill", "unknown kind", ExitError},
		{"--into main", "names the cluster itself", ExitRefused},
		{"--into sts/main", "names the cluster itself", ExitRefused},
		{"--into drill --fenced main-1", "--fenced does not work with --into", ExitError},
		{"--into drill other", "takes one cluster", ExitError},
	} {
		var stdout, stderr buffer
		code := plugin(t.Context(), kubeconfig, &stdout, &stderr, append([]string{"restore", "main"}, strings.Fields(c.args)...)...)
		if code != c.code || stdout.String() != "" || !strings.Contains(stderr.String(), c.words) {
			t.Errorf("%s: code %d, %s%s", c.args, code, &stdout, &stderr)
		}
	}
	if requests := s.Requests(); len(requests) > 0 {
		t.Errorf("requests: %v", requests)
	}
}

// TestRestoreIntoFrom reads --from for a new cluster. Without it, and from a member, a snapshot is taken of the old one.
func TestRestoreIntoFrom(t *testing.T) {
	for from, want := range map[string]struct {
		config   v1alpha1.Restore
		snapshot bool
		member   string
	}{
		"auto":             {v1alpha1.Restore{Source: v1alpha1.RestoreFromFile}, true, ""},
		"member=main-1":    {v1alpha1.Restore{Source: v1alpha1.RestoreFromFile}, true, "main-1"},
		"file=restore.go":  {v1alpha1.Restore{Source: v1alpha1.RestoreFromFile}, false, ""},
		"backup":           {v1alpha1.Restore{Source: v1alpha1.RestoreFromBackup, BackupOf: "main"}, false, ""},
		"archive=pvc-1":    {v1alpha1.Restore{Source: v1alpha1.RestoreFromArchive, ArchiveName: "pvc-1"}, false, ""},
		"pvc/backups":      {v1alpha1.Restore{Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", Path: "main"}, false, ""},
		"pvc/backups/a":    {v1alpha1.Restore{Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", Path: "a/main"}, false, ""},
		"pvc/backups/b.db": {v1alpha1.Restore{Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", Path: "b.db"}, false, ""},
	} {
		r := &restoreFlags{from: from, target: intoOptions{name: "drill", sourceName: "main"}}
		config, err := r.config(nil)
		if err != nil {
			t.Errorf("%s: %v", from, err)
			continue
		}
		want.config.Archive, want.config.NewCluster = v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume}, new(true)
		want.config.OldCluster = "main"
		if !reflect.DeepEqual(*config.Restore, want.config) || r.target.snapshot != want.snapshot || r.target.member != want.member {
			t.Errorf("%s: %+v, snapshot %t of %q", from, *config.Restore, r.target.snapshot, r.target.member)
		}
	}
}

func TestNamespaceOfOrigin(t *testing.T) {
	for origin, want := range map[string]string{
		"prod/0a1b2c3d-0000-4000-8000-123456789012": "prod", "prod@0a1b2c": "prod", "prod": "prod", "": "",
		"cluster/cdf818194e3a8c32": "", "cluster/0a1b2c3d-0000-4000-8000-123456789012": "cluster",
	} {
		if got := namespaceOfOrigin(origin); got != want {
			t.Errorf("origin %q: got namespace %q, want %q", origin, got, want)
		}
	}
}
