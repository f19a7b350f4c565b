package restorecmd

import (
	"reflect"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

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
		r := &RestoreFlags{from: from, target: intoOptions{name: "drill", sourceName: "main"}}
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

// TestRestoreFrom reads --from.
func TestRestoreFrom(t *testing.T) {
	for from, want := range map[string]v1alpha1.Restore{
		"auto":                   {Source: v1alpha1.RestoreFromSurvivor, CompareBackup: new(true)},
		"member=main-1":          {Source: v1alpha1.RestoreFromSurvivor, Member: "main-1"},
		"backup":                 {Source: v1alpha1.RestoreFromBackup},
		"archive=pvc-1":          {Source: v1alpha1.RestoreFromArchive, ArchiveName: "pvc-1"},
		"pvc/backups":            {Source: v1alpha1.RestoreFromClaim, ClaimName: "backups"},
		"pvc/backups/a/b.db":     {Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", Path: "a/b.db"},
		"file=restore.go":        {Source: v1alpha1.RestoreFromFile},
		"restore.go":             {Source: v1alpha1.RestoreFromFile},
		"s3://backups/prod":      {Source: v1alpha1.RestoreFromFile},
		"-":                      {},
		"":                       {},
		"backups":                {},
		"member=":                {},
		"archive=":               {},
		"pvc/":                   {},
		"file=none.db":           {},
		"file=../testdata/druid": {},
	} {
		config, err := (&RestoreFlags{from: from}).config(nil)
		if want.Source == "" {
			hint := ": want"
			if from == "backups" || strings.HasPrefix(from, "file=") {
				hint = "is not a snapshot file. Use a file, auto, backup"
			}
			if err == nil || !strings.HasPrefix(err.Error(), "--from") || !strings.Contains(err.Error(), hint) {
				t.Errorf("%q: %v", from, err)
			}
			continue
		}
		got := config.Restore
		if err != nil || got.Source != want.Source || got.Member != want.Member || got.ArchiveName != want.ArchiveName || got.ClaimName != want.ClaimName || got.Path != want.Path ||
			(got.CompareBackup == nil) != (want.CompareBackup == nil) {
			t.Errorf("%q: %+v, %v", from, got, err)
		}
	}
}

func TestRestoreFromHidesSignature(t *testing.T) {
	_, err := (&RestoreFlags{from: "https://s3.test/main.db?signature=hush"}).config(nil)
	if err == nil || !strings.Contains(err.Error(), "https:// is not supported") || strings.Contains(err.Error(), "hush") {
		t.Errorf("got %v, want a refusal without the signature", err)
	}
}

func TestOtherOriginNeedsName(t *testing.T) {
	const sameName = "prod/0a1b2c3d-0000-4000-8000-123456789012"
	if needsName(sameName, "prod", false) || !needsName(sameName, "prod", true) || !needsName(sameName, "staging", false) {
		t.Error("only a cluster that is down may take the snapshot of a namespace with the same name")
	}
}
