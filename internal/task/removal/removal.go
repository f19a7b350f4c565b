// Package removal decides whether a dead member may be removed from etcd's member list. It does no I/O.
//
// Only the plugin runs a removal, so the API has no task type for removals. The task has no config and names one member, whose UID field
// contains etcd's member ID.
package removal

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// Type is the type of the task in a plan.
	Type task.Type = "removeMember"
	// SaveSnapshot is the step that saves the cluster's data to a file.
	SaveSnapshot step.Name = "SaveSnapshot"
)

// Facts has everything that a decision depends on, apart from the task.
type Facts struct {
	// Cluster is a fresh observation, from which View is derived.
	Cluster *model.Cluster
	View    view.View
	// Silent means that the leader has received nothing from the member for many heartbeats. Unheard, if not nil, says why that could not
	// be checked.
	Silent  bool
	Unheard error
	// ByPeerURL is true if the leader's metrics cannot be read. Silent then means that nothing responds at the member's peer URLs.
	ByPeerURL bool
	// Snapshot is the file for the snapshot. Saved means that the snapshot is complete. NotSaved is the error if saving has failed.
	Snapshot string
	Saved    bool
	NotSaved error
}

// NewTask returns the task that removes the member with that name or ID.
func NewTask(c *model.Cluster, nameOrID string) (*v1alpha1.EtcdMemberTask, error) {
	var found []v1alpha1.TaskMember
	var all []string
	id, notID := strconv.ParseUint(nameOrID, 16, 64)
	hex := strconv.FormatUint(id, 16)
	name := nameOrID
	if m := c.Member(name); m != nil {
		name = cmp.Or(m.ListedAs, name) // A static pod's name differs from the name in the member list.
	}
	for _, e := range memberList(c) {
		all = append(all, fmt.Sprintf("%s (%s)", cmp.Or(e.Name, "unstarted"), e.ID))
		if (notID == nil && e.ID == hex) || (e.Name != "" && e.Name == name) {
			found = append(found, v1alpha1.TaskMember{Name: cmp.Or(e.Name, e.ID), UID: v1alpha1.UID(e.ID)})
		}
	}
	// An earlier run may have removed the member. But a mistyped argument must not count as already removed while the intended member is
	// still listed.
	removedID := notID == nil && len(nameOrID) >= shortestID && !slices.ContainsFunc(memberList(c), func(e model.Listed) bool { return isSimilarID(e.ID, hex) })
	removedName := nameOrID != "" && len(all) > 0 && areAllResponding(c)
	switch {
	case len(found) == 0 && removedID:
		found = append(found, v1alpha1.TaskMember{Name: hex, UID: v1alpha1.UID(hex)})
	case len(found) == 0 && removedName:
		found = append(found, v1alpha1.TaskMember{Name: nameOrID, UID: noID})
	case len(all) == 0:
		return nil, fmt.Errorf("can't look up %q: no member of %s returns the member list", nameOrID, c.Key.Argument())
	case len(found) == 0:
		return nil, fmt.Errorf("%s has no member %q. The cluster has %s", c.Key.Argument(), nameOrID, plural.Enumerate(all))
	case len(found) > 1:
		return nil, fmt.Errorf("%q names several members: use the ID of one of %s", nameOrID, plural.Enumerate(all))
	}
	t := task.New(c.Key, found, v1alpha1.TaskConfig{}, task.Options{})
	t.GenerateName = c.Key.Name + "-" + Type.Command() + "-"
	return t, nil
}

const (
	// shortestID is the minimum number of hex digits in an ID. A shorter argument is more likely to be a name.
	shortestID = 12
	// noID is an ID that no member has, so that a saved plan cannot remove a later member with the same name.
	noID = "0000000000000000"
)

// isSimilarID reports whether two IDs share a run of digits, which is very unlikely for random IDs. An ID with one typo always keeps such a
// run.
func isSimilarID(a, b string) bool {
	const run = shortestID / 2
	for i := 0; i+run <= len(a); i++ {
		if strings.Contains(b, a[i:i+run]) {
			return true
		}
	}
	return false
}

// areAllResponding reports whether every listed member responds.
func areAllResponding(c *model.Cluster) bool {
	for _, e := range memberList(c) {
		if !slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.ID.Value == e.ID && m.ID.Source == model.SourceLive }) {
			return false
		}
	}
	return true
}

// memberList returns the member list from a serving voter, or else from any member.
func memberList(c *model.Cluster) (list []model.Listed) {
	for i := range c.Members {
		if live := c.Members[i].Live.Value; live.List != nil && (list == nil || live.Serves) {
			list = live.List
		}
	}
	return list
}

// Decide returns the next step, or the reason why the task ends. The task waits only to verify the removal. Any failed precondition refuses
// the task, because a person must investigate.
func Decide(t *v1alpha1.EtcdMemberTask, f Facts) decision.Decision {
	name, id, list := t.Spec.Members[0].Name, string(t.Spec.Members[0].UID), f.View.Membership
	sent := slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(step.RemoveMember) })
	listed := slices.ContainsFunc(memberList(f.Cluster), func(e model.Listed) bool { return e.ID == id })
	switch {
	case list.Split != "":
		return refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonSplitCluster, "members belong to different clusters: %s. Stop the members that are not part of the real cluster", list.Split)
	case !list.Known && sent:
		return decision.Decision{Kind: decision.KindWait, Rule: safety.RuleVerifyFromOutside, Reason: v1alpha1.TaskReasonMembershipNotKnown, Message: "the member list is unknown: " + list.Why}
	case !list.Known:
		return refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonMembershipNotKnown, "no quorum confirms the member list: %s. %s", list.Why, bringBack)
	case !listed && !sent:
		return done("%s is not in the member list", name)
	case !listed:
		return done("%s is removed, and %d of %d voters are healthy. The snapshot was saved to %s", name, f.healthyWithout(id), list.Voters, f.Snapshot)
	}
	if d := f.checkPreconditions(name, id); d.Kind != "" {
		return d
	}
	if !f.Saved {
		return act(step.Step{Name: SaveSnapshot, Message: "save a snapshot to " + f.Snapshot})
	}
	return act(step.Step{Name: step.RemoveMember, Member: name, UID: id, Message: "remove ID " + id + " from the member list permanently"})
}

const bringBack = "Bring the other members back first, as 'doctor' describes"

// checkPreconditions checks the preconditions for removing a listed member. It returns a refusal, or the zero value if all preconditions are met.
func (f Facts) checkPreconditions(name, id string) decision.Decision {
	v, healthy := &f.View, f.healthyWithout(id)
	var m view.Member
	if i := slices.IndexFunc(v.Members, func(m view.Member) bool { return m.ID == id }); i >= 0 {
		m = v.Members[i]
	}
	observed := f.Cluster.Member(m.Name)
	rejectsUs := observed != nil && observed.Live.Value.Refused
	err := memberchange.Removal{Runs: m.Answers || rejectsUs, QuorumWithout: memberchange.QuorumWithout(healthy, v.Membership.Voters)}.Check()
	// If two members are down, some versions of etcd can replace neither member until one is removed.
	canBeReplaced := (&state.State{View: v}).FindVoterBlockingAdd(&m) == nil
	switch key := f.Cluster.Key; {
	case m.Wanted && f.Cluster.Unmanaged == "" && canBeReplaced:
		return refuse(safety.RuleRespectOwner, v1alpha1.TaskReasonNotSupported, "%s still requests a pod for %s, and that pod could never join again after the removal. Use '%s' instead",
			key.Argument(), m.Name, advice.Plugin("replace", key.Argument(), m.Name).In(key.Namespace))
	case errors.Is(err, memberchange.ErrRuns):
		return refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonMemberRuns, "%s responds, and this command removes only dead members. "+
			"To remove this member, first stop the member while all other members are healthy", name)
	case err != nil:
		return refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonQuorumAtRisk, "without %s, %d of %d voters respond to a linearizable read, and quorum is %d. %s",
			name, healthy, v.Membership.Voters, v.Membership.Quorum(), bringBack)
	case v.Operation != "":
		return refuse(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonOtherOperation, "%s. Try again afterwards", v.Operation)
	case f.Unheard != nil:
		return refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotObserved, "cannot determine whether the leader receives messages from %s: %v. "+
			"If the problem persists, check on the member's node that the member is stopped. Then save a snapshot, and run '%s'", name, f.Unheard, advice.Etcdctl("member remove", id))
	case !f.Silent && f.ByPeerURL:
		return refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonMemberRuns, "%s is still running, because its peer URL responds. Check the member on its node", name)
	case !f.Silent:
		return refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonMemberRuns, "%s does not respond to this command, but is still running, because the leader receives its "+
			"messages. Check the member on its node", name)
	case f.NotSaved != nil:
		return refuse(safety.RuleRetainData, v1alpha1.TaskReasonStepFailed, "%v. No member was removed", f.NotSaved)
	}
	return decision.Decision{}
}

// healthyWithout counts the other voters that have just answered a linearizable read.
func (f Facts) healthyWithout(id string) (n int) {
	for _, m := range f.View.Members {
		voter := memberchange.Member{Unknown: m.Unknown, Answers: m.Answers, Votes: m.Votes, Serves: m.Serves, ListedAsVoter: m.Listed == view.Voter}
		if m.ID != id && voter.HealthyVoter() {
			n++
		}
	}
	return n
}

// Plan returns the steps of a new task, and the result if all steps succeed.
func Plan(t *v1alpha1.EtcdMemberTask, f Facts) ([]step.Step, decision.Decision) {
	first := Decide(t, f)
	if first.Kind != decision.KindAct {
		return nil, first
	}
	f.Saved = true
	return []step.Step{first.Step, Decide(t, f).Step}, done("%s is removed, and can join again only as a new member, without its data", t.Spec.Members[0].Name)
}

// Notes returns the warnings of a plan.
func (f Facts) Notes() (notes []string) {
	if f.ByPeerURL && f.Silent {
		notes = append(notes, "the leader's metrics cannot be read. The member counts as dead because its peer URL does not respond, while the peer "+
			"URLs of the serving members respond")
	}
	for _, m := range f.Cluster.Members {
		if defect := safety.BadRemoval(m.Version.Value); defect != "" {
			return append(notes, defect)
		}
	}
	return notes
}

func act(s step.Step) decision.Decision {
	return decision.Decision{Kind: decision.KindAct, Step: s, Reason: string(s.Name), Message: s.Message}
}

func done(format string, a ...any) decision.Decision {
	return decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonSucceeded, Message: fmt.Sprintf(format, a...)}
}

func refuse(rule int, reason, format string, a ...any) decision.Decision {
	return decision.Decision{Kind: decision.KindRefuse, Rule: rule, Reason: reason, Message: fmt.Sprintf(format, a...)}
}
