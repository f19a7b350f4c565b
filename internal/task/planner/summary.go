package planner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// summary describes the effect of a plan's steps in a few lines.
type summary struct {
	plan    *document.TaskPlan
	view    *view.View
	cluster *model.Cluster
	// covered lists the plan's notes that the summary makes redundant.
	covered []string
	// whyCopy is the result of explainCopy.
	whyCopy string
}

// summarize returns the summary of a plan. It returns nil if the plan changes nothing, waits or is refused.
func summarize(p *document.TaskPlan, v *view.View, c *model.Cluster, w *model.Workload, whyCopy string, covered ...string) *document.Summary {
	if p.End.Kind != string(decision.KindDone) || p.Nothing() {
		return nil
	}
	s := &summary{plan: p, view: v, cluster: c, covered: covered, whyCopy: whyCopy}
	lines := []document.SummaryLine{
		{Label: "Move", Text: s.move()}, {Label: "Change", Text: s.change()}, {Label: "Method", Text: s.method()}, {Label: "Workload", Text: s.workload()},
		{Label: "Order", Text: s.order()},
		{Label: "Skipped", Text: strings.Join(s.members(step.SkipMember), ", ")},
		{Label: downtimeLabel, Text: s.downtime()}, {Label: "Duration", Text: s.duration()}, {Label: "Compared", Text: s.compared()},
		{Label: "Kept", Text: s.kept()},
	}
	lines = slices.DeleteFunc(lines, func(l document.SummaryLine) bool { return l.Text == "" })
	afterwards, _ := plan.Afterwards(*v, p.Task.Spec.Config, w)
	return &document.Summary{Lines: lines, Covered: s.covered, Downtime: s.outage(), Afterwards: afterwards}
}

const downtimeLabel = "Downtime"

// markAsAfterWait says that the count of voters in a summary is not the present one. s may be nil.
func markAsAfterWait(s *document.Summary) {
	for i, l := range ptr.Deref(s, document.Summary{}).Lines {
		if l.Label == downtimeLabel {
			s.Lines[i].Text += ". That assumes that the wait below has ended"
		}
	}
}

// coverMethodNote marks the note on how volumes are changed as covered.
func (s *summary) coverMethodNote() { s.covered = append(s.covered, s.view.MethodNote) }

// members returns the members that have one of the given steps, in the plan's order. Without arguments, any step that changes something
// counts.
func (s *summary) members(steps ...step.Name) (names []string) {
	for _, planned := range s.plan.Steps {
		name := step.Name(planned.Name)
		wanted := slices.Contains(steps, name) || (len(steps) == 0 && !name.Records())
		if wanted && planned.Member != "" && !slices.Contains(names, planned.Member) {
			names = append(names, planned.Member)
		}
	}
	return names
}

func (s *summary) has(steps ...step.Name) bool {
	return slices.ContainsFunc(s.plan.Steps, func(planned document.PlannedStep) bool { return slices.Contains(steps, step.Name(planned.Name)) })
}

// currentValues lists the distinct current values among the members that the plan changes.
func (s *summary) currentValues(value func(*model.Member) string) string {
	var values []string
	for _, name := range s.members() {
		if m := s.cluster.Member(name); m != nil {
			values = append(values, cmp.Or(value(m), "none"))
		}
	}
	slices.Sort(values)
	return cmp.Or(strings.Join(slices.Compact(values), " or "), "unknown")
}

func fromTo(what, from, to string) string {
	if to == "" || to == from {
		return what + " stays " + from
	}
	return what + " " + from + " -> " + to
}

// move says from where to where the member moves. It returns an empty string if the task names no place, or changes no member.
func (s *summary) move() string {
	if !s.view.Storage.IsMove() || len(s.members()) == 0 {
		return ""
	}
	from := ptr.Deref(s.cluster.Member(s.members()[0]), model.Member{}).PodState.Value.Node
	return strings.TrimSpace(advice.Prefixed("from node ", from) + " to " + s.view.Storage.To.String())
}

func (s *summary) change() string {
	if failed := s.view.FailedBefore; failed != "" && s.isOnlyComparison() {
		return "none. The members' data is compared, because task/" + failed + " has not verified its result"
	}
	switch config := s.plan.Task.Spec.Config; {
	case config.RollVolumes != nil:
		return s.volumeChange(config.RollVolumes)
	case config.Upgrade != nil:
		return fromTo("etcd", s.currentValues(func(m *model.Member) string { return m.Version.Or("unknown") }), cmp.Or(s.view.Task.Image.Version, "unknown")) +
			", with image " + config.Upgrade.Image
	case config.RollPods != nil:
		return "the pods get the StatefulSet's newest template"
	case config.Replace != nil:
		return plural.Enumerate(s.members()) + " gets a new volume and a new ID, and its data from the leader"
	case config.Defragment != nil:
		return s.spaceChange()
	}
	var steps []string // The other types of task have only one or two steps.
	for _, planned := range s.plan.Steps {
		if !step.Name(planned.Name).Records() {
			steps = append(steps, planned.Message)
		}
	}
	return strings.Join(steps, "; ")
}

// isOnlyComparison reports whether the plan does nothing but compare the members' data.
func (s *summary) isOnlyComparison() bool {
	return !slices.ContainsFunc(s.plan.Steps, func(p document.PlannedStep) bool {
		return !step.Name(p.Name).Records() && step.Name(p.Name) != step.CompareHashes
	})
}

func (s *summary) volumeChange(r *v1alpha1.RollVolumes) string {
	if len(s.members()) == 0 {
		return "the volumes are already as requested, so only the workload's settings are updated"
	}
	wanted := ""
	if r.Size != nil {
		wanted = safety.Bytes(r.Size.Value())
	} else if s.view.Storage.Size > 0 {
		wanted = safety.Bytes(s.view.Storage.Size)
	}
	text := fromTo("class", s.currentValues(func(m *model.Member) string { return m.Claim.Value.StorageClass }), cmp.Or(r.StorageClassName, s.cluster.ClaimIntent.StorageClass)) +
		", " + fromTo("size", s.currentValues(func(m *model.Member) string { return safety.Bytes(m.Claim.Value.Requested) }), wanted)
	if r.VolumeAttributesClassName != "" {
		text += ", " + fromTo("attributes class", s.currentValues(func(m *model.Member) string { return m.Claim.Value.AttributesClass }), r.VolumeAttributesClassName)
	}
	return text
}

func (s *summary) spaceChange() string {
	var parts []string
	if s.has(step.CompactRevision) {
		parts = append(parts, "old revisions are deleted")
	}
	var total, used int64
	for _, name := range s.members(step.DefragmentMember) {
		if m := s.cluster.Member(name); m != nil {
			total, used = total+m.DBSize.Or(0), used+m.DBSizeInUse.Or(0)
		}
	}
	if total > 0 {
		parts = append(parts, fmt.Sprintf("the databases shrink from %.1f MiB in total to about %.1f MiB or less", float64(total)/(1<<20), float64(used)/(1<<20)))
	}
	if s.has(step.DisarmAlarms) {
		parts = append(parts, "the alarm NOSPACE is disarmed")
	}
	return strings.Join(parts, "; ")
}

func (s *summary) method() string {
	v := s.view
	switch {
	case v.Task.Type != view.RollVolumes || len(s.members()) == 0:
		return ""
	case v.Storage.Expand:
		s.coverMethodNote()
		return "enlarge in place, since the StorageClass allows volume expansion. No data is moved"
	case !v.Storage.Copy:
		s.coverMethodNote()
		const effect = "Each member gets an empty volume, a new ID, and its data from the leader"
		if v.Storage.IsMove() {
			return "rejoin, since a copy cannot leave its node. The member gets an empty volume, a new ID, and its data from the leader"
		}
		if s.plan.Task.Spec.Config.RequestsRejoin() {
			return "rejoin, since that method was requested. " + effect
		}
		return "rejoin, since " + v.Storage.WhyNotCopy + ". " + effect
	case v.Storage.MayRejoin:
		return "copy, since that is the default. Each member keeps its ID and its data. If the controller finds that it cannot copy, the members rejoin instead"
	}
	return "copy, since " + s.whyCopy + ". Each member keeps its ID and its data"
}

// explainCopy says why a task has to copy the volumes. It returns an empty string if the task does not copy, or may also rejoin. The task must still
// have the method that was requested.
func explainCopy(v *view.View, c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time) string {
	switch r := t.Spec.Config.RollVolumes; {
	case r == nil || !v.Storage.Copy || v.Storage.MayRejoin:
		return ""
	case v.Hibernated:
		return "the cluster is hibernated"
	case v.Wanted < 3:
		return "there are too few members to rejoin"
	case v.Workload.Keeper == "":
		return "pods without an agent copy by default"
	case r.Method == v1alpha1.RollByCopy:
		return "that method was requested"
	case v.Task.MaxDowntime > 0:
		return "rejoining cannot enforce --max-downtime"
	case v.Unread == "" && len(v.Workload.Budgets) == 0:
		return "the cluster has no PodDisruptionBudget of its own"
	}
	rejoining := t.DeepCopy()
	rejoining.Spec.Config.RollVolumes.Method = v1alpha1.RollByRejoin
	if _, end := plan.Simulate(builder.NewView(c, w, rejoining, now)); end.Kind == decision.KindRefuse {
		return "rejoining would be refused (" + end.Message + ")"
	}
	return "the volumes cannot be enlarged in place"
}

// workload announces the deletion of the StatefulSet, which would otherwise alarm a user who watches the namespace.
func (s *summary) workload() string {
	if !s.has(step.CreateSet) {
		return ""
	}
	return "the StatefulSet is deleted and recreated, which restarts no pod"
}

func (s *summary) order() string {
	names := s.members(step.BeginMember)
	if len(names) < 2 {
		return ""
	}
	if i := slices.Index(names, s.view.Membership.Leader); i >= 0 {
		names[i] += " (the leader)"
	}
	text := strings.Join(names, ", ")
	if s.view.Membership.Leader == "" && len(s.disrupted()) > 0 && !s.view.Hibernated {
		text += ". The order may change, because the leader is unknown"
	}
	if s.has(step.AwaitFinish) {
		text += ". Before the last member, the task waits for 'rollout finish'"
	}
	return text
}

func (s *summary) disrupted() (names []string) {
	for _, step := range s.plan.Steps {
		if step.Disrupts && !slices.Contains(names, step.Member) {
			names = append(names, step.Member)
		}
	}
	return names
}

// isAnyVoterDisrupted reports whether the plan may disrupt a member that counts for quorum. Learners and removed members do not count.
func (s *summary) isAnyVoterDisrupted() bool {
	disrupted := s.disrupted()
	return !s.view.Membership.Known || slices.ContainsFunc(s.view.Members, func(m view.Member) bool {
		return (m.Listed == view.Voter || m.Listed == view.Unstarted) && slices.Contains(disrupted, m.Name)
	})
}

func (s *summary) downtime() string {
	voters := s.view.Membership.Voters
	switch {
	case s.view.Hibernated:
		return ""
	case len(s.disrupted()) == 0:
		return "none"
	case !s.isAnyVoterDisrupted():
		return "none: no voting member is stopped"
	case voters < 3 && s.has(step.DefragmentMember):
		return "the cluster does not respond while a database is rewritten, for about " + estimate.Format(s.outage())
	case voters < 3:
		return "the cluster is down while a pod restarts, for about " + estimate.Format(s.outage())
	}
	serving, quorum := s.countFewestServing(), s.view.Membership.Quorum()
	if serving < quorum {
		return fmt.Sprintf("only %d of %d members serve while one member is out, and quorum is %d", serving, voters, quorum)
	}
	text := fmt.Sprintf("none: one member is out at a time, and %d of %d keep the quorum", serving, voters)
	if serving == quorum && serving < voters-1 {
		text += ". Other members are down already, so one more failure stops the cluster"
	}
	return text + s.blockedClients()
}

// countFewestServing returns the lowest number of healthy voters while a member is out. A member is expected to be healthy after its turn.
func (s *summary) countFewestServing() int {
	healthy := map[string]bool{}
	for i := range s.view.Members {
		if m := &s.view.Members[i]; member.IsHealthyVoter(m) {
			healthy[m.Name] = true
		}
	}
	fewest := len(healthy)
	for _, name := range s.disrupted() {
		healthy[name] = true
		fewest = min(fewest, len(healthy)-1)
	}
	return fewest
}

// blockedClients announces a noticeable defragmentation. The member keeps its connections open meanwhile, so its clients do not move to another member.
func (s *summary) blockedClients() string {
	var longest time.Duration
	for _, planned := range s.plan.Steps {
		if step.Name(planned.Name) == step.DefragmentMember {
			longest = max(longest, planned.Takes)
		}
	}
	if longest < time.Second {
		return ""
	}
	return ". The clients of that member wait for about " + estimate.Format(longest) + ", and leases that they renew can expire"
}

// outage estimates the cluster's total downtime. It returns 0 if the other members keep quorum while one member is down.
func (s *summary) outage() (total time.Duration) {
	if s.view.Hibernated || s.view.Membership.Voters >= 3 || !s.isAnyVoterDisrupted() {
		return 0
	}
	disrupted := s.disrupted()
	for _, planned := range s.plan.Steps {
		down := slices.Contains([]step.Name{step.DefragmentMember, step.CompleteCopy, step.BeginSoak}, step.Name(planned.Name))
		if down && slices.Contains(disrupted, planned.Member) {
			total += planned.Takes
		}
	}
	return total
}

func (s *summary) duration() string {
	var total, cold time.Duration
	for _, step := range s.plan.Steps {
		total, cold = total+step.Takes, cold+step.TakesCold
	}
	text := "about " + estimate.Format(total)
	if soak := s.view.Task.Soak; soak != nil && s.has(step.BeginSoak) {
		text += fmt.Sprintf(", with %s of --soak for each member", *soak)
	}
	if isMuchLonger := cold-total > max(total/4, time.Minute); isMuchLonger {
		text += ", or about " + estimate.Format(cold) + " if the databases are not in the page cache"
	}
	if s.has(step.StartCopy, step.DeleteClaim, step.PrepareVolumes, step.GrowClaim) {
		text += "; longer if volumes are slow to provision or attach"
	}
	return text
}

// compared says when the members' data is compared. It returns an empty string for the routine comparisons of a small database.
func (s *summary) compared() string {
	if !s.has(step.BeginMember) || s.view.Storage.Expand || s.view.Wanted < 2 {
		return ""
	}
	policy := procedure.NewState(s.view).Comparison
	if policy.Description == "" || (policy.ComparesFirst && !s.has(step.CompareHashes)) {
		return ""
	}
	text := policy.Description
	if s.view.Task.Type != view.RollPods && s.view.Task.Type != view.Defragment {
		text += ". Once at the end"
	}
	return text
}

func (s *summary) kept() string {
	if !s.has(step.RetainVolume, step.RetainCopy, step.KeepVolume) {
		return ""
	}
	return "the old volumes, until you delete them with 'archive prune'"
}
