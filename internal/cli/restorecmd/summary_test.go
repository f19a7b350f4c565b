package restorecmd

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

func TestRestoreSummary(t *testing.T) {
	const head = "sts/main in namespace ns: restore the cluster\n  Source:     the backup\n"
	for want, s := range map[string]v1alpha1.RestoreStatement{
		"  Revision:   at least 196\n  Voters:     3\n  Data loss:  none\n": {
			Revision: 196, Voters: 3, FormerVoters: 3, Loss: v1alpha1.LossNone, Identity: v1alpha1.IdentitySame,
		},
		"  Voters:     1 (the cluster had 3)\n  Data loss:  at least 5 writes\n  Warning:    the data belongs to ANOTHER cluster\n": {
			Voters: 1, FormerVoters: 3, Loss: v1alpha1.LossAtLeast, LostWrites: 5, Identity: v1alpha1.IdentityOther,
		},
		"  Voters:     3\n  Data loss:  unknown (later writes may be lost)\n  Warning:    cannot verify that the data belongs to this cluster\n": {
			Voters: 3, Loss: v1alpha1.LossUnknown, Identity: v1alpha1.IdentityUnknown,
		},
	} {
		s.Source = "the backup"
		if got := taskview.RestoreSummary(clitest.UnconfirmedRestore(&s), taskview.Options{}); got != head+want {
			t.Errorf("got\n%swant\n%s", got, head+want)
		}
	}
	if got := taskview.RestoreSummary(clitest.UnconfirmedRestore(nil), taskview.Options{}); got != "the evidence\n" {
		t.Errorf("without a statement: got %q, want only the message", got)
	}
}

func TestRestoreSummaryPrintsNotes(t *testing.T) {
	restore := clitest.UnconfirmedRestore(&v1alpha1.RestoreStatement{Loss: v1alpha1.LossNone, Identity: v1alpha1.IdentitySame})
	restore.Status.Restore.Notes = []string{"first", "second"}
	const want = "  Data loss:  none\n  Note:       first\n  Note:       second\n"
	if got := taskview.RestoreSummary(restore, taskview.Options{}); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%swant the ending\n%s", got, want)
	}
}

func TestPlanRestoreNamesTheMatchingRestore(t *testing.T) {
	for flags, want := range map[string]string{
		"main --timeout=5m":                      "sts/main -n ns",
		"main --from member=main-1 --fenced a,b": "sts/main -n ns --fenced=a,b --from=member=main-1",
		"main --from backup --allow-data-loss":   "sts/main -n ns --allow-data-loss --from=backup",
		"old --into main":                        "old -n ns --into=main",
	} {
		f, _, _ := clitest.NewFactory("")
		o, cmd := &restoreOptions{restore: &RestoreFlags{}}, &cobra.Command{}
		o.Options = taskcmd.NewOptions(f, NewRestoreType(o.restore))
		o.Options.AddFlags(cmd)
		o.AddTimeoutFlag(cmd.Flags())
		if err := cmd.ParseFlags(strings.Fields(flags)); err != nil {
			t.Fatal(err)
		}
		o.restore.target.sourceArg = cmd.Flags().Arg(0)
		got := o.restoreCommand(model.Key{Kind: model.KindStatefulSet, Namespace: "ns", Name: "main"}).String()
		if got != "kubectl etcdmember restore "+want {
			t.Errorf("plan restore %s advises %q, want the arguments %q", flags, got, want)
		}
	}
}

func TestConfirmationNamesSnapshot(t *testing.T) {
	file, modified := filepath.Join(t.TempDir(), "nightly.db"), time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	if err := errors.Join(os.WriteFile(file, nil, 0o600), os.Chtimes(file, modified, modified)); err != nil {
		t.Fatal(err)
	}
	inBucket, err := location.Parse("s3://backups/main-20260101T000000Z-r7.db", location.Bucket)
	if err != nil {
		t.Fatal(err)
	}
	for want, flags := range map[string]*RestoreFlags{
		"nightly.db, last modified 2026-01-02 03:04:05 UTC":   {file: file},
		"taken from main at 2026-01-02 03:04:05 UTC":          {file: file, target: intoOptions{snapshot: true, sourceName: "main"}},
		inBucket.String() + ", saved 2026-01-01 00:00:00 UTC": {file: file, at: inBucket},
	} {
		var out bytes.Buffer
		f, restore := invocation.NewFactory(), clitest.UnconfirmedRestore(&v1alpha1.RestoreStatement{})
		f.ErrOut, restore.Status.Restore.Summary = &out, []v1alpha1.RestoreLine{{Label: "Source"}}
		o := &restoreOptions{restore: flags}
		o.Options = taskcmd.NewOptions(f, NewRestoreType(flags))
		if o.printConfirmation(restore); !strings.Contains(out.String(), want) {
			t.Errorf("got\n%swant %q in it", &out, want)
		}
	}
}

func TestRepeatedRestoreDoesNotAdviseStart(t *testing.T) {
	for reason, advises := range map[string]bool{v1alpha1.TaskReasonOtherTask: false, v1alpha1.TaskReasonNewerData: true} {
		var out bytes.Buffer
		f, restore := invocation.NewFactory(), clitest.UnconfirmedRestore(nil)
		f.ErrOut, restore.Status.Reason = &out, reason
		o := &restoreOptions{restore: &RestoreFlags{}, isStopped: true}
		o.Options = taskcmd.NewOptions(f, NewRestoreType(o.restore))
		if o.reportUnchanged(restore); (out.Len() > 0) != advises {
			t.Errorf("%s: got %q", reason, &out)
		}
	}
}

func TestRefusedRestoreFromBucketOffersCompleteCommand(t *testing.T) {
	for _, format := range []string{"", "json"} {
		f, stdout, _ := clitest.NewFactory("")
		o, cmd := &restoreOptions{restore: &RestoreFlags{}, Results: printing.NewCommandResults(f)}, &cobra.Command{}
		o.Options = taskcmd.NewOptions(f, NewRestoreType(o.restore))
		o.Options.AddFlags(cmd)
		if err := cmd.ParseFlags([]string{"--from=s3://backups/x", "--s3-secret=keys"}); err != nil {
			t.Fatal(err)
		}
		o.restore.at.Kind, *o.Results.Flags.OutputFormat = location.Bucket, format
		refused := clitest.UnconfirmedRestore(nil)
		rows := []v1alpha1.RestoreChoice{{Source: "the file", Requested: new(true), AllowDataLoss: new(true), Command: "incomplete"}}
		refused.Status.Phase, refused.Status.Restore.Choices = v1alpha1.TaskRejected, rows
		refused.Status.Message, refused.Status.Restore.Refusal = "newer data exists"+choice.Offer(rows), &v1alpha1.RestoreRefusal{Message: "newer data exists"}
		err := o.printRestoreEnd(refused)
		if got := fmt.Sprint(stdout, err); strings.Contains(got, "incomplete") || !strings.Contains(got, "--s3-secret=keys") {
			t.Errorf("format %q: got %s", format, got)
		}
	}
}
