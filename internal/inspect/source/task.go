package source

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const kindEtcdMemberTask = "EtcdMemberTask"

// memberTaskObject is an EtcdMemberTask.
type memberTaskObject struct {
	Metadata struct {
		objectMeta
		ManagedFields lax[[]lax[struct {
			Subresource lax[string]  `json:"subresource"`
			Time        lax[instant] `json:"time"`
		}]] `json:"managedFields"`
	} `json:"metadata"`
	Spec lax[struct {
		ClusterRef lax[typedReference] `json:"clusterRef"`
		Members    lax[[]lax[struct {
			Name lax[string] `json:"name"`
		}]] `json:"members"`
		Config  lax[map[string]json.RawMessage] `json:"config"`
		Desired lax[string]                     `json:"desired"`
		Finish  lax[bool]                       `json:"finish"`
	}] `json:"spec"`
	Status lax[struct {
		Phase   lax[string] `json:"phase"`
		Step    lax[string] `json:"step"`
		Reason  lax[string] `json:"reason"`
		Message lax[string] `json:"message"`

		NeedsPerson lax[bool] `json:"needsPerson"`

		Members lax[[]lax[struct {
			Phase lax[string] `json:"phase"`
			Name  lax[string] `json:"name"`
			Copy  lax[struct {
				Failure lax[string] `json:"failure"`
			}] `json:"copy"`
			Comparison lax[*v1alpha1.TaskComparison] `json:"comparison"`
			movedMember
		}]] `json:"members"`
		Conditions         lax[[]lax[condition]] `json:"conditions"`
		ObservedGeneration lax[number]           `json:"observedGeneration"`
		FinishedAt         lax[instant]          `json:"finishedAt"`
		Evidence           lax[struct {
			LastSampleAt   lax[instant]                 `json:"lastSampleAt"`
			Hash           lax[string]                  `json:"hash"`
			ComparedBefore lax[*v1alpha1.TaskDataCheck] `json:"comparedBefore"`
			ComparedAtEnd  lax[*v1alpha1.TaskDataCheck] `json:"comparedAtEnd"`
		}] `json:"evidence"`
	}] `json:"status"`
}

// clusterKey returns the key of the task's cluster.
func (o *memberTaskObject) clusterKey() model.Key {
	ref := o.Spec.Value.ClusterRef.Value
	return model.Key{Namespace: o.Metadata.Namespace.Value, Kind: model.Kind(ref.Kind.Value), Name: ref.Name.Value}
}

// isUnfinished reports whether the task has not ended. An unknown phase counts as unfinished.
func (o *memberTaskObject) isUnfinished() bool {
	return !v1alpha1.TaskPhase(o.Status.Value.Phase.Value).Finished()
}

// onlyVerifies reports whether the task only verifies a backup. Such a task says nothing about the cluster, and is in no other task's way.
func (o *memberTaskObject) onlyVerifies() bool {
	var r v1alpha1.Restore
	return json.Unmarshal(o.Spec.Value.Config.Value["restore"], &r) == nil && r.VerifyOnly != nil && *r.VerifyOnly
}

func (o *memberTaskObject) task() model.MemberTask {
	st := o.Status.Value
	t := model.MemberTask{
		Name: o.Metadata.Name.Value, UID: o.Metadata.UID.Value, Created: time.Time(o.Metadata.CreationTimestamp.Value),
		Phase: st.Phase.Value, Step: st.Step.Value, Reason: st.Reason.Value, Message: st.Message.Value,
		Desired: cmp.Or(o.Spec.Value.Desired.Value, string(v1alpha1.DesiredRun)), Members: len(o.Spec.Value.Members.Value),
		Confirmed: o.Spec.Value.Finish.Value, NeedsPerson: st.NeedsPerson.Value, Cause: o.automaticCause(),
	}
	if t.Members == 1 {
		t.OnlyMember = o.Spec.Value.Members.Value[0].Value.Name.Value
	}
	t.Watched = time.Time(st.Evidence.Value.LastSampleAt.Value)
	if o.Metadata.Generation.Value > st.ObservedGeneration.Value {
		// The time of the last change is not recorded directly, but these timestamps are an upper bound.
		t.Unseen = time.Time(o.Metadata.DeletionTimestamp.Value)
		for _, f := range o.Metadata.ManagedFields.Value {
			if at := time.Time(f.Value.Time.Value); f.Value.Subresource.Value == "" && at.After(t.Unseen) {
				t.Unseen = at
			}
		}
	}
	for typ := range o.Spec.Value.Config.Value {
		t.Type = max(t.Type, typ) // The config has exactly one field.
	}
	for _, m := range st.Members.Value {
		switch v1alpha1.TaskMemberPhase(m.Value.Phase.Value) {
		case v1alpha1.TaskMemberDone, v1alpha1.TaskMemberSkipped:
			t.Done++
		case v1alpha1.TaskMemberInProgress:
			t.CurrentMember = m.Value.Name.Value
		default:
		}
		if m.Value.Copy.Value.Failure.Value != "" {
			t.FailedMember = m.Value.Name.Value
		}
	}
	for _, c := range st.Conditions.Value {
		if c.Value.Type == v1alpha1.ConditionStalled && c.Value.Status == "True" {
			t.Stalled = cmp.Or(c.Value.Message.Value, c.Value.Reason.Value, "no reason given")
		}
	}
	return t
}

// failedTasks adds the names of the tasks that have failed, unless a later task of the same type has succeeded.
func (b *builder) failedTasks() {
	var ended []*memberTaskObject
	for i := range b.memberTasks {
		if o := &b.memberTasks[i]; !o.isUnfinished() && !o.onlyVerifies() {
			ended = append(ended, o)
		}
	}
	slices.SortStableFunc(ended, func(x, y *memberTaskObject) int {
		return time.Time(x.Metadata.CreationTimestamp.Value).Compare(time.Time(y.Metadata.CreationTimestamp.Value))
	})
	for _, o := range ended {
		c, t := b.clusters[b.resolve(o.clusterKey())], o.task()
		// An abort after the last member skips the same checks as a failure does.
		isAbortedLate := t.Phase == string(v1alpha1.TaskAborted) && t.Done == t.Members
		switch {
		case c == nil:
		case t.Phase == string(v1alpha1.TaskSucceeded):
			delete(c.FailedTasks, t.Type)
		case t.Phase == string(v1alpha1.TaskFailed), isAbortedLate:
			if c.FailedTasks == nil {
				c.FailedTasks = map[string]string{}
			}
			c.FailedTasks[t.Type] = t.Name
		}
	}
}

// unfinishedTasks adds the unfinished tasks and the last finished replace task to each cluster.
func (b *builder) unfinishedTasks() {
	for i := range b.memberTasks {
		o := &b.memberTasks[i]
		switch c, t := b.clusters[b.resolve(o.clusterKey())], o.task(); {
		case c == nil, o.onlyVerifies():
		case o.isUnfinished():
			t.Abandoned = safety.Attendance{
				At: o.Metadata.Annotations.Value[v1alpha1.AnnotationAttendedAt], Confirmed: o.Spec.Value.Finish.Value, Generation: int64(o.Metadata.Generation.Value),
			}.IsAbandoned(b.readAt)
			c.MemberTasks = append(c.MemberTasks, t)
		case t.Type == "replace" && (c.LastReplace == nil || t.Created.After(c.LastReplace.Created)):
			c.LastReplace = &t
		}
	}
	for _, c := range b.clusters {
		slices.SortStableFunc(c.MemberTasks, func(x, y model.MemberTask) int {
			return cmp.Or(x.Created.Compare(y.Created), cmp.Compare(x.Name, y.Name))
		})
	}
}
