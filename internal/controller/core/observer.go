package core

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// refreshEvery is how often an unchanged status is published again.
	refreshEvery = model.ObserverRefresh
	// failureThreshold is how many consecutive samples must show a possibly temporary problem before the problem is published. One slow
	// response is not an outage.
	failureThreshold = 2
)

// ObserverReconciler publishes the status of members that have no agent, as far as the status can be observed from outside. The sources are
// the members' responses, metrics and PVCs, and the Leases, metrics and logs of etcd-druid's backup sidecar. status.publishedBy identifies
// the observer and the sampling interval.
//
// For an unreachable member, the Ready condition is Unknown, never False. When an agent starts publishing, the observer releases all
// fields.
type ObserverReconciler struct {
	Heartbeats *Heartbeats
	Asker      MemberQuerier
	// Interval is the time between two samples. If the value is 0, DefaultSamplingInterval is used.
	Interval time.Duration

	cache, live client.Reader
	client      client.Client
	pods        corev1client.PodsGetter
	events      recorder.EventRecorder

	// sampling has the keys of the clusters that are being sampled.
	sampling sync.Map

	mu      sync.Mutex
	samples map[types.NamespacedName]memberSample
	// noTasks is true if EtcdMemberTasks are not read. See Options.WithTasks.
	noTasks bool
}

// memberSample is what earlier samples of a member have shown.
type memberSample struct {
	// cluster is the cluster that the sample belongs to. The name of a member does not identify the cluster.
	cluster model.Key
	// first is when the member was first sampled. started is true if the member's etcd is known to have run.
	first   time.Time
	started bool
	// problem is a problem that may be temporary. alike is the number of consecutive samples that have shown this problem.
	problem            string
	consecutiveSamples int
	read               sourcesRead
	// at is when the cluster was last sampled.
	at time.Time
}

// SetupWithManager registers the reconciler.
func (r *ObserverReconciler) SetupWithManager(mgr manager.Manager) error {
	if err := AddIndexes(mgr); err != nil {
		return err
	}
	if err := defaultQuerier(mgr.GetConfig(), &r.Asker); err != nil {
		return err
	}
	if err := ShareHeartbeats(mgr, &r.Heartbeats); err != nil {
		return err
	}
	r.Interval = cmp.Or(r.Interval, DefaultSamplingInterval)
	r.cache, r.client, r.samples = mgr.GetCache(), mgr.GetClient(), map[types.NamespacedName]memberSample{}
	pods, err := corev1client.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("making a client for the logs of pods: %w", err)
	}
	r.live, r.pods, r.events = mgr.GetAPIReader(), pods, mgr.GetEventRecorder(v1alpha1.FieldManagerController)
	err = builder.TypedControllerManagedBy[model.Key](mgr).Named("etcdmember-observer").
		Watches(&v1alpha1.EtcdMember{}, ToCluster, builder.WithPredicates(predicate.Funcs{
			UpdateFunc: func(e event.UpdateEvent) bool {
				return e.ObjectOld.GetUID() != e.ObjectNew.GetUID() || PublishedBy(e.ObjectOld) != PublishedBy(e.ObjectNew) ||
					isAgentLost(e.ObjectOld) != isAgentLost(e.ObjectNew)
			},
		})).
		WithOptions(controller.TypedOptions[model.Key]{MaxConcurrentReconciles: 8}).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the observer: %w", err)
	}
	return nil
}

// Reconcile samples the members of one cluster.
func (r *ObserverReconciler) Reconcile(ctx context.Context, key model.Key) (reconcile.Result, error) {
	if _, busy := r.sampling.LoadOrStore(key, true); busy {
		return reconcile.Result{RequeueAfter: r.Interval}, nil
	}
	defer r.sampling.Delete(key)
	return r.sample(ctx, key, false)
}

// sample samples a cluster if that is due. An urgent sample is always taken and written.
func (r *ObserverReconciler) sample(ctx context.Context, key model.Key, urgent bool) (reconcile.Result, error) {
	members, err := MembersOf(ctx, r.cache, key)
	if err != nil {
		return reconcile.Result{}, err
	}
	r.forget(key, members)
	var mine []*v1alpha1.EtcdMember
	var idle reconcile.Result
	for i := range members {
		m := &members[i]
		if isAgentLost(m) {
			idle.RequeueAfter = r.Interval // The agent might be removed from the template later.
		}
		switch {
		case !HasAgent(r.Heartbeats, m), AgentRemoved(ctx, r.cache, key, m):
			mine = append(mine, m)
			r.updateSample(client.ObjectKeyFromObject(m), func(s *memberSample) { s.cluster = key })
		case Manages(m, v1alpha1.FieldManagerObserver, "status"):
			// Release the observer's fields. Fields that the agent also writes remain. The other fields are removed, because nothing would
			// update them.
			if err := ApplyStatus(ctx, r.client, m, v1alpha1.FieldManagerObserver, nil, false); client.IgnoreNotFound(err) != nil {
				return reconcile.Result{}, err
			}
			log.FromContext(ctx).Info("An agent has taken over a member's status from the observer", "namespace", m.Namespace, "member", m.Name)
		}
	}
	if len(mine) == 0 {
		return idle, nil
	}
	spec, err := ReadSpec(ctx, r.cache, key)
	if IgnoreNotUnderstood(err) != nil {
		return reconcile.Result{}, err
	}
	if err != nil || (!urgent && !r.isSampleDue(key)) {
		return reconcile.Result{RequeueAfter: r.Interval}, nil
	}
	if !spec.HasMembers() {
		// There are no members to sample. Replace the outdated status that the observer has published.
		none := model.Live{Err: key.Resource() + advice.RequestsNoPods, NotAsked: true}
		for _, m := range mine {
			if PublishedBy(m) != v1alpha1.PublisherObserver {
				continue
			}
			if err := r.publish(ctx, r.startReading(m, &model.Member{Name: m.Name, Live: model.Known(none, model.SourceLive, time.Now())})); err != nil {
				return reconcile.Result{}, err
			}
		}
		return reconcile.Result{RequeueAfter: r.Interval}, nil
	}
	c, err := r.queryMembers(ctx, spec, members, mine)
	if err != nil {
		return reconcile.Result{}, err
	}
	var all []*reading
	for _, m := range mine {
		if f := c.Member(m.Name); f != nil {
			if hasStartedWithoutAgent(spec, f) {
				r.updateSample(client.ObjectKeyFromObject(m), func(s *memberSample) { s.started = true })
			}
			one := r.startReading(m, f)
			one.isPublishable = one.isPublishable || r.hasJustStopped(ctx, one)
			all = append(all, one)
		}
	}
	if err := r.inspect(ctx, spec, c, members, all); err != nil {
		return reconcile.Result{}, err
	}
	if err := r.publishTogether(ctx, all, urgent); err != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: r.Interval}, nil
}

// publishTogether publishes the samples of a cluster's members. If a new revision is written for one member, the new revisions of the other
// members are written too. Otherwise members with the same data would show different revisions.
func (r *ObserverReconciler) publishTogether(ctx context.Context, all []*reading, urgent bool) error {
	for _, m := range all {
		m.urgent = urgent
		if err := r.publish(ctx, m); err != nil {
			return err
		}
	}
	hasNewRevision := func(m *reading) bool { return m.sample.Answers() && m.sample.Revision != m.object.Status.Revision }
	if !slices.ContainsFunc(all, func(m *reading) bool { return m.written && hasNewRevision(m) }) {
		return nil
	}
	for _, m := range all {
		if m.withOthers = !m.written && hasNewRevision(m); m.withOthers {
			if err := r.publish(ctx, m); err != nil {
				return err
			}
		}
	}
	return nil
}

// hasStartedWithoutAgent reports whether etcd-druid's sidecar or the kubelet has seen the member running.
func hasStartedWithoutAgent(spec *ClusterSpec, f *model.Member) bool {
	if set, ok := spec.Object.(*appsv1.StatefulSet); ok {
		return set.Status.ReadyReplicas >= ptr.Deref(set.Spec.Replicas, 1) && !HasAgentIn(set)
	}
	return f.ID.Known() && f.ID.Source == model.SourceMemberLease
}

// isSampleDue reports whether the next sample of a cluster is due. Events cause no additional samples.
func (r *ObserverReconciler) isSampleDue(key model.Key) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	name := types.NamespacedName{Namespace: key.Namespace, Name: key.Argument()}
	s, now := r.samples[name], time.Now()
	if !s.at.IsZero() && now.Sub(s.at) < r.Interval-r.Interval/10 {
		return false
	}
	s.cluster, s.at = key, now
	r.samples[name] = s
	return true
}

// forget drops the samples of a cluster without members.
func (r *ObserverReconciler) forget(key model.Key, members []v1alpha1.EtcdMember) {
	if len(members) > 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.samples, func(_ types.NamespacedName, s memberSample) bool { return s.cluster == key })
}

// queryMembers queries the members that have no agent.
func (r *ObserverReconciler) queryMembers(ctx context.Context, spec *ClusterSpec, members []v1alpha1.EtcdMember, mine []*v1alpha1.EtcdMember) (*model.Cluster, error) {
	var leases []*coordinationv1.Lease
	for i := range members {
		lease := &coordinationv1.Lease{}
		err := r.cache.Get(ctx, types.NamespacedName{Namespace: members[i].Namespace, Name: members[i].Name}, lease)
		switch {
		case err == nil && lease.Labels[v1alpha1.LabelComponent] == ComponentDruidMemberLease:
			leases = append(leases, lease)
		case client.IgnoreNotFound(err) != nil:
			return nil, fmt.Errorf("reading Lease %s/%s: %w", members[i].Namespace, members[i].Name, err)
		}
	}
	c := clusterToQuery(spec, members, leases)
	c.Members = slices.DeleteFunc(c.Members, func(m model.Member) bool {
		return !slices.ContainsFunc(mine, func(o *v1alpha1.EtcdMember) bool { return o.Name == m.Name })
	})
	return c, r.Asker.Ask(ctx, []*model.Cluster{c})
}

// startReading creates a sample from a member's response, and decides whether to publish the sample.
func (r *ObserverReconciler) startReading(m *v1alpha1.EtcdMember, f *model.Member) *reading {
	name, now := client.ObjectKeyFromObject(m), time.Now()
	sample := &reading{object: m, facts: f, sample: observe.Sample{Answer: answerOf(f, now), HasSidecar: m.Spec.ClusterRef.Kind == v1alpha1.ClusterKindEtcd}}
	sample.ready, sample.isPublishable = r.debounceReady(name, f, now)
	if f.Live.Value.Err == "" || PublishedBy(m) == v1alpha1.PublisherObserver { // The observer's status also covers an unresponsive member.
		r.Heartbeats.recordSample(name, now)
	}
	if PublishedBy(m) == v1alpha1.PublisherAgent && f.Live.Value.Err != "" && !f.Live.Value.Denied {
		sample.isPublishable = false // Keep the removed agent's status, which may be the only record of the unresponsive member's data.
	}
	r.updateSample(name, func(s *memberSample) {
		if s.read.member != m.UID {
			s.read = sourcesRead{member: m.UID}
		}
		s.read.missed = s.read.missed || !sample.isPublishable
		sample.read = s.read
	})
	return sample
}

// updateSample updates the remembered state of a member.
func (r *ObserverReconciler) updateSample(name types.NamespacedName, change func(*memberSample)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.samples[name]
	change(&s)
	r.samples[name] = s
}

// publish publishes the status of one member, if it has changed enough.
func (r *ObserverReconciler) publish(ctx context.Context, sample *reading) error {
	m, now := sample.object, sample.sample.At
	if !sample.isPublishable {
		return nil
	}
	if err := r.dropAgentStatus(ctx, sample); err != nil {
		return err
	}
	if !sample.finished {
		sample.finish()
		sample.finished = true
	}
	want := observedStatus(m, sample.facts, sample.ready, r.Interval, now)
	want.Certificates = sample.certificates()
	events := observe.Update(want, &m.Status, sample.sample)
	if sample.urgent || sample.withOthers || needsWrite(want, &m.Status, now) {
		status, err := runtime.DefaultUnstructuredConverter.ToUnstructured(want)
		if err != nil {
			return fmt.Errorf("encoding the status of EtcdMember %s/%s: %w", m.Namespace, m.Name, err)
		}
		err = ApplyStatus(ctx, r.client, m, v1alpha1.FieldManagerObserver, status, true)
		if apierrors.IsConflict(err) && sample.urgent {
			return errChanged
		}
		if apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
			return nil // Another writer, such as an agent, changed the object. The next sample sees the change.
		}
		if err != nil {
			return err
		}
		sample.written = true
		for _, e := range events {
			kind := corev1.EventTypeNormal
			if e.Warning {
				kind = corev1.EventTypeWarning
			}
			r.events.Eventf(m, nil, kind, e.Reason, "Observe", "%s", e.Message)
		}
	}
	r.updateSample(client.ObjectKeyFromObject(m), func(s *memberSample) { s.read = sample.read })
	return nil
}

// debounceReady returns the Ready condition, and whether to publish the condition. A serving member is published immediately. A problem that may
// be temporary is published after two samples. For a member that is not known to have started, nothing is published until an agent would
// have had time to start.
func (r *ObserverReconciler) debounceReady(name types.NamespacedName, f *model.Member, now time.Time) (metav1.Condition, bool) {
	ready, passing := readyOf(f)
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.samples[name]
	if s.first.IsZero() {
		s.first = now
	}
	s.started = s.started || f.Live.Value.Err == "" || f.Live.Value.Denied
	if problem := ready.Reason; passing {
		if problem == v1alpha1.ReadyReasonReadFailed {
			problem = v1alpha1.ReadyReasonNoLeader // Reads already fail before a member notices that its leader is gone.
		}
		if problem != s.problem {
			s.problem, s.consecutiveSamples = problem, 0
		}
		s.consecutiveSamples++
	} else {
		s.problem, s.consecutiveSamples = "", 0
	}
	r.samples[name] = s
	if !s.started && now.Sub(s.first) < r.Heartbeats.LostAfter {
		return ready, false
	}
	return ready, !passing || s.consecutiveSamples >= failureThreshold
}

// raftOf returns the raft position to publish. If a member's data ends before the published index, the agent concludes that the volume was
// rolled back. The commit index can be ahead of the disk, and is certainly on disk only after the member has served a later linearizable
// read. Without such a read, both indexes keep their previous values, so that they come from the same sample.
func raftOf(f *model.Member, before *v1alpha1.EtcdMemberStatus) *v1alpha1.RaftStatus {
	raft := &v1alpha1.RaftStatus{Term: f.RaftTerm.Value}
	switch {
	case f.Live.Value.Serves:
		// etcd reads the applied index slightly later than the commit index.
		raft.Index, raft.AppliedIndex = max(f.RaftIndex.Value, f.RaftAppliedIndex.Value), f.RaftAppliedIndex.Value
	case before.Raft != nil && string(before.ID) == f.ID.Value && (before.Observation == nil || before.Observation.ID == before.ID):
		raft.Index, raft.AppliedIndex = before.Raft.Index, min(before.Raft.Index, before.Raft.AppliedIndex)
	}
	return raft
}

// readyOf derives the Ready condition from a member's responses. passing is true if the problem may be temporary.
func readyOf(f *model.Member) (c metav1.Condition, passing bool) {
	l := f.Live.Value
	ready := func(status metav1.ConditionStatus, reason, message string) metav1.Condition {
		return metav1.Condition{Type: v1alpha1.ConditionReady, Status: status, Reason: reason, Message: message}
	}
	switch {
	case l.Refused || l.Forbidden:
		return ready(metav1.ConditionUnknown, v1alpha1.ReadyReasonPermissionDenied, "the controller has no access to the member: "+l.Err), false
	case l.Err != "":
		return ready(metav1.ConditionUnknown, v1alpha1.ReadyReasonNotAnswering, "the controller can't reach the member, so its published status may be out of date: "+l.Err), true
	case l.Learner:
		return ready(metav1.ConditionFalse, v1alpha1.ReadyReasonLearner, "the member is a learner and has no vote yet"), false
	case l.Leader == "":
		return ready(metav1.ConditionFalse, v1alpha1.ReadyReasonNoLeader, "the member responds but knows no leader. The cluster may have lost quorum"), true
	case !l.Serves:
		return ready(metav1.ConditionFalse, v1alpha1.ReadyReasonReadFailed, l.ServeErr), true
	case len(f.Alarms.Value) > 0:
		return ready(metav1.ConditionFalse, v1alpha1.ReadyReasonAlarm, "the member reports alarm "+strings.Join(f.Alarms.Value, ", ")), false
	default:
		return ready(metav1.ConditionTrue, v1alpha1.ReadyReasonServing, "the member votes and serves linearizable reads"), false
	}
}

// observedStatus returns the status to publish. An unresponsive member keeps the previously observed values, and gets a new Ready condition.
func observedStatus(m *v1alpha1.EtcdMember, f *model.Member, ready metav1.Condition, interval time.Duration, now time.Time) *v1alpha1.EtcdMemberStatus {
	s := &v1alpha1.EtcdMemberStatus{}
	before := &v1alpha1.EtcdMemberStatus{}
	if PublishedBy(m) == v1alpha1.PublisherObserver {
		before = &m.Status
	}
	if f.Live.Value.Err != "" {
		s.ID, s.ClusterID, s.State, s.SubState, s.PeerTLSEnabled = before.ID, before.ClusterID, before.State, before.SubState, before.PeerTLSEnabled
		s.DBSize, s.DBSizeInUse, s.DBSizeQuota, s.Revision, s.Raft = before.DBSize, before.DBSizeInUse, before.DBSizeQuota, before.Revision, before.Raft
		s.Version, s.Alarms, s.OtherAlarms = before.Version, before.Alarms, before.OtherAlarms
	}
	s.Voters = before.Voters
	if list := f.Live.Value.List; list != nil {
		s.Voters = lifecycle.Voters(list)
	}
	// etcd-druid's Lease provides the ID of an unresponsive member. The role in the Lease is not used, because the role lags and does not
	// distinguish learners from voters.
	if id, ok := f.ID.Get(); ok && (f.ID.Source == model.SourceLive || f.ID.Source == model.SourceMemberLease) {
		s.ID = v1alpha1.EtcdID(id)
	}
	if id, ok := f.ClusterID.Get(); ok && (f.ClusterID.Source == model.SourceLive || f.ClusterID.Source == model.SourceMemberLease) {
		s.ClusterID = v1alpha1.EtcdID(id)
	}
	if f.Live.Value.Err == "" {
		s.State, s.SubState = v1alpha1.MemberState(f.State.Value), v1alpha1.MemberSubState(f.SubState.Value)
		s.DBSize, s.DBSizeInUse, s.DBSizeQuota = bytes(f.DBSize), bytes(f.DBSizeInUse), bytes(f.DBSizeQuota)
		s.Revision = f.Revision.Value
		s.Raft = raftOf(f, &m.Status)
		s.Version = Clip(f.Version.Value, 64)
		s.Alarms, s.OtherAlarms = f.Alarms.Value, otherAlarmsOf(f)
		s.PeerTLSEnabled = before.PeerTLSEnabled
		if tls, ok := f.PeerTLS.Get(); ok && f.PeerTLS.Source == model.SourceLive {
			s.PeerTLSEnabled = &tls
		}
	}
	if has := meta.FindStatusCondition(m.Status.Conditions, ready.Type); has != nil && has.Status == ready.Status {
		ready.LastTransitionTime = has.LastTransitionTime
	} else {
		ready.LastTransitionTime = metav1.NewTime(now)
	}
	ready.Message = Clip(ready.Message, 32768)
	s.Conditions = []metav1.Condition{ready}
	s.PublishedAt = new(v1alpha1.NewMicroTime(now))
	s.PublishedBy = &v1alpha1.Publisher{
		Type: v1alpha1.PublisherObserver, Version: Clip(version.Version, 64), SchemaVersion: v1alpha1.SchemaVersion, SamplingInterval: &metav1.Duration{Duration: interval},
	}
	return s
}

func otherAlarmsOf(f *model.Member) []v1alpha1.MemberAlarm {
	var all []v1alpha1.MemberAlarm
	for _, a := range f.Live.Value.Alarms {
		all = append(all, v1alpha1.MemberAlarm{Type: a.Type, MemberID: v1alpha1.EtcdID(a.MemberID)})
	}
	return lifecycle.OtherAlarms(all, v1alpha1.EtcdID(f.ID.Value))
}

func bytes(f model.Fact[int64]) *resource.Quantity {
	n, ok := f.Get()
	if !ok || n <= 0 || f.Source != model.SourceLive {
		return nil
	}
	return resource.NewQuantity(n, resource.BinarySI)
}

// needsWrite reports whether the published status is old, or differs from the new status. Values that change constantly are ignored.
func needsWrite(want, has *v1alpha1.EtcdMemberStatus, now time.Time) bool {
	if has.PublishedAt == nil || now.Sub(has.PublishedAt.Time) >= refreshEvery || has.PublishedAt.Sub(now) >= refreshEvery {
		return true
	}
	ready := meta.FindStatusCondition(has.Conditions, v1alpha1.ConditionReady)
	same := equality.Semantic.DeepEqual
	if lifecycle.ChangedField(want, has) != "" || !same(want.PublishedBy, has.PublishedBy) {
		return true
	}
	otherReadiness := ready == nil || ready.Status != want.Conditions[0].Status || ready.Reason != want.Conditions[0].Reason
	return otherReadiness || !slices.Equal(want.Alarms, has.Alarms) || !same(inferredStatus(want), inferredStatus(has))
}

// inferredStatus returns the part of a status that internal/member/observe writes, without the values that change constantly.
func inferredStatus(s *v1alpha1.EtcdMemberStatus) v1alpha1.EtcdMemberStatus {
	part := v1alpha1.EtcdMemberStatus{
		Transitions: s.Transitions, LastRestoration: s.LastRestoration, LastDefragmentation: s.LastDefragmentation, Snapshots: s.Snapshots, Volume: s.Volume,
		VolumeMismatches: s.VolumeMismatches,
	}
	if c := meta.FindStatusCondition(s.Conditions, v1alpha1.ConditionDataCorrupt); c != nil {
		part.Conditions = []metav1.Condition{{Status: c.Status, Reason: c.Reason}}
	}
	if o := s.Observation; o != nil {
		// Compare only the source of the error, because the text can contain a different port number each time.
		unread, _, _ := strings.Cut(o.Unread, ":")
		part.Observation = &v1alpha1.Observation{EtcdStartedAt: o.EtcdStartedAt, Restorations: o.Restorations, Unread: unread}
		part.Observation.StateUnconfirmed = o.StateUnconfirmed
	}
	return part
}
