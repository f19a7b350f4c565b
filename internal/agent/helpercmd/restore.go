package helpercmd

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
)

// restorer has the flags of the commands that the controller's pods run to restore a cluster.
type restorer struct {
	pod         rebuild.Pod
	job, result string
	port        string
	within      time.Duration
	keys        bool
}

// newRestoreCommand returns the commands that run in the pods of a restore. People use "kubectl etcdmember restore".
func newRestoreCommand() *cobra.Command {
	r := &restorer{pod: rebuild.Pod{Upload: transfer.UploadAddress}}
	root := &cobra.Command{
		Use:    "restore",
		Short:  "Do the work of a pod that restores a cluster. The controller starts these pods",
		Hidden: true,
		// The index of the key versions can fill most of the container's memory, and Go would let the heap grow to twice that size.
		// If the container's limit is unreadable, the work goes on without it.
		PersistentPreRun: func(*cobra.Command, []string) { _, _ = memlimit.Set() },
	}
	f := root.PersistentFlags()
	f.StringVar(&r.pod.Old, "old", "/old", "directory with the source's volumes, each in a subdirectory named after the volumeClaimTemplate")
	f.StringVar(&r.pod.New, "new", "/new", "directory with the new volumes")
	f.StringVar(&r.pod.Certificate, "certificate", "/certificate", "directory with the certificate of the transfer")
	f.StringVar(&r.pod.Programs.Etcd, "etcd", "etcd", "etcd program")
	f.StringVar(&r.pod.Programs.Etcdutl, "etcdutl", "etcdutl", "etcdutl program")
	f.StringVar(&r.job, "job", "", "description of the job, as JSON")
	f.StringVar(&r.result, "result", helperpod.ResultFile, "file for the result, as JSON")
	f.StringVar(&r.port, "port", "2380", "port on which the source serves the database")
	survey := &cobra.Command{Use: "survey", Short: "Check a member's data", Args: cobra.NoArgs, RunE: r.survey}
	survey.Flags().BoolVar(&r.keys, "keys", false, "count the keys, too")
	target := &cobra.Command{Use: "target", Short: "Create a member's data from the database that another pod sends", Args: cobra.NoArgs, RunE: r.target}
	target.Flags().DurationVar(&r.within, "within", 20*time.Second, "how long to try to connect to the sending pod")
	root.AddCommand(
		survey, target,
		&cobra.Command{Use: "fetch DIR", Short: "Copy a snapshot from a PVC to DIR, so that another user can read the snapshot", Args: cobra.ExactArgs(1), RunE: r.fetch},
		&cobra.Command{Use: "source", Short: "Restore a member's data or a snapshot, and send the database to other pods", Args: cobra.NoArgs, RunE: r.source},
	)
	return root
}

func (r *restorer) survey(c *cobra.Command, _ []string) error {
	// A pod that starts before the members stop must not read until the controller has seen the stop.
	if os.Getenv(restore.RequestVariable) != "" {
		if _, err := awaitRequest(c.Context(), func(request restore.Request) bool { return request.Work == restore.Survey }); err != nil {
			return err
		}
	}
	if r.job != "" {
		if err := r.read(); err != nil {
			return err
		}
	}
	found := rebuild.Survey(c.Context(), r.pod.Old, r.pod.Job)
	if r.keys && found.Sound {
		var err error
		if found.Keys, err = rebuild.CountKeys(c.Context(), r.pod.Old, found.Layout); err != nil {
			return err
		}
	}
	if text, _ := json.Marshal(found); len(text) > helperpod.MaxResult {
		found.Entries = "" // Data that is not compared is better than data that is not read.
	}
	return r.write(found)
}

func (r *restorer) fetch(c *cobra.Command, args []string) error {
	if err := r.read(); err != nil {
		return err
	}
	return r.fail(r.pod.Fetch(c.Context(), args[0]))
}

// read parses the job.
func (r *restorer) read() error {
	if err := json.Unmarshal([]byte(r.job), &r.pod.Job); err != nil {
		return fmt.Errorf("--job: %w", err)
	}
	return nil
}

func (r *restorer) write(result any) error { return helperpod.WriteResult(r.result, result) }

// fail writes the error as the result, too.
func (r *restorer) fail(err error) error {
	if err == nil {
		return nil
	}
	text := err.Error()
	isFinal := errors.Is(err, rebuild.ErrFinal) || errors.Is(err, errBlocked)
	made := restore.Made{Err: text[:min(len(text), helperpod.MaxResult/2)], Final: isFinal, NoRoom: errors.Is(err, rebuild.ErrNoRoom)}
	if denied := (*rebuild.OwnerError)(nil); errors.As(err, &denied) {
		made.Owner = denied.Owner
	}
	if unfit := (*rebuild.ChoiceError)(nil); errors.As(err, &unfit) {
		made.Choice = unfit.Choice
	}
	return errors.Join(err, r.write(made))
}
