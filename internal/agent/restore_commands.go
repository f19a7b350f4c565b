package agent

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/helperprobe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// resultFile is where Kubernetes reads a container's termination message.
const resultFile = "/dev/termination-log"

// maxResult is the maximum length of a termination message.
const maxResult = 4096

// restorer has the flags of the commands that the controller's pods run to restore a cluster.
type restorer struct {
	pod         rebuild.Pod
	job, result string
	address     string
	keys        bool
}

// newRestoreCommand returns the commands that run in the pods of a restore. People use "kubectl etcdmember restore".
func newRestoreCommand() *cobra.Command {
	r := &restorer{pod: rebuild.Pod{Upload: transfer.UploadAddress}}
	root := &cobra.Command{
		Use:    "restore",
		Short:  "Do the work of a pod that restores a cluster. The controller starts these pods",
		Hidden: true,
	}
	f := root.PersistentFlags()
	f.StringVar(&r.pod.Old, "old", "/old", "directory with the source's volumes, each in a subdirectory named after the volumeClaimTemplate")
	f.StringVar(&r.pod.New, "new", "/new", "directory with the new volumes")
	f.StringVar(&r.pod.Certificate, "certificate", "/certificate", "directory with the certificate of the transfer")
	f.StringVar(&r.pod.Programs.Etcd, "etcd", "etcd", "etcd program")
	f.StringVar(&r.pod.Programs.Etcdutl, "etcdutl", "etcdutl", "etcdutl program")
	f.StringVar(&r.job, "job", "", "description of the job, as JSON")
	f.StringVar(&r.result, "result", resultFile, "file for the result, as JSON")
	f.StringVar(&r.address, "address", ":2380", "address for serving or fetching the snapshot")
	survey := &cobra.Command{Use: "survey", Short: "Check a member's data", Args: cobra.NoArgs, RunE: r.survey}
	survey.Flags().BoolVar(&r.keys, "keys", false, "count the keys, too")
	root.AddCommand(
		survey, r.trialCommand(),
		&cobra.Command{Use: "check", Short: "Check etcd's programs and the free space on a new volume", Args: cobra.NoArgs, RunE: r.check},
		&cobra.Command{Use: "fetch DIR", Short: "Copy a snapshot from a PVC to DIR, so that another user can read the snapshot", Args: cobra.ExactArgs(1), RunE: r.fetch},
		&cobra.Command{Use: "source", Short: "Restore a member's data or a snapshot, and send the database to other pods", Args: cobra.NoArgs, RunE: r.source},
		&cobra.Command{Use: "target", Short: "Create a member's data from the database that another pod sends", Args: cobra.NoArgs, RunE: r.target},
	)
	return root
}

func (r *restorer) survey(c *cobra.Command, _ []string) error {
	found := rebuild.Survey(c.Context(), r.pod.Old)
	if r.keys && found.Sound {
		var err error
		if found.Keys, err = rebuild.CountKeys(c.Context(), r.pod.Old, found.Layout); err != nil {
			return err
		}
	}
	if text, _ := json.Marshal(found); len(text) > maxResult {
		found.Entries = "" // Data that is not compared is better than data that is not read.
	}
	return r.write(found)
}

func (r *restorer) check(c *cobra.Command, _ []string) error {
	if err := r.read(); err != nil {
		return err
	}
	if err := r.pod.Check(c.Context()); err != nil || os.Getenv(restore.RequestVariable) == "" {
		return r.fail(err)
	}
	// A running pod keeps the volume attached. Its readiness tells the controller that the check has passed.
	if err := helperprobe.Announce(c.Context()); err != nil {
		return r.fail(err)
	}
	<-c.Context().Done()
	return nil
}

func (r *restorer) fetch(c *cobra.Command, args []string) error {
	if err := r.read(); err != nil {
		return err
	}
	return r.fail(r.pod.Fetch(c.Context(), args[0]))
}

// errReported makes the source's container exit with an error, so that the kubelet restarts the container.
var errReported = errors.New("this exit is expected. The container exits once to report the restored data, and sends the data after restarting")

// report ends every second run of the source with the result, because Kubernetes shows a message only for a terminated container. While the
// next run sends the data, the report is visible as the last termination message.
func (r *restorer) report(made restore.Made, dir string) error {
	reported, pod := filepath.Join(dir, rebuild.ReportedFile), os.Getenv(restore.PodUIDVariable)
	if by, err := os.ReadFile(reported); err == nil && string(by) == pod {
		return os.Remove(reported)
	}
	return cmp.Or(r.write(made), os.WriteFile(reported, []byte(pod), 0o600), errReported)
}

func (r *restorer) source(c *cobra.Command, _ []string) error {
	if err := r.read(); err != nil {
		return err
	}
	err := r.pod.RunSource(c.Context(), r.address, func(m restore.Made, dir string) error {
		fmt.Fprintf(c.OutOrStdout(), "restored revision %d as member %s of cluster %s. Sending the data to the other members' pods\n", m.Revision, m.MemberID, m.ClusterID)
		if err := r.mark(dir); err != nil {
			return err
		}
		if err := r.report(m, dir); err != nil {
			return err
		}
		return helperprobe.Announce(c.Context())
	})
	if errors.Is(err, errReported) {
		return err
	}
	// The source must send until the pod is deleted. After exit code 0, the kubelet would not restart the container.
	return r.fail(cmp.Or(err, context.Cause(c.Context())))
}

func (r *restorer) target(c *cobra.Command, _ []string) error {
	if err := r.read(); err != nil {
		return err
	}
	return r.buildTarget(c.Context(), r.address)
}

// buildTarget builds a member's data from the database at the sender's address.
func (r *restorer) buildTarget(ctx context.Context, sender string) error {
	made, dir, err := r.pod.RunTarget(ctx, sender)
	if err == nil {
		err = r.mark(dir)
	}
	if err != nil {
		return r.fail(err)
	}
	return r.write(made)
}

// mark records which cluster the data came from. Otherwise an agent in run mode would reject the new volume as another cluster's while the
// EtcdMember still has the old cluster ID.
func (r *restorer) mark(dir string) error {
	return newRecordFile(dir).write(&record{Marker: &marker{FormerClusterID: v1alpha1.EtcdID(r.pod.Job.Former)}})
}

// read parses the job.
func (r *restorer) read() error {
	if err := json.Unmarshal([]byte(r.job), &r.pod.Job); err != nil {
		return fmt.Errorf("--job: %w", err)
	}
	return nil
}

func (r *restorer) write(result any) error {
	text, err := json.Marshal(result)
	if err == nil && len(text) > maxResult {
		err = fmt.Errorf("the result has %d bytes, but Kubernetes keeps only %d", len(text), maxResult)
	}
	if err == nil {
		err = os.WriteFile(r.result, text, 0o600)
	}
	if err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	return nil
}

// fail writes the error as the result, too.
func (r *restorer) fail(err error) error {
	if err == nil {
		return nil
	}
	text := err.Error()
	made := restore.Made{Err: text[:min(len(text), maxResult/2)], Final: errors.Is(err, rebuild.ErrFinal), NoRoom: errors.Is(err, rebuild.ErrNoRoom)}
	if denied := (*rebuild.OwnerError)(nil); errors.As(err, &denied) {
		made.Owner = denied.Owner
	}
	return errors.Join(err, r.write(made))
}
