package snapshotjob

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// snapshotDir is where the claim is mounted, and credentialDir the client certificate.
	snapshotDir, credentialDir = "/snapshots", "/credentials"
	credentialVolume           = "credentials"
	container                  = "snapshot"
	// snapshotWithin is how long a snapshot may take, in seconds, and snapshotLate how late a scheduled one may begin.
	snapshotWithin, snapshotLate = 3600, 600
	// keepJob is for how many seconds a finished Job and its log stay.
	keepJob = 3600
	// nonRoot is the group of the agent's image.
	nonRoot = 65532
)

// Snapshots are those of a cluster on a claim or in a bucket.
type Snapshots struct {
	Cluster model.Key
	// Endpoints are the members' client URLs, and Access has the Secrets for them.
	Endpoints []string
	Access    model.Access
	// Claim and Dir are where the files belong. Keep is how many remain; 0: all.
	Claim, ClaimUID, Dir string
	Keep                 int
	// Bucket takes the place of the claim, and S3 says how to reach it. Origin marks the snapshots there as this cluster's.
	Bucket location.Location
	S3     location.S3
	Origin string
	// Reading makes a Job that reads the claim, and saves nothing. Dir may be a file then.
	Reading Reading
	// Image has the agent. PullSecret is a Secret for it besides those of the members, or empty.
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

// Job takes one snapshot.
func (s *Snapshots) Job() *batchv1.Job {
	meta := s.meta()
	meta.GenerateName = kubeclient.Shorten(s.Cluster.Name, "-"+cmp.Or(string(s.Reading), "snapshot")+"-")
	spec := s.jobSpec()
	spec.TTLSecondsAfterFinished, spec.BackoffLimit = new(int32(keepJob)), new(int32(0))
	return &batchv1.Job{TypeMeta: metav1.TypeMeta{APIVersion: "batch/v1", Kind: "Job"}, ObjectMeta: meta, Spec: spec}
}

// CronJob takes snapshots by schedule, one at a time. The claim owns it, so that it survives when a task recreates the StatefulSet. One for a
// bucket has no owner: people delete and create a Secret to change it.
func (s *Snapshots) CronJob(schedule string) *batchv1.CronJob {
	meta := s.meta()
	meta.Name = CronJobName(s.Cluster)
	if s.Claim != "" {
		meta.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "PersistentVolumeClaim", Name: s.Claim, UID: types.UID(s.ClaimUID)}}
	}
	return &batchv1.CronJob{
		TypeMeta: metav1.TypeMeta{APIVersion: "batch/v1", Kind: "CronJob"}, ObjectMeta: meta,
		Spec: batchv1.CronJobSpec{
			Schedule: schedule, ConcurrencyPolicy: batchv1.ForbidConcurrent, StartingDeadlineSeconds: new(int64(snapshotLate)),
			SuccessfulJobsHistoryLimit: new(int32(1)), FailedJobsHistoryLimit: new(int32(1)),
			JobTemplate: batchv1.JobTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: meta.Labels, Annotations: meta.Annotations}, Spec: s.jobSpec()},
		},
	}
}

// CronJobName is the name of a cluster's CronJob. Those of an Etcd and a StatefulSet with the same name differ.
func CronJobName(cluster model.Key) string {
	end := "-snapshots"
	if cluster.Kind == model.KindEtcd {
		end = "-etcd-snapshots"
	}
	const longest = 52 // the controller adds the time
	return strings.TrimRight(cluster.Name[:min(len(cluster.Name), longest-len(end))], "-.") + end
}

func (s *Snapshots) jobSpec() batchv1.JobSpec {
	pod := s.pod
	if pod == nil {
		pod = s.newPod(s.withoutMembers())
	}
	return batchv1.JobSpec{
		BackoffLimit: new(int32(2)), ActiveDeadlineSeconds: new(int64(snapshotWithin)),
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
	volume, env := worker.ClaimSource(s.Claim), s.login()
	if s.Bucket.Kind != "" {
		// The pages are checked in a file before anything is uploaded.
		volume, env, flags = corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}, append(env, s.bucketEnv()...), append(flags, s.bucketArgs()...)
	}
	pod := s.podOnAnyNode(w, append(args, flags...)...)
	if w.AdmitToMembers(pod, s.Cluster.Name, s.Access.Port) {
		// Gardener creates the policy for a label only when a pod has it.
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
	// The claim need not be usable on the members' nodes, and a snapshot must not preempt other pods.
	pod.Spec.NodeSelector, pod.Spec.Affinity, pod.Spec.PriorityClassName = nil, nil, ""
	worker.EnsureFSGroup(pod)
	return pod
}

// withoutMembers builds pods that run as the user of the agent's image, for a cluster whose pod template is unknown.
func (s *Snapshots) withoutMembers() worker.Builder {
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

// FitSnapshots makes the pods of Job and CronJob like the cluster's members, so that etcd's user owns the files. It fails if a dry run shows that the
// namespace refuses such a pod: a Job would wait in silence. Call it when all fields are set.
func (c *Client) FitSnapshots(ctx context.Context, s *Snapshots) error {
	w, known, err := c.workers.ReadBuilder(ctx, s.Cluster)
	if err != nil {
		return err
	}
	if !known {
		w = s.withoutMembers()
	}
	for _, build := range []func(worker.Builder) *corev1.Pod{s.newPodWithGroup, s.newPod} {
		s.pod = build(w)
		s.pod.Namespace, s.pod.Name = s.Cluster.Namespace, kubeclient.Shorten(s.Cluster.Name, "-snapshot-dry-run")
		var admitted *corev1.Pod
		if admitted, err = c.workers.Admit(ctx, w, s.pod, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}); err == nil {
			if s.PullSecret != "" { // a pod that names one does not get those of its ServiceAccount, which etcd's image may need
				s.pod.Spec.ImagePullSecrets = admitted.Spec.ImagePullSecrets
			}
			worker.AddPullSecret(s.pod, s.PullSecret)
			return nil
		}
		notAdmitted := apierrors.IsForbidden(err) && !strings.Contains(err.Error(), "cannot create resource")
		if refused := kubeclient.IsDenied(err) || notAdmitted; !refused {
			s.pod = build(w) // a user who may create Jobs need not have the right to create pods
			worker.AddPullSecret(s.pod, s.PullSecret)
			return nil
		}
	}
	return fmt.Errorf("namespace %s refuses the pod that would save the snapshot: %w", s.Cluster.Namespace, err)
}

// newPodWithGroup can write to the claim, also to directories of another user, if only the members' image names their user. A namespace that assigns
// groups itself, as in OpenShift, refuses it.
func (s *Snapshots) newPodWithGroup(w worker.Builder) *corev1.Pod {
	pod := s.newPod(w)
	shared := cmp.Or(pod.Spec.SecurityContext, &corev1.PodSecurityContext{})
	if shared.FSGroup == nil {
		shared.FSGroup, shared.FSGroupChangePolicy = new(int64(nonRoot)), nil
	}
	pod.Spec.SecurityContext = shared
	return pod
}

// credentials are the Secrets with the members' CA and the client's certificate, as one volume. Nil: the members use no TLS.
func (s *Snapshots) credentials() (*corev1.Volume, []string) {
	from := func(secret string, items ...corev1.KeyToPath) corev1.VolumeProjection {
		return corev1.VolumeProjection{Secret: &corev1.SecretProjection{LocalObjectReference: corev1.LocalObjectReference{Name: secret}, Items: items}}
	}
	if !s.Access.TLS || s.Access.CASecret+s.Access.CAConfigMap == "" {
		return nil, nil
	}
	key := cmp.Or(s.Access.CAKey, "ca.crt")
	sources, flags := []corev1.VolumeProjection{from(s.Access.CASecret, corev1.KeyToPath{Key: key, Path: "ca.crt"})}, []string{"--cacert=" + credentialDir + "/ca.crt"}
	if name := s.Access.CAConfigMap; name != "" {
		sources[0] = corev1.VolumeProjection{ConfigMap: &corev1.ConfigMapProjection{LocalObjectReference: corev1.LocalObjectReference{Name: name}, Items: sources[0].Secret.Items}}
	}
	if client := s.Access.ClientSecret; client != "" {
		cert, key := s.Access.ClientKeys()
		sources = append(sources, from(client, corev1.KeyToPath{Key: cert, Path: corev1.TLSCertKey}, corev1.KeyToPath{Key: key, Path: corev1.TLSPrivateKeyKey}))
		flags = append(flags, "--cert="+credentialDir+"/"+corev1.TLSCertKey, "--key="+credentialDir+"/"+corev1.TLSPrivateKeyKey)
	}
	projected := &corev1.ProjectedVolumeSource{Sources: sources, DefaultMode: new(int32(0o444))}
	return &corev1.Volume{Name: credentialVolume, VolumeSource: corev1.VolumeSource{Projected: projected}}, flags
}

// login are the variables with etcd's user and password, which the kubelet takes from their Secret. Nil: the workload names none.
func (s *Snapshots) login() []corev1.EnvVar {
	var env []corev1.EnvVar
	for _, v := range []struct{ name, key string }{{etcd.EnvUser, s.Access.UserKey}, {etcd.EnvPassword, s.Access.LoginKey}} {
		if v.key != "" {
			env = append(env, fromSecret(v.name, s.Access.LoginSecret, v.key))
		}
	}
	return env
}

// fromSecret is optional, so that a pod without it fails with a message instead of waiting.
func fromSecret(name, secret, key string) corev1.EnvVar {
	ref := &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: secret}, Key: key, Optional: new(true)}
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: ref}}
}

// AgentImageOf is the image of the agent that the cluster's pods have. Empty: they have none.
func (c *Client) AgentImageOf(ctx context.Context, cluster model.Key) (string, error) {
	w, known, err := c.workers.ReadBuilder(ctx, cluster)
	if !known {
		return "", err
	}
	return w.AgentImage(), nil
}
