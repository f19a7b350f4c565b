package restorepods

import (
	"io"
	"net/http"
	"path"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestReadingSidecar: of the sidecar's arguments only those remain that say where the backup is and where its data belongs, and no other subcommand than restore.
func TestReadingSidecar(t *testing.T) {
	args := []string{
		"server", "--server-port=8080", "--full-snapshot-lease-name=main-full-snap", "--storage-provider=S3", "--store-prefix=etcd--main", "--schedule=0 */24 * * *",
		"--garbage-collection-policy=Exponential", "--data-dir=/var/etcd/data/new.etcd", "--restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp", "--use-etcd-wrapper=true",
	}
	want := []string{
		"restore", "--storage-provider=S3", "--store-prefix=etcd--main", "--data-dir=/var/etcd/data/new.etcd", "--restoration-temp-snapshots-dir=/var/etcd/data/restoration.temp",
		"--initial-advertise-peer-urls=https://a:2380", "--initial-advertise-peer-urls=https://b:2380", "--name=main-0", "--initial-cluster=main-0=https://a:2380,main-0=https://b:2380",
	}
	peer := restore.Peer{Name: "main-0", PeerURLs: []string{"https://a:2380", "https://b:2380"}}
	env := []corev1.EnvVar{{Name: "STORAGE_CONTAINER", Value: "bucket"}}
	c := newRestoringSidecar(&corev1.Container{Image: "sidecar:1", Args: args, Env: env, Ports: []corev1.ContainerPort{{ContainerPort: 8080}}}, peer)
	if c.Command != nil || !slices.Equal(c.Args, want) || c.Image != "sidecar:1" || !slices.Equal(c.Env, env) || c.Ports != nil {
		t.Errorf("%+v", c)
	}
	for _, from := range []corev1.Container{{Command: []string{"/etcdbrctl"}, Args: args}, {Command: append([]string{"/etcdbrctl"}, args...)}} {
		if c := newRestoringSidecar(&from, peer); !slices.Equal(c.Command, []string{"/etcdbrctl"}) || !slices.Equal(c.Args, want) {
			t.Errorf("%q, %q", c.Command, c.Args)
		}
	}
}

func TestFirstPeer(t *testing.T) {
	set := &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{ServiceName: "main-peer"}}
	set.Namespace, set.Name = "ns", "main"
	hibernated := restore.Peer{Name: "main-0", PeerURLs: []string{"https://main-0.main-peer.ns.svc:2390"}}
	for config, want := range map[string]restore.Peer{
		"initial-cluster: main-0=https://a:2380,main-1=https://b:2380,main-0=https://c:2380": {Name: "main-0", PeerURLs: []string{"https://a:2380", "https://c:2380"}},
		"initial-cluster: ''\nlisten-peer-urls: https://0.0.0.0:2390":                        hibernated,
		"name: main":          {},
		"initial-cluster: ''": {},
		"{":                   {},
	} {
		if got := parseFirstPeer(config, set); got.Name != want.Name || !slices.Equal(got.PeerURLs, want.PeerURLs) {
			t.Errorf("%s: %+v", config, got)
		}
	}
}

// TestBackupReader: the sidecar is an init container. If it fails, its log says why.
func TestBackupReader(t *testing.T) {
	pod := corev1.Pod{
		Labels: map[string]string{v1alpha1.LabelRestoreRole: roleBackup}}
	ended := func(code int32, message string) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Message: message, Reason: "Error"}}
	}
	read := func(status corev1.PodStatus) restore.Worker {
		pod.Status = status
		return (&objects{workers: []corev1.Pod{pod}}).backupReader()
	}
	if w := read(corev1.PodStatus{Phase: corev1.PodPending, InitContainerStatuses: []corev1.ContainerStatus{{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}}); w.Done || w.Message != "" {
		t.Errorf("it restores: %+v", w)
	}
	if w := read(corev1.PodStatus{Phase: corev1.PodFailed, InitContainerStatuses: []corev1.ContainerStatus{{State: ended(0, "")}, {State: ended(1, `level=fatal msg="a gap"`)}}}); !w.Done || w.Result != "" || w.Message != "a gap" {
		t.Errorf("the sidecar has failed: %+v", w)
	}
	if w := read(corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted"}); !w.Done || w.Message != "Evicted" {
		t.Errorf("the pod was evicted: %+v", w)
	}
	if w := read(corev1.PodStatus{Phase: corev1.PodSucceeded, ContainerStatuses: []corev1.ContainerStatus{{State: ended(0, "{}")}}}); !w.Done || w.Result != "{}" {
		t.Errorf("it has ended: %+v", w)
	}
	pod.Annotations = map[string]string{annotationAnnounced: "1336 1000000000"}
	if a := read(corev1.PodStatus{}).Announced; a.Revision != 1336 || a.Time.Unix() != 1e9 {
		t.Errorf("announced: %+v", a)
	}
}

func TestSameStore(t *testing.T) {
	set := func(bucket string, args ...string) *appsv1.StatefulSet {
		s := &appsv1.StatefulSet{}
		s.Spec.Template.Spec.Containers = []corev1.Container{{Args: args, Env: []corev1.EnvVar{{Name: "STORAGE_CONTAINER", Value: bucket}}}}
		return s
	}
	const s3 = "--storage-provider=S3"
	for other, want := range map[*appsv1.StatefulSet]bool{
		set("a", s3, "--store-prefix=main/"):                       true,
		set("b", s3, "--store-prefix=main", "--store-container=a"): true,
		set("a", s3, "--store-prefix=drill"):                       false,
		set("b", s3, "--store-prefix=main"):                        false,
	} {
		if SameStore(set("a", s3, "--store-prefix=main"), other) != want {
			t.Errorf("%s: want %t", storeOf(other), want)
		}
	}
	if SameStore(set("a"), set("a")) {
		t.Error("StatefulSets without a store have the same one")
	}
}

func TestReadBackupWithVolumeMountedTwice(t *testing.T) {
	set := aManifest(t, kubetest.EtcdSet).Set
	spec := &set.Spec.Template.Spec
	spec.Volumes = []corev1.Volume{{Name: "store"}}
	spec.Containers[0].Args = []string{"server", "--storage-provider=S3"}
	spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "store", MountPath: "/key", SubPath: "key"}, {Name: "store", MountPath: "/ca", SubPath: "ca"}}
	pod := &corev1.Pod{}
	clients := kubetest.Answering(t, func(r *http.Request) any {
		switch name := path.Base(r.URL.Path); {
		case name == "main":
			return set
		case name == "pods" && r.Method == http.MethodPost:
			body, _ := io.ReadAll(r.Body)
			if _, _, err := scheme.Codecs.UniversalDeserializer().Decode(body, nil, pod); err != nil {
				t.Error(err)
			}
		}
		return struct{}{}
	})
	task := &v1alpha1.EtcdMemberTask{}
	task.Namespace, task.UID, task.Spec.Config.Restore = "ns", "task", &v1alpha1.Restore{}
	if err := New(clients, "agent").ReadBackup(t.Context(), &model.Cluster{Key: model.Key{Name: "main"}}, task, model.Snapshot{}); err != nil {
		t.Fatal(err)
	}
	stores := slices.DeleteFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name != "store" })
	if mounts := pod.Spec.InitContainers[len(pod.Spec.InitContainers)-1].VolumeMounts; len(stores) != 1 || len(mounts) != 2 {
		t.Errorf("the pod has %d volumes with %d mounts, want 1 volume with 2 mounts", len(stores), len(mounts))
	}
}

func TestReadBackupAfterVolumesWereChanged(t *testing.T) {
	set := aManifest(t, kubetest.EtcdSet).Set
	set.Spec.Template.Spec.Containers[0].Args = []string{"server", "--storage-provider=S3"}
	var current, created corev1.PersistentVolumeClaim
	current.Name, current.Spec.StorageClassName = "db-main-1", new("fast")
	current.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("20Gi")}
	clients := kubetest.Answering(t, func(r *http.Request) any {
		switch name := path.Base(r.URL.Path); {
		case name == "main":
			return set
		case name == "persistentvolumeclaims" && r.Method == http.MethodGet:
			return corev1.PersistentVolumeClaimList{Items: []corev1.PersistentVolumeClaim{current}}
		case name == "persistentvolumeclaims":
			body, _ := io.ReadAll(r.Body)
			if _, _, err := scheme.Codecs.UniversalDeserializer().Decode(body, nil, &created); err != nil {
				t.Error(err)
			}
		}
		return struct{}{}
	})
	task := &v1alpha1.EtcdMemberTask{}
	task.Namespace, task.UID, task.Spec.Config.Restore = "ns", "task", &v1alpha1.Restore{}
	if err := New(clients, "agent").ReadBackup(t.Context(), &model.Cluster{Key: model.Key{Name: "main"}}, task, model.Snapshot{}); err != nil {
		t.Fatal(err)
	}
	if got := *created.Spec.StorageClassName + " " + created.Spec.Resources.Requests.Storage().String(); got != "fast 20Gi" {
		t.Errorf("the temporary PVC requests %s, want fast 20Gi", got)
	}
}
