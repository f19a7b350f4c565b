package snapshotjob

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func TestSnapshotJob(t *testing.T) {
	s := &Snapshots{
		Cluster: model.Key{Namespace: "etcd", Kind: model.KindStatefulSet, Name: "main"}, Endpoints: []string{"https://a:2379", "https://b:2379"},
		Access: model.Access{TLS: true, CASecret: "ca", CAKey: "bundle.crt", ClientSecret: "client"}, Claim: "backups", Dir: "etcd", Keep: 3, Image: "agent:1",
	}
	job := s.CronJob("0 * * * *")
	if zone := job.Spec.TimeZone; len(job.OwnerReferences) > 0 || zone == nil || *zone != "UTC" {
		t.Errorf("got the owners %+v and the time zone %v, want no owner and UTC", job.OwnerReferences, zone)
	}
	pod := job.Spec.JobTemplate.Spec.Template.Spec
	want := []string{
		"snapshot", "--cluster=main", "--to=/snapshots/etcd", "--keep=3", "--endpoints=https://a:2379,https://b:2379",
		"--cacert=/credentials/ca.crt", "--cert=/credentials/tls.crt", "--key=/credentials/tls.key",
	}
	if args := pod.Containers[0].Args; !slices.Equal(args, want) {
		t.Errorf("%q", args)
	}
	var secrets []string
	for _, v := range pod.Volumes {
		if v.Projected != nil {
			for _, from := range v.Projected.Sources {
				secrets = append(secrets, from.Secret.Name)
				if from.Secret.Name == "ca" && !slices.Equal(from.Secret.Items, []corev1.KeyToPath{{Key: "bundle.crt", Path: "ca.crt"}}) {
					t.Errorf("%+v", from.Secret.Items)
				}
			}
		}
	}
	if !slices.Equal(secrets, []string{"ca", "client"}) || *pod.AutomountServiceAccountToken {
		t.Errorf("the pod has Secrets %v", secrets)
	}
	s.Access = model.Access{}
	if once := s.Job(); len(once.Spec.Template.Spec.Volumes) != 1 || once.Name != "" || !strings.HasPrefix(once.GenerateName, "main-snapshot-") {
		t.Errorf("without TLS: %+v", once)
	}
}

// TestSchedules: what a CronJob was made of can be read from it again, and it has the credentials only by their Secret's name.
func TestSchedules(t *testing.T) {
	bucket := location.Location{Kind: location.Bucket, Name: "backups", Path: "prod"}
	for _, s := range []*Snapshots{
		{Claim: "backups"},
		{Claim: "backups", Dir: "a/b"},
		{Bucket: bucket, S3: location.S3{Secret: "s3"}},
		{Bucket: bucket, S3: location.S3{Endpoint: "https://s3.test", Region: "eu", Addressing: "path", Instance: true, CA: "PEM"}},
	} {
		want := s.Bucket
		if s.Claim != "" {
			want = location.Location{Kind: location.Claim, Name: s.Claim, Path: s.Dir}
		}
		job := s.CronJob("@daily")
		pod := &job.Spec.JobTemplate.Spec.Template.Spec
		if to, s3, origin := destination(pod); to != want || origin != s.Origin || s3 != s.S3 || len(job.OwnerReferences) > 0 {
			t.Errorf("%+v is read as %+v, %+v, and belongs to %v", s, to, s3, job.OwnerReferences)
		}
		for _, v := range pod.Containers[0].Env {
			if v.Value != "" && v.Name != location.EnvCA {
				t.Errorf("%+v", v)
			}
		}
	}
	reads := (&Snapshots{Claim: "backups", Reading: Verify, Access: model.Access{TLS: true, CASecret: "ca"}}).Job().Spec.Template.Spec
	if mounts := reads.Containers[0].VolumeMounts; len(mounts) != 1 || !mounts[0].ReadOnly {
		t.Errorf("the pod that verifies mounts %+v", mounts)
	}
}

// TestCronJobName: the controller adds 11 characters, and a name may have 63.
func TestCronJobName(t *testing.T) {
	for _, c := range []struct {
		kind       model.Kind
		name, want string
	}{
		{model.KindStatefulSet, "main", "main-snapshots"},
		{model.KindEtcd, "main", "main-etcd-snapshots"},
		{model.KindEtcd, strings.Repeat("a", 36) + "-" + strings.Repeat("b", 20), strings.Repeat("a", 36) + "-etcd-snapshots"},
	} {
		if got := CronJobName(model.Key{Kind: c.kind, Name: c.name}); got != c.want || len(got) > 52 {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

// TestFitSnapshots: the pod can write to the claim although the members' template names no user, unless the namespace assigns groups itself.
func TestFitSnapshots(t *testing.T) {
	for _, assigns := range []bool{false, true} {
		client := fake.NewClientset()
		client.PrependReactor("create", "pods", func(a clienttesting.Action) (bool, runtime.Object, error) {
			pod := a.(clienttesting.CreateAction).GetObject().(*corev1.Pod)
			if s := pod.Spec.SecurityContext; assigns && s != nil && s.FSGroup != nil {
				return true, nil, apierrors.NewForbidden(corev1.Resource("pods"), pod.Name, errors.New("not an allowed group"))
			}
			return true, pod, nil
		})
		set := kubetest.Parse(t, kubetest.EtcdSet)
		unstructured.RemoveNestedField(set.Object, "spec", "template", "spec", "securityContext")
		c := &kubeclient.Clients{Core: client.CoreV1(), Dynamic: dynamicfake.NewSimpleDynamicClient(runtime.NewScheme(), set)}
		s := &Snapshots{Cluster: model.Key{Kind: model.KindStatefulSet, Namespace: "ns", Name: "main"}, Claim: "backups", Image: "agent:1"}
		if err := New(c).FitSnapshots(t.Context(), s); err != nil {
			t.Fatal(err)
		}
		shared := s.Job().Spec.Template.Spec.SecurityContext
		if grouped := shared != nil && shared.FSGroup != nil; grouped == assigns {
			t.Errorf("the namespace assigns groups: %t; the pod has %+v", assigns, shared)
		}
	}
}

// TestSnapshotOnSeed: a single member has no label to reach members, so the pod can't inherit one.
func TestSnapshotOnSeed(t *testing.T) {
	s := &Snapshots{Cluster: model.Key{Kind: model.KindEtcd, Name: "etcd-main"}, Access: model.Access{Port: 2379}}
	for label, seed := range map[string]bool{"networking.gardener.cloud/to-public-networks": true, "app": false} {
		pod := s.newPod(worker.Builder{Members: &corev1.PodTemplateSpec{Labels: map[string]string{label: "allowed"}}, Etcd: &corev1.Container{}})
		for _, want := range []string{"networking.gardener.cloud/to-dns", "networking.resources.gardener.cloud/to-etcd-main-client-tcp-2379"} {
			if (pod.Labels[want] == "allowed") != seed {
				t.Errorf("members with %s: the pod has %v", label, pod.Labels)
			}
		}
	}
}

// TestWorkerIsLikeMembers: it has what admits the members, no token, no user of its own, and no label by which the members are selected.
func TestWorkerIsLikeMembers(t *testing.T) {
	w := workersOf(t, &corev1.PodSpec{
		ServiceAccountName: "etcd", ImagePullSecrets: []corev1.LocalObjectReference{{Name: "registry"}}, Tolerations: []corev1.Toleration{{Key: "etcd"}},
		Containers: []corev1.Container{{Name: "etcd", Image: "etcd:1"}},
	})
	w.Members.Labels = map[string]string{"app": "etcd", "sidecar.istio.io/inject": "false", "networking.gardener.cloud/to-dns": "allowed", "notistio.io/x": "y"}
	w.Members.Annotations = map[string]string{"linkerd.io/inject": "disabled", "prometheus.io/scrape": "true"}
	job := (&Snapshots{Image: "agent:1", Claim: "backups"}).newPod(w)
	canary := worker.IdlePod(w, nil, metav1.ObjectMeta{}, model.Place{})
	for _, pod := range []*corev1.Pod{job, canary} {
		s := pod.Spec
		if s.ServiceAccountName != "etcd" || *s.AutomountServiceAccountToken || len(s.ImagePullSecrets) != 1 || len(s.Tolerations) != 1 {
			t.Errorf("%+v", s)
		}
		if own := s.Containers[0]; s.SecurityContext != nil || own.SecurityContext != nil || own.Image != "etcd:1" {
			t.Errorf("it does not run as etcd's user: %+v", s)
		}
	}
	if d := cmp.Diff(map[string]string{"sidecar.istio.io/inject": "false", "networking.gardener.cloud/to-dns": "allowed", "app.kubernetes.io/name": "etcdmember-worker"}, canary.Labels); d != "" {
		t.Error(d)
	}
	if d := cmp.Diff(map[string]string{
		"linkerd.io/inject": "disabled", worker.AnnotationOwnContainer: "snapshot",
		"karpenter.sh/do-not-disrupt": "true", "cluster-autoscaler.kubernetes.io/safe-to-evict": "false",
	}, job.Annotations); d != "" {
		t.Error(d)
	}
	w.Etcd.SecurityContext = &corev1.SecurityContext{RunAsUser: new(int64(1001))}
	if s := (&Snapshots{Image: "agent:1"}).newPod(w).Spec.SecurityContext; s == nil || *s.FSGroup != 1001 {
		t.Errorf("user 1001 can't write to a new volume: %+v", s)
	}
}
