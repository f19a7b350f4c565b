package backupcmd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"strings"

	"github.com/spf13/cobra"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots/snapshotsource"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// jobFlags configure the Job or CronJob that saves snapshots.
type jobFlags struct {
	schedule, image string
	keep            int
	grant           bool
	dryRun          kubeapi.DryRun
	results         *printing.Results
}

func (t *jobFlags) addFlags(cmd *cobra.Command, f *invocation.Factory) {
	fs := cmd.Flags()
	fs.StringVar(&t.schedule, "schedule", "", "Create or update the cluster's CronJob, which saves snapshots on this cron schedule (in UTC). "+
		"Requires a PVC or a bucket.")
	fs.IntVar(&t.keep, "keep", 0, "Number of the cluster's snapshots to keep on the PVC or in the bucket. Zero keeps all snapshots. "+
		"With --schedule, defaults to the value in the existing CronJob.")
	fs.StringVar(&t.image, "agent-image", "", "Image of etcdmember-agent for the Job or CronJob. "+taskcmd.AgentImageDefault)
	fs.BoolVar(&t.grant, "grant", false, "For a Job or CronJob, copy the pull secret for the agent's image to the cluster's namespace, "+
		"if the secret is missing there.")
	sharedflags.AddDryRunFlag(cmd, &t.dryRun)
	t.results = printing.NewCommandResults(f)
	t.results.AddFlags(cmd)
}

// needsJob reports whether a pod saves the snapshot instead of this machine.
func (o *snapshotOptions) needsJob() bool {
	inPod := o.s3.Secret != "" || o.Flags.Changed("schedule")
	return o.to.Kind == location.Claim || (o.to.Kind == location.Bucket && inPod)
}

// completeJob validates the flags that require a Job, or a destination that can store several snapshots.
func (o *snapshotOptions) completeJob() error {
	t := &o.job
	for _, name := range []string{"schedule", "keep", "agent-image", "grant", "dry-run"} {
		switch {
		case o.needsJob() || !o.Flags.Changed(name):
		case o.to.Kind != location.Bucket:
			return fmt.Errorf("--%s works only with --to pvc/NAME or s3://BUCKET", name)
		case name != "keep":
			return fmt.Errorf("--%s is for a Job, which saves the snapshot only with --s3-secret or --schedule", name)
		}
	}
	switch {
	case o.to.Kind == location.Stream && o.Flags.Changed("output"):
		return errors.New("--output does not work with --to -, because the snapshot itself goes to standard output")
	case t.keep < 0:
		return fmt.Errorf("invalid --keep=%d: use a positive number, or 0 to keep all snapshots", t.keep)
	case o.Flags.Changed("schedule") && t.schedule == "":
		return errors.New("--schedule is empty")
	}
	for _, name := range []string{"member", "endpoints"} {
		if o.needsJob() && o.Flags.Changed(name) {
			return fmt.Errorf("--%s does not work with --to pvc/NAME or --s3-secret, where a Job chooses the member", name)
		}
	}
	if t.schedule != "" {
		if _, _, err := estimate.NextRun(t.schedule, "", o.Now()); err != nil {
			return fmt.Errorf("--schedule: %w", err)
		}
	}
	t.results.Suffix = t.dryRun.Suffix()
	return t.results.Validate()
}

// saveByJob creates a Job that takes a snapshot, or a CronJob that takes snapshots on a schedule.
func (o *snapshotOptions) saveByJob(ctx context.Context, c *model.Cluster) error {
	api, _, err := o.Clients()
	if err != nil {
		return err
	}
	jobs := snapshotjob.New(api)
	s := &snapshotjob.Snapshots{Cluster: c.Key, Access: c.Access, Keep: o.job.keep, Differences: snapshotreport.DifferencesOf(c)}
	var before snapshotjob.Schedule
	if o.job.schedule != "" {
		// scheduleSnapshots reports a missing permission.
		if before, err = jobs.ScheduleOf(ctx, c.Key); err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
			return err
		}
	}
	if !o.Flags.Changed("keep") {
		s.Keep = before.Keep // Users repeat the command to update the CronJob, which must not end the retention.
	}
	if o.to.Kind == location.Bucket {
		err = o.useBucket(ctx, jobs, c, s, before)
	} else {
		err = useClaim(ctx, api, s, o.to)
	}
	if err != nil {
		return err
	}
	if s.Endpoints, err = endpointsForPods(c); err != nil {
		return err
	}
	installed, err := configureJobPod(ctx, o.Factory, jobs, s, o.job.image, o.job.schedule != "")
	if err != nil {
		return err
	}
	if err := o.offerPullSecret(ctx, api.Dynamic, s, installed); err != nil {
		return err
	}
	if o.job.schedule != "" {
		err := o.scheduleSnapshots(ctx, api.Dynamic, s)
		if err == nil && before.To.Kind != "" && before.To != o.to {
			o.Warn("a cluster can have only one schedule, so this schedule replaces the schedule for %s. The existing snapshots there are kept", before.To)
		}
		return err
	}
	job, err := createJob(ctx, api, s, o.job.dryRun)
	if err != nil {
		return err
	}
	if o.job.dryRun != kubeapi.DryRunNone {
		return errors.Join(o.job.results.Changed(job, "created"), o.job.results.Flush())
	}
	outcome, err := awaitJob(ctx, o.Factory, jobs, job)
	if ctx.Err() != nil {
		logs := advice.Kubectl("logs --follow", "job/"+job.GetName()).In(job.GetNamespace())
		fmt.Fprintln(o.ErrOut, screen.Sanitize(fmt.Sprintf("interrupted; Job %s continues. To follow the Job: %s", job.GetName(), logs)))
	}
	if err != nil {
		return err
	}
	if report, _ := snapshotreport.Parse(outcome.Message); len(report.Damaged) > 0 {
		if err := jobs.Keep(ctx, job.GetNamespace(), job.GetName()); err != nil {
			o.Warn("doctor reports the damaged member only until Job %s expires: %v", job.GetName(), err)
		} else {
			o.Warn("Job %s is kept, so that doctor reports the damaged member. Delete the Job after the repair", job.GetName())
		}
	}
	return o.report(outcome, job)
}

// useClaim configures a Job to use a PVC. The PVC must exist.
func useClaim(ctx context.Context, api *kubeclient.Clients, s *snapshotjob.Snapshots, at location.Location) error {
	if _, err := api.Core.PersistentVolumeClaims(s.Cluster.Namespace).Get(ctx, at.Name, metav1.GetOptions{}); err != nil {
		return kubeapi.Explain(err, "read PVC %s in namespace %s for the snapshots", at.Name, s.Cluster.Namespace)
	}
	s.Claim, s.Dir = at.Name, at.Path
	return nil
}

// endpointsForPods returns the members' client URLs, or an error if pods cannot use these URLs.
func endpointsForPods(c *model.Cluster) ([]string, error) {
	if err := snapshotsource.PodsCanLogIn(c); err != nil {
		return nil, err
	}
	endpoints := snapshotsource.ClientURLs(c)
	if err := snapshotsource.DeniedBy(c); len(endpoints) == 0 && err != nil {
		return nil, fmt.Errorf("can't read the members' URLs: %w", err)
	}
	if len(endpoints) == 0 {
		return nil, fmt.Errorf("no member of %s reports a client URL that other pods can reach. See '%s'",
			c.Key.Argument(), advice.Plugin("doctor", c.Key.Argument()).With("--live").In(c.Key.Namespace))
	}
	return endpoints, nil
}

// configureJobPod chooses the agent image unless one is given, and copies settings from the members' pods to the Job's pod. It returns the
// installed controller, or nil if none was found.
func configureJobPod(ctx context.Context, f *invocation.Factory, jobs *snapshotjob.Client, s *snapshotjob.Snapshots, given string,
	isScheduled bool) (*install.Controller, error) {
	image, err := jobs.AgentImageOf(ctx, s.Cluster)
	if err != nil {
		return nil, err
	}
	installed, unread := f.ReadController(ctx)
	if installed != nil && (given == "" || given == installed.AgentImage) {
		given, s.PullSecret = installed.AgentImage, installed.AgentPullSecret
	}
	// A narrow role can read the cluster's CronJob, which has the installed image. A new schedule must not keep an old image.
	if given == "" && image == "" && apierrors.IsForbidden(unread) && !isScheduled {
		schedule, _ := jobs.ScheduleOf(ctx, s.Cluster) // Without a CronJob, the other images apply.
		given, s.PullSecret = schedule.Image, schedule.PullSecret
	}
	s.Image = cmp.Or(given, image, version.AgentImage())
	switch isHidden := given == "" && image == "" && apierrors.IsForbidden(unread); {
	case isHidden && s.Image == "":
		return nil, fmt.Errorf("the agent's image is needed for the Job. Set --agent-image, or request permission to read the installed image: %w", unread)
	case isHidden:
		f.Warn("the Job uses the public image %s. To use another image, set --agent-image. The installed image is unknown: %v", s.Image, unread)
	case s.Image == "":
		return nil, errors.New("the agent's image is needed for the Job, and neither the controller nor the cluster's pods name one: set --agent-image")
	}
	return installed, jobs.FitSnapshots(ctx, s)
}

// offerPullSecret offers to copy the pull secret for the Job's image. Without the secret, a CronJob would fail unnoticed.
func (o *snapshotOptions) offerPullSecret(ctx context.Context, client dynamic.Interface, s *snapshotjob.Snapshots, installed *install.Controller) error {
	if s.PullSecret == "" || installed == nil {
		return nil
	}
	missing, err := installed.PullSecretGrant(ctx, client, s.Cluster.Namespace)
	if err != nil {
		o.Warn("can't check that the Job may pull its image: %v", err)
	}
	if missing == nil {
		return nil
	}
	g := taskcmd.Granter{Reader: &o.Reader, Client: client, Results: o.job.results, DryRun: o.job.dryRun, Grant: o.job.grant}
	return g.Offer(ctx, []taskcmd.MissingGrant{{Grant: missing}})
}

func createJob(ctx context.Context, api *kubeclient.Clients, s *snapshotjob.Snapshots, dryRun kubeapi.DryRun) (*unstructured.Unstructured, error) {
	job, err := manifestOf(s.Job())
	if err != nil || dryRun == kubeapi.DryRunClient {
		return job, err
	}
	job, err = api.Dynamic.Resource(batchv1.SchemeGroupVersion.WithResource("jobs")).Namespace(s.Cluster.Namespace).Create(ctx, job, metav1.CreateOptions{
		FieldManager: v1alpha1.FieldManagerCLI, DryRun: dryRun.Options(),
	})
	if err != nil {
		return nil, kubeapi.Explain(err, "create a Job in namespace %s", s.Cluster.Namespace)
	}
	return job, nil
}

// manifestOf converts a typed object to an unstructured object without a status.
func manifestOf(typed any) (*unstructured.Unstructured, error) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	if err != nil {
		return nil, fmt.Errorf("encoding an object: %w", err)
	}
	delete(content, "status")
	return &unstructured.Unstructured{Object: content}, nil
}

// scheduleSnapshots creates or changes the cluster's CronJob.
func (o *snapshotOptions) scheduleSnapshots(ctx context.Context, client dynamic.Interface, s *snapshotjob.Snapshots) error {
	want, err := manifestOf(s.CronJob(o.job.schedule))
	if err != nil {
		return err
	}
	jobs := client.Resource(batchv1.SchemeGroupVersion.WithResource("cronjobs")).Namespace(want.GetNamespace())
	before, err := jobs.Get(ctx, want.GetName(), metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		before = nil
	case err != nil:
		return kubeapi.Explain(err, "read CronJob %s in namespace %s", want.GetName(), want.GetNamespace())
	case before.GetAnnotations()[v1alpha1.AnnotationSnapshotOf] != s.Cluster.Argument():
		return failure.Refusef("CronJob %s in namespace %s exists, and does not save snapshots of %s. Rename or delete that CronJob",
			want.GetName(), want.GetNamespace(), s.Cluster.Argument())
	}
	after := want
	if o.job.dryRun != kubeapi.DryRunClient {
		after, err = kubeapi.Apply(ctx, jobs, before, want,
			metav1.ApplyOptions{FieldManager: v1alpha1.FieldManagerCLI, Force: true, DryRun: o.job.dryRun.Options()})
		if err != nil {
			return kubeapi.Explain(err, "apply CronJob %s in namespace %s", want.GetName(), want.GetNamespace())
		}
	}
	return errors.Join(o.job.results.Changed(after, kubeapi.Verb(before, after)), o.job.results.Flush())
}

// awaitJob waits for a newly created Job to end, and prints the reason for any delay.
func awaitJob(ctx context.Context, f *invocation.Factory, jobs *snapshotjob.Client, job *unstructured.Unstructured) (worker.Outcome, error) {
	fmt.Fprintf(f.ErrOut, "%s created\n", screen.Sanitize(kubeapi.ObjectName(job)))
	defer f.ReportActivity("waiting for Job " + job.GetName())()
	for told := ""; ; {
		outcome, err := jobs.AwaitJob(ctx, job.GetNamespace(), job.GetName(), f.ServerNow())
		switch {
		case ctx.Err() != nil:
			return outcome, ctx.Err()
		case err != nil:
			return outcome, kubeapi.Explain(err, "follow the snapshot")
		case outcome.Ended:
			return outcome, nil
		case outcome.Message != "" && outcome.Message != told:
			told = outcome.Message
			f.PrintMessage(f.ErrOut, "waiting: "+told)
		}
		sleep.For(ctx, following.Interval)
	}
}

var errOldAgent = errors.New("the agent's image is older than this plugin. Upgrade the image with " + advice.Plugin("install").Quoted() +
	", or set --agent-image")

// whyFailed returns the error message of a Job's pod.
func whyFailed(outcome worker.Outcome) string {
	if strings.Contains(outcome.Message, "unknown flag") || strings.Contains(outcome.Message, "unknown command") {
		return errOldAgent.Error()
	}
	return strings.TrimPrefix(outcome.Message[strings.LastIndexByte(outcome.Message, '\n')+1:], "error: ")
}

// report prints the result of a Job that has ended.
func (o *snapshotOptions) report(outcome worker.Outcome, job *unstructured.Unstructured) error {
	if !outcome.Succeeded {
		return fmt.Errorf("can't save a snapshot: %s", whyFailed(outcome))
	}
	if *o.job.results.Flags.OutputFormat != "" {
		return errors.Join(o.job.results.Changed(job, "created"), o.job.results.Flush())
	}
	saved := &snapshots.Saved{}
	if err := json.Unmarshal([]byte(outcome.Message), saved); err != nil {
		return fmt.Errorf("the pod of Job %s has ended without a result: %w", job.GetName(), err)
	}
	return o.printSaved(saved, "")
}

// printSaved prints where on a PVC or in a bucket a snapshot was saved, and which older snapshots were deleted.
func (o *snapshotOptions) printSaved(saved *snapshots.Saved, of string) error {
	for _, warning := range saved.Warnings {
		o.Warn("%s", warning)
	}
	dir := o.to
	if dir.Kind == location.Bucket {
		dir, _ = dir.Split()
	}
	file := snapshots.Snapshot{Name: path.Base(saved.File), Location: dir.Join(path.Base(saved.File)).String(), Revision: saved.Revision, Size: saved.Size}
	fmt.Fprintln(o.summaryWriter(), screen.Sanitize(fmt.Sprintf("saved %d bytes%s, revision %d or later, to %s", file.Size, of, file.Revision, file.Location)))
	for _, name := range saved.Deleted {
		fmt.Fprintln(o.ErrOut, screen.Sanitize("deleted "+dir.Join(name).String()))
	}
	if saved.MoreDeleted > 0 {
		fmt.Fprintf(o.ErrOut, "deleted %s, which the Job's log names\n", plural.Of(saved.MoreDeleted, "more snapshot"))
	}
	return o.printDocumentOf(file)
}
