package executor

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"path"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

const disasterSet = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: main, namespace: ns, uid: set}
spec:
  serviceName: main
  selector: {matchLabels: {app: main}}
  template:
    metadata: {labels: {app: main}}
    spec:
      containers:
      - name: etcd
        image: etcd:v3.6.16
        command: [etcd, --name=$(POD), --data-dir=/data/etcd, --wal-dir=/wal/etcd, "--initial-advertise-peer-urls=http://$(POD).main:2380"]
        env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
        volumeMounts: [{name: data, mountPath: /data}, {name: wal, mountPath: /wal}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {resources: {requests: {storage: 1Gi}}}}
  - {metadata: {name: wal}, spec: {resources: {requests: {storage: 1Gi}}}}
`

var disasterKey = model.Key{Kind: model.KindStatefulSet, Namespace: "ns", Name: "main"}

// disasterAPI serves the Kubernetes objects of a disaster to the product's readers. Many disasters have the same objects, so it keeps what was read.
type disasterAPI struct {
	t       *testing.T
	random  *rand.Rand
	server  *source.Server
	api     *kubeclient.Clients
	pods    *restorepods.Client
	set     *appsv1.StatefulSet
	claims  []corev1.PersistentVolumeClaim
	members []v1alpha1.EtcdMember
	volumes []corev1.PersistentVolume
	// shape names these objects.
	shape    string
	clusters map[string]model.Cluster
	objects  map[string]restore.Objects
	// clock and names give each object of a past its time and its name.
	clock time.Time
	names int
	// hasStopped is true once the current restore has stopped the members. keepsWorkVolumes is story.hasOlderRelease.
	hasStopped, keepsWorkVolumes bool
	// allowsDowntime is the flag of the next restores.
	allowsDowntime bool
	// scheduled is what the pod of the last snapshot Job has reported. afterConfirmation happens when the user has confirmed. Both may be nil.
	scheduled         *model.ScheduledSnapshot
	afterConfirmation func()
	// hidesRunningWALs is true if no pod can read the WAL of a running member.
	hidesRunningWALs bool
}

// useOneClaim puts the WAL into the data directory.
func (a *disasterAPI) useOneClaim() {
	etcd := &a.set.Spec.Template.Spec.Containers[0]
	etcd.Command = slices.DeleteFunc(etcd.Command, func(flag string) bool { return flag == "--wal-dir=/wal/etcd" })
	etcd.VolumeMounts, a.set.Spec.VolumeClaimTemplates = etcd.VolumeMounts[:1], a.set.Spec.VolumeClaimTemplates[:1]
}

func newDisasterAPI(t *testing.T) *disasterAPI {
	a := &disasterAPI{t: t, random: seeds.Rand(t), set: kubetest.ParseSet(t, disasterSet), clusters: map[string]model.Cluster{}, objects: map[string]restore.Objects{}}
	config := kubetest.Serving(t, a.answer)
	api, err := kubeclient.New(config)
	if err == nil {
		a.server, err = source.NewServer(config)
	}
	if err != nil {
		t.Fatal(err)
	}
	a.api, a.pods = api, restorepods.New(api, "agent")
	return a
}

func (a *disasterAPI) answer(r *http.Request) any {
	failure := metav1.Status{APIVersion: "v1", Kind: "Status", Status: metav1.StatusFailure, Code: http.StatusNotFound}
	name := path.Base(r.URL.Path)
	switch i := slices.IndexFunc(a.claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == name }); {
	case path.Base(path.Dir(r.URL.Path)) == "persistentvolumes":
		return a.answerVolume(r, name, failure)
	case r.Method == http.MethodDelete && i >= 0:
		a.deleteClaim(name)
		return metav1.Status{TypeMeta: failure.TypeMeta, Status: metav1.StatusSuccess, Code: http.StatusOK}
	case r.Method == http.MethodDelete:
	case r.Method != http.MethodGet:
		return corev1.Pod{APIVersion: "v1", Kind: "Pod", Spec: a.set.Spec.Template.Spec} // a dry run
	case i >= 0:
		return a.claims[i]
	case name == "ns":
		return &corev1.Namespace{}
	case name == "main":
		return a.set
	case name == "statefulsets":
		return &appsv1.StatefulSetList{Items: []appsv1.StatefulSet{*a.set}}
	case name == "persistentvolumeclaims":
		return &corev1.PersistentVolumeClaimList{Items: a.claims}
	case name == "etcdmembers":
		return v1alpha1.EtcdMemberList{Items: a.members}
	case name == "persistentvolumes":
		return &corev1.PersistentVolumeList{Items: a.volumes}
	case name == "pods":
		return &corev1.PodList{}
	}
	return failure
}

// show makes the objects those of a disaster. The StatefulSet's controller has given each replica new claims for those that are gone.
func (a *disasterAPI) show(d *disaster) {
	all := d.all()
	a.set.Spec.Replicas, a.claims, a.members = new(int32(d.replicas)), []corev1.PersistentVolumeClaim{}, []v1alpha1.EtcdMember{}
	a.shape = fmt.Sprint(d.replicas)
	for i := range max(len(all), d.replicas) {
		for k, template := range a.set.Spec.VolumeClaimTemplates {
			if i >= d.replicas && []fileState{all[i].db, all[i].wal}[k] == fileGone {
				continue
			}
			claim, name := template, model.ClaimName(template.Name, memberNamed(i))
			claim.ObjectMeta = metav1.ObjectMeta{Name: name, Namespace: "ns", UID: types.UID(name), Labels: a.set.Spec.Template.Labels}
			claim.Spec.VolumeName, claim.Status.Phase = "pv-"+name, corev1.ClaimBound
			a.claims, a.shape = append(a.claims, claim), a.shape+" "+name
		}
		if d.adopted && i < len(d.voters) {
			m := v1alpha1.EtcdMember{Name: memberNamed(i), Namespace: "ns", UID: types.UID(memberNamed(i))}
			m.Spec.ClusterRef.Kind, m.Spec.ClusterRef.Name, m.Spec.PodName = v1alpha1.ClusterKindStatefulSet, "main", m.Name
			a.members, a.shape = append(a.members, m), a.shape+" "+m.Name
		}
	}
}

// readCluster is what the plugin reads from the objects.
func (a *disasterAPI) readCluster() *model.Cluster {
	c, read := a.clusters[a.shape]
	if !read {
		set, err := a.server.Read(a.t.Context(), source.ReadOptions{Namespace: "ns", StatefulSets: []model.Key{disasterKey}, Pods: true, Hibernated: true, Now: time.Now})
		if err != nil {
			a.t.Fatal(err)
		}
		c = set.Clusters(disasterKey)[0]
		a.clusters[a.shape] = c
	}
	c.Members = slices.Clone(c.Members)
	return &c
}

// cluster adds what the members have published and answer.
func (a *disasterAPI) cluster(d *disaster) *model.Cluster {
	c := a.readCluster()
	for k := range c.Members {
		m := &c.Members[k]
		i := ordinalOf(m.Name)
		if m.UID != "" {
			m.ID, m.ClusterID, m.Revision = known(fmt.Sprint("a", i)), known("ca"), known(d.base()+min(d.voters[i].had, sampledAt))
		}
		if d.running && i < min(d.replicas, len(d.voters)) && d.voters[i].sound() {
			runWithoutQuorum(m, d.report(i, restore.Job{}))
		}
	}
	return c
}

// runWithoutQuorum lets a member answer. The member knows neither that its last entries are committed, nor that its elections are in vain.
func runWithoutQuorum(m *model.Member, f restore.Found) {
	live := model.Live{Reached: true}
	for _, v := range f.Voters {
		live.List = append(live.List, model.Listed{ID: v.ID, Name: v.Name, PeerURLs: v.PeerURLs})
	}
	m.Live, m.ID, m.ClusterID, m.Revision = known(live), known(f.MemberID), known(f.ClusterID), known(f.Revision)
	m.RaftTerm, m.RaftIndex = known(int64(9)), known(int64(f.Index)-f.Unapplied)
}

// read is what the controller reads for a task.
func (a *disasterAPI) read(c *model.Cluster, t *v1alpha1.EtcdMemberTask) *restore.Objects {
	key := a.shape + fmt.Sprint(t.MemberNames())
	o, read := a.objects[key]
	if !read {
		fresh, err := a.pods.ReadRestore(a.t.Context(), c, t)
		if err != nil {
			a.t.Fatal(err)
		}
		o = *fresh
		a.objects[key] = o
	}
	o.Members, o.Surplus = slices.Clone(o.Members), slices.Clone(o.Surplus)
	return &o
}
