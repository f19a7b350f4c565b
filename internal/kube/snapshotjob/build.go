package snapshotjob

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// snapshotDir is the mount path of the PVC. credentialDir is the mount path of the client certificate.
	snapshotDir, credentialDir = "/snapshots", "/credentials"
	credentialVolume           = "credentials"
	container                  = "snapshot"
	// activeDeadlineSeconds is how long a snapshot may take. startingDeadlineSeconds is how late a scheduled snapshot may start. Both are in seconds.
	activeDeadlineSeconds, startingDeadlineSeconds = 3600, 600
	// jobTTLSeconds is how long a finished Job and its log are kept, in seconds.
	jobTTLSeconds = 3600
	// nonRoot is the group of the agent's image.
	nonRoot = 65532
)

// Snapshots describes a cluster's snapshots on a PVC or in a bucket.
type Snapshots struct {
	Cluster model.Key
	// Endpoints are the members' client URLs, and Access has the Secrets for them.
	Endpoints []string
	Access    model.Access
	// Claim and Dir are the PVC and the directory for the files. Keep is the number of snapshots to keep, and 0 keeps all.
	Claim, Dir string
	Keep       int
	// Bucket is an alternative to the PVC, and S3 says how to reach the bucket. Origin marks which snapshots in the bucket belong to this
	// cluster.
	Bucket location.Location
	S3     location.S3
	Origin string
	// Differences tells the Job which members may have wrong data.
	Differences snapshotreport.Differences
	// Reading, if set, makes the Job read the PVC instead of saving a snapshot. In that case, Dir may name a file.
	Reading Reading
	// Before, unless it is zero, lets a Reading choose only among earlier snapshots.
	Before time.Time
	// Image is the agent's image. PullSecret optionally names a pull Secret in addition to the members' pull Secrets.
	Image, PullSecret string
	// pod is set by FitSnapshots.
	pod *corev1.Pod
}

func (s *Snapshots) meta() metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace:   s.Cluster.Namespace,
		Labels:      map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelComponent: v1alpha1.ComponentSnapshot},
		Annotations: map[string]string{v1alpha1.AnnotationSnapshotOf: s.Cluster.Argument()},
	}
}

// Job returns a Job that takes one snapshot, or that reads the PVC if Reading is set.
func (s *Snapshots) Job() *batchv1.Job {
	meta := s.meta()
	meta.GenerateName = kubeclient.Shorten(s.Cluster.Name, "-"+cmp.Or(string(s.Reading), "snapshot")+"-")
	spec := s.jobSpec()
	spec.TTLSecondsAfterFinished, spec.BackoffLimit = new(int32(jobTTLSeconds)), new(int32(0))
	return &batchv1.Job{APIVersion: "batch/v1", Kind: "Job", ObjectMeta: meta, Spec: spec}
}

// CronJob returns a CronJob that takes snapshots on a schedule, one at a time. The CronJob has no owner. Tasks recreate the
// StatefulSet, and users recreate the PVC or the bucket's Secret, which must not end the backups silently.
func (s *Snapshots) CronJob(schedule string) *batchv1.CronJob {
	meta := s.meta()
	meta.Name = CronJobName(s.Cluster)
	return &batchv1.CronJob{
		APIVersion: "batch/v1", Kind: "CronJob", ObjectMeta: meta,
		Spec: batchv1.CronJobSpec{
			Schedule: schedule, TimeZone: new("UTC"), // Unlike Etc/UTC, this name needs no time zone database.
			ConcurrencyPolicy: batchv1.ForbidConcurrent, StartingDeadlineSeconds: new(int64(startingDeadlineSeconds)),
			SuccessfulJobsHistoryLimit: new(int32(1)), FailedJobsHistoryLimit: new(int32(1)),
			JobTemplate: batchv1.JobTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: meta.Labels, Annotations: meta.Annotations}, Spec: s.jobSpec()},
		},
	}
}

// CronJobName returns the name of a cluster's CronJob. An Etcd resource and a StatefulSet with the same name get different CronJob names.
func CronJobName(cluster model.Key) string {
	end := "-snapshots"
	if cluster.Kind == model.KindEtcd {
		end = "-etcd-snapshots"
	}
	const longest = 52 // The CronJob controller appends a timestamp.
	return strings.TrimRight(cluster.Name[:min(len(cluster.Name), longest-len(end))], "-.") + end
}

func (s *Snapshots) jobSpec() batchv1.JobSpec {
	pod := s.pod
	if pod == nil {
		pod = s.newPod(s.defaultBuilder())
	}
	return batchv1.JobSpec{
		BackoffLimit: new(int32(2)), ActiveDeadlineSeconds: new(int64(activeDeadlineSeconds)),
		Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: pod.Labels, Annotations: pod.Annotations}, Spec: pod.Spec},
	}
}

func (s *Snapshots) newPod(w worker.Builder) *corev1.Pod {
	if s.Reading != "" {
		return s.readingPod(w)
	}
	credentials, flags := s.credentials()
	args := []string{
		"snapshot", "--cluster=" + s.Cluster.Name, "--to=" + path.Join(snapshotDir, s.Dir), fmt.Sprintf("--keep=%d", s.Keep),
		"--endpoints=" + strings.Join(s.Endpoints, ","),
	}
	volume, env := worker.ClaimSource(s.Claim), s.loginEnv()
	if len(s.Differences) > 0 {
		env = append(env, differencesEnv(s.Differences))
	}
	if s.Bucket.Kind != "" {
		// The snapshot is saved to a file, so that the database pages can be checked before the upload.
		volume, env, flags = corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}, append(env, s.bucketEnv()...), append(flags, s.bucketArgs()...)
	}
	pod := s.podOnAnyNode(w, append(args, flags...)...)
	if volume.EmptyDir != nil {
		w.KeepStorageRequest(pod)
	}
	if w.AdmitToMembers(pod, s.Cluster.Name, s.Access.Port) {
		// Gardener creates the NetworkPolicy for a label only after a pod with that label exists.
		pod.Spec.Containers[0].Args = append(pod.Spec.Containers[0].Args, "--retry-for=1m")
	}
	worker.AddVolume(pod, "snapshots", snapshotDir, false, volume)
	if credentials != nil {
		worker.AddVolume(pod, credentials.Name, credentialDir, true, credentials.VolumeSource)
	}
	pod.Spec.Containers[0].Env = append(pod.Spec.Containers[0].Env, env...)
	return pod
}

func (s *Snapshots) podOnAnyNode(w worker.Builder, args ...string) *corev1.Pod {
	pod := w.AgentPod(metav1.ObjectMeta{Labels: s.meta().Labels}, container, s.Image, args...)
	// The PVC may not be usable on the members' nodes, and a snapshot must not preempt other pods.
	pod.Spec.NodeSelector, pod.Spec.Affinity, pod.Spec.PriorityClassName = nil, nil, ""
	worker.EnsureFSGroup(pod)
	return pod
}

// defaultBuilder returns a Builder for a cluster whose pod template is unknown. The pods run as the user of the agent's image.
func (s *Snapshots) defaultBuilder() worker.Builder {
	members := &corev1.PodTemplateSpec{}
	members.Spec.SecurityContext = &corev1.PodSecurityContext{
		RunAsNonRoot: new(true), FSGroup: new(int64(nonRoot)), FSGroupChangePolicy: new(corev1.FSGroupChangeOnRootMismatch),
		SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
	}
	return worker.Builder{Members: members, Etcd: &corev1.Container{
		Image: s.Image, Resources: corev1.ResourceRequirements{Requests: kubeclient.AtMost(worker.LeastResources, worker.LeastResources)},
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}}
}

// FitSnapshots derives the pods of Job and CronJob from the members' pod template, so that etcd's user owns the files. It fails if a dry
// run shows that the namespace refuses such a pod, because a Job would wait silently. Set all fields of s before the call.
func (c *Client) FitSnapshots(ctx context.Context, s *Snapshots) error {
	w, known, err := c.workers.ReadBuilder(ctx, s.Cluster)
	if err != nil {
		return err
	}
	if !known {
		w = s.defaultBuilder()
	}
	for _, build := range []func(worker.Builder) *corev1.Pod{s.newPodWithGroup, s.newPod} {
		s.pod = build(w)
		s.pod.Namespace, s.pod.Name = s.Cluster.Namespace, kubeclient.Shorten(s.Cluster.Name, "-snapshot-dry-run")
		var admitted *corev1.Pod
		if admitted, err = c.workers.Admit(ctx, w, s.pod, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}); err == nil {
			if s.PullSecret != "" { // A pod with its own pull Secret loses the ServiceAccount's Secrets, which etcd's image may need.
				s.pod.Spec.ImagePullSecrets = admitted.Spec.ImagePullSecrets
			}
			worker.AddPullSecret(s.pod, s.PullSecret)
			return nil
		}
		notAdmitted := apierrors.IsForbidden(err) && !strings.Contains(err.Error(), "cannot create resource")
		if refused := kubeclient.IsDenied(err) || notAdmitted; !refused {
			s.pod = build(w) // A user who can create Jobs may lack permission to create pods.
			worker.AddPullSecret(s.pod, s.PullSecret)
			return nil
		}
	}
	return fmt.Errorf("namespace %s refuses the pod that would save the snapshot: %w", s.Cluster.Namespace, err)
}

// newPodWithGroup is like newPod, but always sets an fsGroup. The pod can then write to the PVC, including another user's directories, even
// if the members' user is set only in their image. A namespace that assigns groups itself, as on OpenShift, refuses this pod.
func (s *Snapshots) newPodWithGroup(w worker.Builder) *corev1.Pod {
	pod := s.newPod(w)
	shared := cmp.Or(pod.Spec.SecurityContext, &corev1.PodSecurityContext{})
	if shared.FSGroup == nil {
		shared.FSGroup, shared.FSGroupChangePolicy = new(int64(nonRoot)), nil
	}
	pod.Spec.SecurityContext = shared
	return pod
}

// credentials returns a projected volume with the members' CA and the client certificate, and the agent's flags for these files. It returns
// nil if the members do not use TLS or no CA is known.
func (s *Snapshots) credentials() (*corev1.Volume, []string) {
	from := func(secret string, items ...corev1.KeyToPath) corev1.VolumeProjection {
		return corev1.VolumeProjection{Secret: &corev1.SecretProjection{Name: secret, Items: items}}
	}
	if !s.Access.TLS || s.Access.CASecret+s.Access.CAConfigMap == "" {
		return nil, nil
	}
	key := cmp.Or(s.Access.CAKey, "ca.crt")
	sources, flags := []corev1.VolumeProjection{from(s.Access.CASecret, corev1.KeyToPath{Key: key, Path: "ca.crt"})}, []string{"--cacert=" + credentialDir + "/ca.crt"}
	if name := s.Access.CAConfigMap; name != "" {
		sources[0] = corev1.VolumeProjection{ConfigMap: &corev1.ConfigMapProjection{Name: name, Items: sources[0].Secret.Items}}
	}
	if client := s.Access.ClientSecret; client != "" {
		cert, key := s.Access.ClientKeys()
		sources = append(sources, from(client, corev1.KeyToPath{Key: cert, Path: corev1.TLSCertKey}, corev1.KeyToPath{Key: key, Path: corev1.TLSPrivateKeyKey}))
		flags = append(flags, "--cert="+credentialDir+"/"+corev1.TLSCertKey, "--key="+credentialDir+"/"+corev1.TLSPrivateKeyKey)
	}
	projected := &corev1.ProjectedVolumeSource{Sources: sources, DefaultMode: new(int32(0o444))}
	return &corev1.Volume{Name: credentialVolume, Projected: projected}, flags
}

// loginEnv returns the environment variables with etcd's user and password, which the kubelet reads from their Secret. It returns nil if the
// workload names no login.
func (s *Snapshots) loginEnv() []corev1.EnvVar {
	var env []corev1.EnvVar
	for _, v := range []struct{ name, key string }{{etcd.EnvUser, s.Access.UserKey}, {etcd.EnvPassword, s.Access.LoginKey}} {
		if v.key != "" {
			env = append(env, fromSecret(v.name, s.Access.LoginSecret, v.key))
		}
	}
	return env
}

// fromSecret returns a variable that refers to a key of a Secret. The reference is optional, so that the pod fails with a message instead
// of waiting for a missing Secret.
func fromSecret(name, secret, key string) corev1.EnvVar {
	ref := &corev1.SecretKeySelector{Name: secret, Key: key, Optional: new(true)}
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: ref}}
}

// AgentImageOf returns the agent's image in the cluster's pods. It returns an empty string if the pods have no agent.
func (c *Client) AgentImageOf(ctx context.Context, cluster model.Key) (string, error) {
	w, known, err := c.workers.ReadBuilder(ctx, cluster)
	if !known {
		return "", err
	}
	return w.AgentImage(), nil
}
