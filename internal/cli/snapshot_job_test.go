package cli

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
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
		code, stdout, stderr := withoutKubernetes(t, invocation.NodePKI{}, append([]string{"snapshot", "main"}, strings.Fields(c.args)...)...)
		if code != invocation.ExitError || stdout != "" || !strings.Contains(stderr, c.words) {
			t.Errorf("%s: code %d, %s%s", c.args, code, stdout, stderr)
		}
	}
}

func TestScheduleWithoutDate(t *testing.T) {
	code, _, stderr := withoutKubernetes(t, invocation.NodePKI{}, "snapshot", "main", "--to=pvc/backups", "--schedule=0 0 30 2 *")
	if code != invocation.ExitError || !strings.Contains(stderr, "does not match any date") {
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
		{"backup verify main --from backup --before 1h", "does not work with the backup store"},
		{"backup verify main --from pvc/backups/a.db --before 2d", "--from names one file"},
		{"backup verify main --from pvc/backups --before yesterday", "use a time with its zone"},
		{"backup verify main --from pvc/backups --before 2999-01-01T00:00:00Z", "in the future"},
		{"restore main --before 1h", "--before needs a directory"},
		{"backup list --from backup", "backup does not work here"},
		{"backup list", "the location of the snapshots is unknown. Set --from"},
		{"backup verify --from s3://backups", "name a cluster, or a file"},
	} {
		code, stdout, stderr := withoutKubernetes(t, invocation.NodePKI{}, strings.Fields(c.args)...)
		if code != invocation.ExitError || stdout != "" || !strings.Contains(stderr, c.words) || strings.Contains(stderr, "hush") {
			t.Errorf("%s: code %d, %s%s", c.args, code, stdout, stderr)
		}
	}
}
