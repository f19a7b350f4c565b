package core

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These constants limit the requests that the observer sends in addition to status requests. They are documented in
// docs/reference/controller.md.
const (
	metricsEvery   = time.Minute
	snapshotsEvery = 3 * time.Minute
	volumeEvery    = 30 * time.Minute
	// After a member stops responding, the log is read with every sample until followFor has passed, and then once per logEvery.
	followFor = 10 * time.Minute
	logEvery  = 3 * time.Minute
	maxLog    = 512 << 10
	// readTimeout is the timeout of a request to the API server.
	readTimeout = 5 * time.Second

	// The backup sidecar of etcd-druid.
	sidecarContainer   = "backup-restore"
	defaultSidecarPort = 8080
)

// inspector reads a member's metrics and snapshots. The querier from NewMemberQuerier implements this interface.
type inspector interface {
	Metrics(context.Context, *model.Cluster, *model.Member) (etcd.Metrics, error)
	SidecarMetrics(context.Context, *model.Cluster, *model.Member, live.Sidecar) ([]byte, error)
	SidecarSnapshots(context.Context, *model.Cluster, *model.Member, live.Sidecar) ([]byte, error)
}

var _ inspector = (*live.Querier)(nil)

// sourcesRead records what was last read from a member's sources, and when. The record is saved only after the results are in the status,
// so that everything is read again after a failed write.
type sourcesRead struct {
	member types.UID
	answer observe.Answer
	term   int64
	// missed is true if a sample since the last response got no response or was not published.
	missed                                    bool
	metricsAt, snapshotsAt, logAt, volumeAt   time.Time
	crashAt                                   time.Time
	etcdErr, sidecarErr, snapshotsErr, volErr string
	sidecar                                   *observe.Sidecar
	// snapshots is the sidecar's change marker from when the snapshots were last listed.
	snapshots int64
	// hasSearchedSizes is true if the log was searched for the sizes of all snapshots that were listed then.
	hasSearchedSizes bool
	// described is that list with its sizes, or nil if this member has never listed the snapshots. It outlasts the member's leadership.
	described *v1alpha1.Snapshots
	peer      lifecycle.PeerCertificate
	// agentDropped is true once the status of a removed agent has been cleared.
	agentDropped bool
}

// hasRespondedRecently reports whether an unresponsive member was still responding recently.
func (read *sourcesRead) hasRespondedRecently(now time.Time) bool {
	return now.Sub(read.answer.At) < followFor
}

// reading is one sample of one member.
type reading struct {
	// urgent is true if the sample must be written even if little has changed.
	urgent bool
	// withOthers is true if the sample must be written because another member's sample was written. finished and written track the progress
	// of the publication.
	withOthers, finished, written bool

	object *v1alpha1.EtcdMember
	facts  *model.Member
	ready  metav1.Condition
	// isPublishable is true if the sample is reliable enough to publish.
	isPublishable bool
	sample        observe.Sample
	read          sourcesRead
	// lastSnapshots is the newest list of snapshots from any member of the cluster, or nil. otherPods names the other members' pods, the
	// most recent leader first.
	lastSnapshots *v1alpha1.Snapshots
	otherPods     []string
}

// inspect reads the additional sources for the samples that will be published, and adds information about the rest of the cluster.
func (r *ObserverReconciler) inspect(ctx context.Context, spec *ClusterSpec, c *model.Cluster, members []v1alpha1.EtcdMember, all []*reading) error {
	tasks := &v1alpha1.EtcdMemberTaskList{}
	if !r.noTasks {
		if err := r.cache.List(ctx, tasks, append(InCluster(spec.Key), client.UnsafeDisableDeepCopy)...); err != nil {
			return fmt.Errorf("listing the EtcdMemberTasks of %s in namespace %s: %w", spec.Key.Resource(), spec.Key.Namespace, err)
		}
	}
	addFormerLeaders(all)
	var wg sync.WaitGroup
	sidecars := make([]*observe.Sidecar, len(all))
	for i, m := range all {
		sidecars[i] = m.read.sidecar
		s := &m.sample
		s.Replicas, s.ClusterCreated, s.Tasks = spec.Replicas, spec.Object.GetCreationTimestamp().Time, tasks.Items
		s.Name, s.Created = m.object.Name, m.object.CreationTimestamp.Time
		for j := range members {
			if o := &members[j]; o.Name != m.object.Name {
				other := observe.Other{Name: o.Name, Status: &o.Status}
				if k := slices.IndexFunc(all, func(a *reading) bool { return a.object == o }); k >= 0 {
					other.ClusterID, other.Revision = all[k].sample.ClusterID, all[k].sample.Revision
				}
				s.Others = append(s.Others, other)
			}
		}
		if m.isPublishable {
			wg.Go(func() {
				r.readMetrics(ctx, spec, c, m)
				r.readPeerCertificate(ctx, c, m)
				r.readLog(ctx, m)
				r.readCrash(ctx, spec, m)
				r.readVolume(ctx, spec, m, tasks.Items)
			})
		}
	}
	wg.Wait()
	for i, by := range all {
		before, now := sidecars[i], by.sample.Sidecar
		if before == nil || now == nil || !before.Started.Equal(now.Started) {
			continue // Earlier failures have no timestamp, and a success may have followed them.
		}
		for _, m := range all {
			if pod := m.object.Spec.PodName; now.FailedDefragmentations[pod] > before.FailedDefragmentations[pod] {
				m.sample.DefragmentationFailed = true
			}
		}
	}
	return nil
}

// answerOf converts a member's response for package observe.
func answerOf(f *model.Member, now time.Time) observe.Answer {
	l := f.Live.Value
	if l.Err != "" {
		return observe.Answer{At: now}
	}
	stage := lifecycle.Stage{State: v1alpha1.MemberState(f.State.Value), SubState: v1alpha1.MemberSubState(f.SubState.Value)}
	return observe.Answer{
		At: now, Stage: stage, ID: v1alpha1.EtcdID(f.ID.Value), ClusterID: v1alpha1.EtcdID(f.ClusterID.Value), Revision: f.Revision.Value, DBSize: f.DBSize.Value,
		Current: stage == lifecycle.Leader && l.Serves && f.RaftAppliedIndex.Value >= f.RaftIndex.Value, Alarmed: slices.Contains(f.Alarms.Value, "CORRUPT"),
	}
}

// readMetrics reads the metrics of etcd and the sidecar if a read is due, or if the member's response shows that something has happened.
func (r *ObserverReconciler) readMetrics(ctx context.Context, spec *ClusterSpec, c *model.Cluster, m *reading) {
	s, read := &m.sample, &m.read
	last, d := read.answer, m.object.Status.LastDefragmentation
	raftChanged := s.ID != last.ID || m.facts.RaftTerm.Value != read.term
	shrunk := s.DBSize < last.DBSize || s.Revision < last.Revision
	defragments := d != nil && d.Status == v1alpha1.OutcomeInProgress
	happened := raftChanged || shrunk || read.missed || defragments
	due := s.Answers() && (happened || hasTaskEndedSince(s.Tasks, read.metricsAt) || s.At.Sub(read.metricsAt) >= metricsEvery)
	// During a defragmentation, a member may serve only metrics.
	stalls := !s.Answers() && m.facts.Live.Value.Reached && !m.facts.Live.Value.Refused && read.hasRespondedRecently(s.At)
	from, can := r.Asker.(inspector)
	if !can || (!due && !stalls) {
		return
	}
	metrics, err := from.Metrics(ctx, c, m.facts)
	if err == nil && !metrics.Started.IsZero() {
		s.Etcd = &observe.Etcd{
			Started: metrics.Started, Defragmentations: metrics.Defragmentations, DefragmentationTime: metrics.DefragmentationTime, Defragmenting: metrics.Defragmenting,
		}
	}
	if !due {
		return
	}
	read.metricsAt, read.etcdErr = s.At, unread("the metrics of etcd", err)
	if !s.HasSidecar {
		return
	}
	sidecar := sidecarOf(spec)
	text, err := from.SidecarMetrics(ctx, c, m.facts, sidecar)
	if err == nil {
		s.Sidecar, err = observe.ParseSidecar(string(text))
	}
	if read.sidecarErr = unread("the metrics of the backup sidecar", err); err != nil {
		return
	}
	read.sidecar = s.Sidecar
	// A restore ends with a new full backup, which supersedes the listed snapshots.
	mayList := s.At.Sub(read.snapshotsAt) >= snapshotsEvery || s.ClusterID != last.ClusterID || hasTaskEndedSince(s.Tasks, read.snapshotsAt)
	if s.ClusterID != last.ClusterID {
		read.snapshots = 0
	}
	// Only the leader's sidecar is queried. A follower's sidecar would forward the request, and still has the marker from when that member
	// was the leader.
	if s.Stage != lifecycle.Leader {
		read.snapshots, read.snapshotsErr, read.hasSearchedSizes = 0, "", false
	} else if s.Sidecar.Snapshots != read.snapshots && s.Sidecar.Snapshots != 0 && mayList {
		if text, err = from.SidecarSnapshots(ctx, c, m.facts, sidecar); err == nil {
			s.Snapshots, err = r.describeSnapshots(ctx, m, text)
		}
		if read.snapshotsAt, read.snapshotsErr = s.At, unread("the list of snapshots", err); err == nil {
			read.snapshots = s.Sidecar.Snapshots
		}
	}
}

// sidecarOf returns the settings for reaching an Etcd's backup sidecars.
func sidecarOf(spec *ClusterSpec) live.Sidecar {
	o := spec.Object.(*unstructured.Unstructured).Object
	port, _, _ := unstructured.NestedInt64(o, "spec", "backup", "port")
	ca, _, _ := unstructured.NestedStringMap(o, "spec", "backup", "tls", "tlsCASecretRef")
	return live.Sidecar{Port: cmp.Or(int(port), defaultSidecarPort), CASecret: ca["name"], CAKey: ca["dataKey"]}
}

// readLog reads the new lines of the sidecar's log, if the member is starting or has started.
func (r *ObserverReconciler) readLog(ctx context.Context, m *reading) {
	s, read, status := &m.sample, &m.read, &m.object.Status
	since, needed := observe.LogSince(status, s)
	state := status.State
	if seen := status.Observation; seen != nil && seen.StateUnconfirmed != nil {
		state = ""
	}
	starting := state == v1alpha1.StateNew || state == v1alpha1.StateInitializing
	rests := !s.Answers() && !starting && !read.hasRespondedRecently(s.At) && s.At.Sub(read.logAt) < logEvery
	if !s.HasSidecar || !needed || rests || r.pods == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	read.logAt = s.At
	text, err := r.getSidecarLog(ctx, m.object.Namespace, m.object.Spec.PodName, since, false)
	if err != nil {
		s.LogErr = err.Error()
		return
	}
	if state == v1alpha1.StateInitializing && !s.Answers() {
		// The data may make the sidecar crash, which only the previous container's log shows. That log exists only after a restart.
		if before, err := r.getSidecarLog(ctx, m.object.Namespace, m.object.Spec.PodName, since, true); err == nil {
			text = before[:strings.LastIndex(before, "\n")+1] + text
		}
	}
	s.Log = &text
}

// getSidecarLog returns at most maxLog bytes of the log of the sidecar's container, or of its previous container.
func (r *ObserverReconciler) getSidecarLog(ctx context.Context, namespace, pod string, since time.Time, previous bool) (string, error) {
	result := r.pods.Pods(namespace).GetLogs(pod, &corev1.PodLogOptions{
		Container: sidecarContainer, Previous: previous, Timestamps: true, SinceTime: new(metav1.NewTime(since)), LimitBytes: new(int64(maxLog)),
	}).Do(ctx)
	text, _ := result.Raw()
	return string(text), result.Error()
}

// readVolume reads the member's data PVC whenever the PVC may have changed, such as after a restart of etcd or after a task.
func (r *ObserverReconciler) readVolume(ctx context.Context, spec *ClusterSpec, m *reading, tasks []v1alpha1.EtcdMemberTask) {
	s, read, status := &m.sample, &m.read, &m.object.Status
	seen := status.Observation
	if read.volumeAt.IsZero() && seen != nil && status.Volume != nil {
		read.volumeAt = s.At // Do not read all PVCs again just because the controller restarted.
	}
	newID := seen != nil && s.Answers() && s.ID != seen.ID
	newProcess := seen != nil && s.Etcd != nil && (seen.EtcdStartedAt == nil || s.Etcd.Started.After(read.volumeAt))
	started := seen == nil || newID || newProcess
	changed := hasTaskEndedSince(tasks, read.volumeAt) || s.HasWrongVolume()
	name := dataClaim(spec, m.object.Spec.PodName)
	current := !started && !changed && s.At.Sub(read.volumeAt) < volumeEvery
	if name == "" || r.live == nil || current {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	claim := &corev1.PersistentVolumeClaim{}
	err := r.live.Get(ctx, client.ObjectKey{Namespace: m.object.Namespace, Name: name}, claim)
	if read.volumeAt, read.volErr = s.At, unread("the member's PVC", err); err != nil {
		return
	}
	s.Volume = &v1alpha1.Volume{Claim: name, ClaimUID: v1alpha1.UID(claim.UID), Volume: claim.Spec.VolumeName}
	if class := claim.Spec.StorageClassName; class != nil {
		s.Volume.StorageClass = *class
	}
	if capacity, ok := claim.Status.Capacity[corev1.ResourceStorage]; ok {
		s.Volume.Capacity = &capacity
	}
	// The permission to read PersistentVolumes is optional.
	volume := &corev1.PersistentVolume{}
	if claim.Spec.VolumeName != "" && r.live.Get(ctx, client.ObjectKey{Name: claim.Spec.VolumeName}, volume) == nil && volume.Spec.CSI != nil {
		s.Volume.VolumeHandle = Clip(volume.Spec.CSI.VolumeHandle, 1024)
	}
}

func hasTaskEndedSince(tasks []v1alpha1.EtcdMemberTask, since time.Time) bool {
	return slices.ContainsFunc(tasks, func(t v1alpha1.EtcdMemberTask) bool {
		return t.Status.FinishedAt != nil && t.Status.FinishedAt.Add(time.Second).After(since)
	})
}

// dataClaim returns the name of a pod's data PVC. The name is empty unless the workload has exactly one volume claim template.
func dataClaim(spec *ClusterSpec, pod string) string {
	if u, ok := spec.Object.(*unstructured.Unstructured); ok {
		template, _, _ := unstructured.NestedString(u.Object, "spec", "volumeClaimTemplate")
		return model.ClaimName(cmp.Or(template, u.GetName()), pod)
	}
	if spec.Set == nil || len(spec.Set.Spec.VolumeClaimTemplates) != 1 {
		return ""
	}
	return model.ClaimName(spec.Set.Spec.VolumeClaimTemplates[0].Name, pod)
}

func unread(source string, err error) string {
	if err == nil {
		return ""
	}
	return source + ": " + err.Error()
}

// finish completes the sample, and updates the state that is remembered for the next sample.
func (m *reading) finish() {
	s, read := &m.sample, &m.read
	s.Last = read.answer
	s.Unread = slices.DeleteFunc([]string{read.etcdErr, read.sidecarErr, read.snapshotsErr, read.volErr}, func(e string) bool { return e == "" })
	if s.Answers() {
		read.answer, read.term = s.Answer, m.facts.RaftTerm.Value
	}
	read.missed = !s.Answers()
}
