package taskview

import (
	"cmp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// These activities are shared by several steps or waits. A member's line does not change between such steps.
const (
	checking   = "checking the cluster"
	preparing  = "preparing new volumes"
	copying    = "copying the data"
	stopping   = "stopping"
	restarting = "restarting"
	rejoining  = "rejoining on an empty volume"
	switching  = "switching to the new volumes"
	starting   = "starting on the new volumes"
	syncing    = "getting the data from the leader"
	soaking    = "healthy again"
	recreating = "recreating the StatefulSet, which restarts no pod"
	verifying  = "verifying the data"
	cleaningUp = "cleaning up"
	reading    = "reading the members' data"
	testingNew = "testing the new volumes"
	rebuilding = "writing the restored data to new volumes"

	awaitingTurn, finished, failed = "waits for its turn", "done", "failed"
)

// activities says what each step means to an operator. A step with an empty activity only prepares or completes another step.
// A step that is not listed is rare or has details that matter, and is described by its own message.
var activities = map[step.Name]string{
	step.ProveStorage: testingNew, step.OrphanSet: recreating, step.CreateSet: recreating,
	step.CompareHashes: "comparing the members' data", step.CheckHashes: "comparing the members' data",
	step.MeasureVolume: "checking the volume", step.CheckFiles: "checking the volume",
	step.ProbeWrites: "testing a write through each member", step.ProveVersion: "verifying the cluster's version",

	step.StartCopy: copying, step.HoldMember: stopping, step.CompleteCopy: switching, step.SwitchVolumes: switching,
	step.StartOnCopy: starting, step.RevertVolumes: "returning to the old volumes",
	step.EvictPod: restarting, step.DeletePod: restarting, step.DeleteOnlyPod: restarting, step.DeleteClaim: rejoining,
	step.PrepareCopies: "preparing the copies of the other members", step.DiscardEarlyCopies: "", step.ProvisionVolumes: preparing,
	step.LocateData: preparing, step.PrepareVolumes: preparing, step.AddLearner: "joining as a learner",
	step.PromoteLearner: syncing, step.GrowClaim: "enlarging the volume",

	step.SuspendDruid: "", step.UnprotectDruid: "", step.ReleaseDruid: "", step.CreateBudget: "", step.DeleteBudget: "",
	step.RemoveProof: "", step.KeepManifest: "", step.HoldStrategy: "", step.RestoreStrategy: "", step.RecordIntent: "",
	step.RetainVolume: "", step.RetainCopy: "", step.ResetReclaimPolicy: "", step.DiscardCopy: "", step.CreatePod: "",
	step.EndMeasurement: "", step.DenyEvictions: "", step.GiveUp: "", step.BeginMember: "", step.RecordLayout: "",

	restore.SurveyData: reading, restore.SurveyArchives: "reading the archives", restore.ReadBackup: "reading the backup",
	restore.CheckRebuild: testingNew, restore.TryTransfer: testingNew, restore.StopMembers: "stopping all members",
	restore.RebuildSource: "preparing the data to restore", restore.RebuildTargets: rebuilding,
	restore.CheckEmptyVolumes: "checking the old volumes", restore.PlaceVolumes: switching,
	restore.StartMembers: "starting the members", restore.CompareWithSurvey: verifying, restore.CleanUp: cleaningUp,

	restore.RecordSurvey: "", restore.RecordArchives: "", restore.RecordBackup: "", restore.RecordRehearsal: "", restore.RecordMembers: "",
	restore.RecordTrial: "", restore.RecordVolumes: "", restore.RemoveWorkers: "", restore.ReadAsOwner: "",
	restore.RemoveMakers: "", restore.ReleaseOldVolumes: "", restore.RequestReport: "", restore.PrepareSurvey: "",
	restore.AskAboutEnds: "",
	"EndTrial":           "", // Tasks of earlier releases have this step.
}

// Activity is something that a task does for a while.
type Activity struct {
	// Member is empty if the activity concerns the whole cluster.
	Member, Text string
	// Step is the step with which the activity has begun.
	Step v1alpha1.TaskStep
}

// String returns the activity as a line of a log.
func (a Activity) String() string {
	if a.Member == "" {
		return a.Text
	}
	return a.Member + ": " + a.Text
}

// Activities translates the steps of a task, in order. Consecutive steps with the same meaning are one activity.
func Activities(t *v1alpha1.EtcdMemberTask) (all []Activity) {
	ofMember := map[string]string{}
	for _, s := range t.Status.Steps {
		a := Activity{Member: s.Member, Text: describeStep(t, s, ofMember[s.Member]), Step: s}
		if t.Spec.Config.Restore != nil {
			a.Member = "" // A restore works on all members at once.
		}
		isRepeated := len(all) > 0 && all[len(all)-1].String() == a.String()
		if a.Text != "" && !isRepeated {
			all, ofMember[s.Member] = append(all, a), a.Text
		}
	}
	return all
}

// Remarks returns the parts of the steps' messages that the activities must not hide.
func Remarks(t *v1alpha1.EtcdMemberTask) (all []string) {
	for _, s := range t.Status.Steps {
		if s.Remark != "" && !slices.Contains(all, s.Remark) {
			all = append(all, s.Remark)
		}
	}
	return all
}

// describeStep returns the activity of a step. before is the previous activity of the step's member.
func describeStep(t *v1alpha1.EtcdMemberTask, s v1alpha1.TaskStep, before string) string {
	name := step.Name(s.Name)
	text, isListed := activities[name]
	switch {
	case step.IsFinalComparison(s):
		return verifying + ", while the members serve clients"
	case text == restarting && (before == stopping || before == rejoining):
		return "" // The pod stops as a part of that activity.
	case name == step.PrepareVolumes && s.Object != "":
		return "" // The volumes exist, and only get the learner's ID.
	case name == step.TransferLeader && s.Object != "":
		return "handing the leadership to " + s.Object
	case name == step.RemoveMember && before == rejoining:
		return "" // Removing an unstarted entry is a part of that activity.
	case name == step.RemoveMember && t.Status.RecordOf(s.Member).Join != nil:
		return "leaving the member list, to join again"
	case name == restore.StartMembers && s.Remark != "":
		return "" // The remark says that the members stay stopped.
	case isListed:
		return text
	}
	return cmp.Or(s.Message, s.Name)
}

// describeMember says what happens to a member that is in progress.
func describeMember(t *v1alpha1.EtcdMemberTask, m *v1alpha1.TaskMemberStatus, now time.Time, withBar bool) string {
	if m.VotingSince != nil {
		soak := ptr.Deref(task.Soak(t.Spec.Config), ptr.Deref(m.Soak, metav1.Duration{}).Duration)
		if left := m.VotingSince.Add(soak).Sub(now); left > 0 && t.Status.Reason == v1alpha1.TaskReasonSoaking {
			return soaking + "; must stay healthy for " + duration.HumanDuration(left+time.Second-1) + " more"
		}
		return soaking
	}
	text := "getting ready"
	if m.Copy != nil && m.Join == nil {
		text = copying // A copy that has begun before the member's turn has no step of its own.
	}
	for _, a := range Activities(t) {
		// A member can have a second turn, for example when an upgrade is rolled back.
		if a.Member == m.Name && (m.StartedAt == nil || !a.Step.RecordedAt.Time.Before(m.StartedAt.Time)) {
			text = a.Text
		}
	}
	switch {
	case text == copying:
		return describeCopy(m.Copy, withBar)
	case text == starting && m.Join != nil:
		return syncing
	}
	return text
}

func describeCopy(c *v1alpha1.TaskCopy, withBar bool) string {
	if c == nil || c.Copied == nil || c.Total == nil || c.Total.Sign() <= 0 {
		return preparing
	}
	done, total := max(c.Copied.Value(), 0), c.Total.Value()
	if done >= total {
		return "copied " + printer.Bytes(total) + "; catching up with new writes"
	}
	text := "copying "
	if withBar {
		const width = 16
		filled := int(float64(done) / float64(total) * width)
		text += "[" + strings.Repeat("#", filled) + strings.Repeat("-", width-filled) + "] "
	}
	text += printer.Bytes(done) + " of " + printer.Bytes(total)
	if left := time.Duration(c.SecondsLeft) * time.Second; left > 0 {
		text += ", about " + estimate.Format(left) + " left"
	}
	return text
}

// describeCluster says what an unfinished task does apart from its work on a member. It returns an empty string if there is no such work.
func describeCluster(t *v1alpha1.EtcdMemberTask) string {
	var last Activity
	if all := Activities(t); len(all) > 0 {
		last = all[len(all)-1]
	}
	isLastForCluster, progress := last.Text != "" && last.Member == "", task.ProgressOf(t)
	switch {
	case !task.PickedUp(t), t.Spec.Config.Restore != nil && !task.Attended(t):
		return "waiting for the controller"
	case waitsForUser(t):
		return ""
	case t.Status.Reason == v1alpha1.TaskReasonAwaitingFile:
		return "receiving the snapshot file"
	case t.Spec.Config.Restore == nil && progress.Current != "":
		if isLastForCluster && last.Step.DoneAt == nil {
			return last.Text
		}
		return ""
	case t.Status.GaveUpAt != nil, t.Spec.Desired == v1alpha1.DesiredAborted && !hasStep(t, restore.StopMembers):
		return cleaningUp
	case t.Status.Reason == v1alpha1.TaskReasonStarting && hasStep(t, step.ProbeWrites): // Only a ready pod or etcd-druid is missing.
		return t.Status.Message
	case isLastForCluster:
		return last.Text
	case last.Text != "" && !hasMemberRows(t):
		return last.String()
	}
	return checking
}

// Current says in one line what an unfinished task does.
func Current(t *v1alpha1.EtcdMemberTask, now time.Time) string {
	if text := describeCluster(t); text != "" {
		return text
	}
	if name := task.ProgressOf(t).Current; name != "" && !waitsForUser(t) {
		return name + ": " + describeMember(t, t.Status.RecordOf(name), now, false)
	}
	return "waiting for you"
}

func hasStep(t *v1alpha1.EtcdMemberTask, name step.Name) bool {
	return slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(name) })
}
