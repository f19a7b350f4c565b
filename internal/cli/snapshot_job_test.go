package cli

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
)

// TestSnapshotClaimFlags: what can't work is refused before the API server is asked.
func TestSnapshotClaimFlags(t *testing.T) {
	for _, c := range []struct{ args, words string }{
		{"--to pvc/", "the name of the PVC is missing"},
		{"--to pvc/backups --keep -1", "use a positive number, or 0 to keep all snapshots"},
		{"--to pvc/backups --schedule=", "--schedule is empty"},
		{"--to pvc/backups --schedule hourly", "is not a cron schedule such as"},
		{"--to pvc/backups --schedule TZ=UTC", "is not a cron schedule such as"},
		{"--to pvc/backups --dry-run client --keep -1", "use a positive number"},
		{"--to pvc/backups --dry-run --keep=1", `must be "none", "client" or "server"`},
		{"--to pvc/backups --member main-0", "--member does not work with --to pvc/NAME"},
		{"--to main.db --keep 3", "--keep works only with --to pvc/NAME"},
		{"--to main.db --schedule @daily", "--schedule works only with --to pvc/NAME"},
	} {
		code, stdout, stderr := withoutKubernetes(t, NodePKI{}, append([]string{"snapshot", "main"}, strings.Fields(c.args)...)...)
		if code != ExitError || stdout != "" || !strings.Contains(stderr, c.words) {
			t.Errorf("%s: code %d, %s%s", c.args, code, stdout, stderr)
		}
	}
}

func TestScheduleWithoutDate(t *testing.T) {
	code, _, stderr := withoutKubernetes(t, NodePKI{}, "snapshot", "main", "--to=pvc/backups", "--schedule=0 0 30 2 *")
	if code != ExitError || !strings.Contains(stderr, "does not match any date") {
		t.Errorf("code %d, %s", code, stderr)
	}
}

// TestLocationFlags: other URLs are refused by name, and no error repeats credentials.
func TestLocationFlags(t *testing.T) {
	s3server.Isolate(t)
	for _, c := range []struct{ args, words string }{
		{"snapshot main --to gs://backups/main.db", "--to: gs:// is not supported: want FILE, -, s3://BUCKET[/PATH], pvc/NAME[/PATH] or backup"},
		{"backup verify main --from azure://backups", "azure:// is not supported"},
		{"snapshot main --to s3://id:hush@backups", "takes no credentials"},
		{"snapshot main --to s3://backups --s3-endpoint https://id:hush@s3.test", "without credentials, bucket or path"},
		{"snapshot main --to s3://backups --s3-endpoint=", "--s3-endpoint is empty"},
		{"snapshot main --to s3://backups --s3-addressing dns", "want path or virtual"},
		{"snapshot main --to s3://backups --schedule @daily", "needs the bucket's credentials in a Secret"},
		{"snapshot main --to s3://backups --dry-run=client", "--dry-run is for a Job"},
		{"snapshot main --to s3://backups --member main-0", "as in s3://backups/main-0.db"},
		{"snapshot main --to s3://backups/main.db --keep 3", "is one file"},
		{"snapshot --endpoints 127.0.0.1:1 --to s3://backups --s3-secret s3", "do not work with --endpoints"},
		{"snapshot main --to main.db --s3-secret s3", "--s3-secret works only with s3://"},
		{"backup list --from s3://backups", "there are no credentials for s3://backups"},
		{"backup list --from backup", "backup does not work here"},
		{"backup list", "the location of the snapshots is unknown. Set --from"},
		{"backup verify --from s3://backups", "name a cluster, or a file"},
	} {
		code, stdout, stderr := withoutKubernetes(t, NodePKI{}, strings.Fields(c.args)...)
		if code != ExitError || stdout != "" || !strings.Contains(stderr, c.words) || strings.Contains(stderr, "hush") {
			t.Errorf("%s: code %d, %s%s", c.args, code, stdout, stderr)
		}
	}
}

// TestRestoreFrom reads --from.
func TestRestoreFrom(t *testing.T) {
	for from, want := range map[string]v1alpha1.Restore{
		"auto":                {Source: v1alpha1.RestoreFromSurvivor, CompareBackup: new(true)},
		"member=main-1":       {Source: v1alpha1.RestoreFromSurvivor, Member: "main-1"},
		"backup":              {Source: v1alpha1.RestoreFromBackup},
		"archive=pvc-1":       {Source: v1alpha1.RestoreFromArchive, ArchiveName: "pvc-1"},
		"pvc/backups":         {Source: v1alpha1.RestoreFromClaim, ClaimName: "backups"},
		"pvc/backups/a/b.db":  {Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", Path: "a/b.db"},
		"file=restore.go":     {Source: v1alpha1.RestoreFromFile},
		"restore.go":          {Source: v1alpha1.RestoreFromFile},
		"s3://backups/prod":   {Source: v1alpha1.RestoreFromFile},
		"-":                   {},
		"":                    {},
		"backups":             {},
		"member=":             {},
		"archive=":            {},
		"pvc/":                {},
		"file=none.db":        {},
		"file=testdata/druid": {},
	} {
		config, err := (&restoreFlags{from: from}).config(nil)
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
	_, err := (&restoreFlags{from: "https://s3.test/main.db?signature=hush"}).config(nil)
	if err == nil || !strings.Contains(err.Error(), "https:// is not supported") || strings.Contains(err.Error(), "hush") {
		t.Errorf("got %v, want a refusal without the signature", err)
	}
}
