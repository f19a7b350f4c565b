package helpercmd

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
)

// newSnapshotCommand returns the command that runs in the pods of "kubectl etcdmember snapshot --to pvc/NAME", or --to s3://BUCKET.
func newSnapshotCommand() *cobra.Command {
	job, files, result := &snapshots.Job{}, etcd.TLSFiles{}, ""
	url, s3 := "", location.S3{}
	command := &cobra.Command{
		Use:    "snapshot",
		Short:  "Save a snapshot in a directory or a bucket, and delete old ones",
		Hidden: true,
		Args:   cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if job.Keep < 0 {
				return fmt.Errorf("--keep=%d: want a positive number, or 0 to keep all", job.Keep)
			}
			if url != "" {
				to, err := location.Parse(url, location.Bucket)
				if err != nil {
					return fmt.Errorf("--bucket: %w", err)
				}
				to, job.Name = to.Split()
				if job.Bucket, err = bucket.Open(to, s3, os.Getenv, nil); err != nil {
					return err
				}
			}
			job.TLS, job.Session = files, etcd.NewSession(etcd.UserFromAgent("", "", os.Getenv))
			job.Differences = snapshotreport.ParseDifferences(os.Getenv(snapshotreport.EnvDifferences))
			saved, err := job.Save(c.Context())
			if report := job.Report(); err != nil && len(report.Damaged) > 0 {
				err = errors.Join(err, os.WriteFile(result, report.WithFailure(err), 0o600))
			}
			if saved == nil {
				return err
			}
			failed := json.NewEncoder(c.OutOrStdout()).Encode(saved)
			if err != nil {
				return err // a result would replace the error in the termination message
			}
			named := min(len(saved.Deleted), 10) // only a few names fit into the termination message
			saved.Deleted, saved.MoreDeleted = saved.Deleted[:named], len(saved.Deleted)-named
			text, _ := json.Marshal(saved)
			return errors.Join(failed, os.WriteFile(result, text, 0o600))
		},
	}
	f := command.Flags()
	f.StringVar(&job.Cluster, "cluster", "", "name of the cluster, which is the prefix of the file names")
	f.StringSliceVar(&job.Endpoints, "endpoints", nil, "client URLs of the members")
	f.StringVar(&job.Dir, "to", "", "directory for the snapshots. With --bucket, a snapshot stays there only until the upload ends")
	f.StringVar(&url, "bucket", "", "s3://BUCKET/PATH to upload the snapshots to")
	f.StringVar(&job.Origin, "origin", "", "identifier that distinguishes this cluster from others with the same name in the bucket")
	s3.AddFlags(f)
	f.IntVar(&job.Keep, "keep", 0, "number of the cluster's snapshots to keep. 0 keeps all")
	f.DurationVar(&job.RetryFor, "retry-for", 0, "how long to try again while no member serves a snapshot")
	f.StringVar(&files.CA, "cacert", "", "file with the CA of the members' certificates")
	f.StringVar(&files.Cert, "cert", "", "file with the client certificate")
	f.StringVar(&files.Key, "key", "", "file with the key of --cert")
	f.StringVar(&result, "result", helperpod.ResultFile, "file for the result, as JSON")
	return command
}
