package backupcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots/snapshotsource"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// completeBucket checks the flags of --to s3://.
func (o *snapshotOptions) completeBucket() error {
	_, file := o.to.Split()
	scheduled := o.Flags.Changed("schedule")
	switch {
	case file != "" && (scheduled || o.Flags.Changed("keep")):
		return fmt.Errorf("%s is one file: name a directory for --schedule and --keep", o.to)
	case file == "" && o.member != "":
		return fmt.Errorf("--member may save old or damaged data, which must not be mistaken for the cluster's newest snapshot. Name a file, as in %s", o.to.Join(o.member+".db"))
	case o.Flags.Changed("endpoints") && (scheduled || o.s3.Secret != ""):
		return errors.New("--schedule and --s3-secret need Kubernetes, and do not work with --endpoints. " +
			"Set the credentials in environment variables, and let cron or a systemd timer run this command with --keep")
	case scheduled && o.s3.Secret == "" && !o.s3.Instance:
		return errors.New("a CronJob needs the bucket's credentials in a Secret. Add --s3-secret NAME after you create the Secret: " +
			advice.Kubectl("create secret generic NAME --from-env-file=FILE").In(*o.Config.Namespace).String() + ", with lines for " + location.EnvKeyID + " and " + location.EnvSecretKey)
	}
	return nil
}

// upload saves a snapshot to a local temporary directory, and uploads the file to the bucket.
func (o *snapshotOptions) upload(ctx context.Context, c *model.Cluster) (err error) {
	dir, file := o.to.Split()
	job := &snapshots.Job{Cluster: c.Key.Name, Keep: o.job.keep, Name: file}
	if job.Bucket, err = o.s3.Open(ctx, o.Factory, dir); err != nil {
		return err
	}
	if c.Unmanaged != model.ByEndpoints {
		api, _, err := o.Clients()
		if err != nil {
			return err
		}
		job.Origin = snapshotjob.New(api).Origin(ctx, c.Key.Namespace)
	}
	if job.Dir, err = os.MkdirTemp("", "etcdmember-snapshot-"); err != nil {
		return fmt.Errorf("making a directory for the snapshot: %w", err)
	}
	defer os.RemoveAll(job.Dir)
	var saved *snapshots.Saved
	var notPruned error
	m, err := o.SaveFromIntactMember(ctx, c, o.member, func(m *model.Member, client *etcd.Client) (err error) {
		if c.Unmanaged == model.ByEndpoints {
			job.Origin = "cluster/" + m.ClusterID.Value
		}
		if !m.Live.Value.Serves {
			job.Keep = 0 // Keep all snapshots, because an older one may have writes that this member lacks.
		}
		switch saved, err = job.SaveFrom(ctx, client, snapshotsource.IsDisputed(c, m)); {
		case saved != nil:
			notPruned, err = err, nil
		case snapshots.Damaged(err):
			err = fmt.Errorf("%w: %w", reading.ErrDamaged, err)
		}
		return err
	})
	if err != nil {
		return err
	}
	return cmp.Or(o.printSaved(saved, " of "+m.Name), notPruned)
}

// useBucket configures a Job to access the bucket. before is the schedule that a new schedule replaces.
func (o *snapshotOptions) useBucket(ctx context.Context, jobs *snapshotjob.Client, c *model.Cluster, s *snapshotjob.Snapshots, before snapshotjob.Schedule) error {
	if c.Unmanaged == model.StaticPods && c.Access.TLS && c.Access.CASecret == "" {
		return failure.Refusef("the certificates of %s are files on the nodes, which a Job cannot read. On one of these nodes, let cron or a systemd timer run '%s'", c.Key.Argument(), advice.Plugin("snapshot --endpoints https://127.0.0.1:2379 --to", o.to.String()).With("--keep N").OnNode())
	}
	s.Bucket, s.S3, s.Origin = o.to, o.s3.S3, jobs.Origin(ctx, c.Key.Namespace)
	getenv, err := o.s3.Variables(ctx, o.Factory)
	// A user who creates Jobs may lack permission to read Secrets. Also, a manifest may be generated before the Secret exists.
	if err != nil && !apierrors.IsForbidden(err) && o.job.dryRun != kubeapi.DryRunClient {
		return err
	}
	here, inSecret := location.FromVariables(os.Getenv), location.S3{}
	if s.S3.Secret != "" && err == nil {
		inSecret = location.FromVariables(getenv)
	}
	// Record the endpoint in the pod's arguments. Otherwise a Secret that loses its endpoint would send the snapshots to Amazon S3.
	s.S3.Endpoint = cmp.Or(s.S3.Endpoint, inSecret.Endpoint, here.Endpoint)
	if before.To.Kind == location.Bucket && before.To.Name == o.to.Name {
		s.S3.Endpoint = cmp.Or(s.S3.Endpoint, before.S3.Endpoint)
	}
	switch {
	case s.S3.Endpoint != "" || s.S3.Secret == "" || o.job.schedule == "":
	case err == nil:
		s.S3.Endpoint = location.AmazonEndpoint
	default:
		o.Warn("the CronJob cannot record its endpoint, and uses Amazon S3 whenever Secret %s has no %s. Set --s3-endpoint. The Secret was not read: %v",
			s.S3.Secret, location.EnvEndpoint, err)
	}
	if inSecret.Region == "" {
		s.S3 = s.S3.Or(location.S3{Region: here.Region})
	}
	if _, invalid := s.S3.Server(); invalid != nil || o.job.schedule == "" || o.job.dryRun == kubeapi.DryRunClient {
		return invalid
	}
	if err != nil || s.S3.Instance {
		o.Warn("access to the bucket was not tested. To test access from a pod, run %s", testRun(c.Key))
		return nil
	}
	return o.tryBucket(ctx, c.Key, s.S3.Or(inSecret), getenv)
}

// testRun returns the command that runs a cluster's CronJob once. A run without --schedule would use this machine's instance credentials.
func testRun(cluster model.Key) string {
	name := snapshotjob.CronJobName(cluster)
	return advice.Kubectl("create job", name+"-test").In(cluster.Namespace).With("", "--from=cronjob/"+name).Quoted()
}

// tryBucket lists the bucket with the CronJob's settings, so that a mistake is found now and not hours later. An unreachable server causes
// only a warning, because pods may reach a server that this machine cannot reach.
func (o *snapshotOptions) tryBucket(ctx context.Context, cluster model.Key, settings location.S3, getenv func(string) string) error {
	b, err := bucket.Open(o.to, settings, getenv, o.ServiceDialer(settings))
	if err != nil {
		return err
	}
	limited, cancel := context.WithTimeout(ctx, sharedflags.OptionalRequestTimeout)
	defer cancel()
	if _, err = b.List(limited); bucket.Misconfigured(err) {
		return err
	}
	if err != nil && ctx.Err() == nil {
		o.Warn("cannot access the bucket from this machine: %v. To test access from a pod, run %s", err, testRun(cluster))
	}
	return ctx.Err()
}
