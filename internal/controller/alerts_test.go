package controller

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

type memberStatus = v1alpha1.EtcdMemberStatus

// period is a time during which a cluster does not change. By default, the cluster has three healthy members.
type period struct {
	minutes  int
	replicas *int32
	// change is applied to each member from the ordinal from.
	from                 int
	change               func(ordinal int, s *memberStatus)
	task                 v1alpha1.TaskPhase
	isStalled, isStandby bool
	// annotations are those of the StatefulSet.
	annotations map[string]string
}

// scrape returns what the controller exports during the period.
func (p period) scrape(t *testing.T) string {
	if p.isStandby {
		return scraped(t)
	}
	r, members := watched(t)
	replicas := *cmp.Or(p.replicas, new(int32(3)))
	members = members[:replicas]
	for i := range members {
		members[i].Status.Volume = &v1alpha1.Volume{Claim: "data-" + members[i].Name}
		if p.change != nil && i >= p.from {
			p.change(i, &members[i].Status)
		}
	}
	set := keptStatefulSet(replicas)
	set.Annotations = p.annotations
	r.cache = withMembers{oneSet{set: set}, members}
	if p.task != "" {
		task := v1alpha1.EtcdMemberTask{Namespace: "n", Name: "roll"}
		task.Spec.ClusterRef, task.Spec.Config.RollPods, task.Status.Phase = members[0].Spec.ClusterRef, &v1alpha1.RollPods{}, p.task
		if p.isStalled {
			task.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue}}
		}
		r.Metrics.cache = tasksCache{tasks: []v1alpha1.EtcdMemberTask{task}}
	}
	return reconcileConditions(t, r)
}

// alertStory is a sequence of periods, with the names of all alerts that fire, without their prefix.
type alertStory struct {
	fires   string
	periods []period
	// foreign has the constant series of other exporters. Timestamps count from the beginning of the story.
	foreign map[string]int
	isDruid bool
}

// asTest returns the story in the format of hack/tools/alerts.
func (s alertStory) asTest(t *testing.T, name string) map[string]any {
	end, now, values := 0, 0, map[string][]string{}
	for _, p := range s.periods {
		end += p.minutes
	}
	for _, p := range s.periods {
		for _, line := range lines(p.scrape(t), "etcdmember_") {
			series, value, _ := strings.Cut(line, " ")
			if s.isDruid {
				series = strings.Replace(series, "StatefulSet", "Etcd", 1)
			}
			if values[series] == nil {
				values[series] = slices.Repeat([]string{"stale"}, end)
			}
			copy(values[series][now:], slices.Repeat([]string{value}, p.minutes))
		}
		now += p.minutes
	}
	for series, value := range s.foreign {
		values[series] = []string{fmt.Sprint(value, "x", end)}
	}
	var input []map[string]string
	for series, all := range values {
		input = append(input, map[string]string{"series": series, "values": strings.Join(all, " ")})
	}
	overall := map[string]any{"end": fmt.Sprint(end-1, "m"), "exp_alertnames": s.alertNames()}
	return map[string]any{"name": name, "interval": "1m", "input_series": input, "overall": overall}
}

func (s alertStory) alertNames() (names []string) {
	for name := range strings.FieldsSeq(s.fires) {
		names = append(names, "Etcd"+name)
	}
	return names
}

func alertStories() map[string]alertStory {
	unready := func(state v1alpha1.MemberState, sub v1alpha1.MemberSubState, reason string) func(int, *memberStatus) {
		return func(_ int, s *memberStatus) {
			s.State, s.SubState, s.Conditions[0].Status, s.Conditions[0].Reason = state, sub, metav1.ConditionFalse, reason
		}
	}
	down := unready(v1alpha1.StateStarted, v1alpha1.SubStateFollower, v1alpha1.ReadyReasonNotAnswering)
	leaderless := unready(v1alpha1.StateStarted, v1alpha1.SubStateFollower, v1alpha1.ReadyReasonNoLeader)
	validating := unready(v1alpha1.StateInitializing, "", v1alpha1.ReadyReasonNotStarted)
	learning := unready(v1alpha1.StateStarting, v1alpha1.SubStateLearner, v1alpha1.ReadyReasonLearner)
	unpublished := func(_ int, s *memberStatus) { *s = memberStatus{} }
	joining := func(i int, s *memberStatus) {
		unready(v1alpha1.StateStarting, v1alpha1.SubStatePendingLearner, v1alpha1.ReadyReasonNotStarted)(i, s)
		s.ID, s.ClusterID = "", ""
	}
	certified := func(days int) func(int, *memberStatus) {
		return func(_ int, s *memberStatus) {
			end := s.PublishedAt.AddDate(0, 0, days)
			s.Certificates = []v1alpha1.MemberCertificate{
				{Type: v1alpha1.CertificatePeer, NotBefore: &metav1.Time{Time: end.AddDate(-1, 0, 0)}, NotAfter: metav1.NewTime(end)},
			}
		}
	}
	filled := func(percent int64) func(int, *memberStatus) {
		return func(_ int, s *memberStatus) {
			s.DBSize = resource.NewQuantity(s.DBSizeQuota.Value()*percent/100, resource.BinarySI)
		}
	}
	lasting := func(minutes int, fires string, change func(int, *memberStatus)) alertStory {
		return alertStory{fires: fires, periods: []period{{minutes: minutes, change: change}}}
	}
	beside := func(fires string, foreign map[string]int) alertStory {
		return alertStory{fires: fires, periods: []period{{minutes: 100}}, foreign: foreign}
	}
	volume := func(claim string, free int) map[string]int {
		of := `{namespace="n",persistentvolumeclaim="` + claim + `"}`
		return map[string]int{"kubelet_volume_stats_available_bytes" + of: free, "kubelet_volume_stats_capacity_bytes" + of: 100}
	}
	backups := func(fires string, newest int) alertStory {
		const series = `etcdbr_snapshot_latest_timestamp{namespace="n",kind="Full",pod=`
		return alertStory{fires, []period{{minutes: 26 * 60}}, map[string]int{series + `"main-0"}`: 1, series + `"main-1"}`: newest}, true}
	}
	const (
		cronJob   = `{namespace="n",cronjob="main-snapshots"}`
		scheduled = "kube_cronjob_status_last_schedule_time" + cronJob
		next      = "kube_cronjob_next_schedule_time" + cronJob
		succeeded = "kube_cronjob_status_last_successful_time" + cronJob
	)
	well := period{minutes: 20}
	return map[string]alertStory{
		"a long roll": {periods: []period{
			well, {minutes: 20, from: 2, change: down, task: v1alpha1.TaskRunning}, {minutes: 20, from: 2, change: learning, task: v1alpha1.TaskWaiting}, well,
		}},
		"a rolling update": {periods: []period{well, {minutes: 10, from: 2, change: down}, well}},
		"a scale-out": {periods: []period{
			{minutes: 20, replicas: new(int32(1))}, {minutes: 3, from: 1, change: unpublished}, {minutes: 2, from: 1, change: joining},
			{minutes: 5, from: 2, change: learning}, well,
		}},
		"a hibernation and a wake": {foreign: map[string]int{scheduled: 60}, periods: []period{
			well, {minutes: 70, replicas: new(int32(0))}, {minutes: 2, change: unpublished}, {minutes: 4, change: validating},
			{minutes: 2, change: leaderless}, {minutes: 70},
		}},
		"a failed wake":   {fires: "QuorumLost Unhealthy", periods: []period{{minutes: 5, replicas: new(int32(0))}, {minutes: 20, change: validating}}},
		"one member down": {fires: "Degraded", periods: []period{{minutes: 17, from: 2, change: down}}},
		"a paused task":   {fires: "Degraded", periods: []period{{minutes: 17, from: 2, change: down, task: v1alpha1.TaskPaused}}},
		"a stalled task":  {fires: "Degraded TaskStalled", periods: []period{{minutes: 17, from: 2, change: down, task: v1alpha1.TaskWaiting, isStalled: true}}},
		"no controller":   {fires: "MemberControllerAbsent", periods: []period{{minutes: 12, isStandby: true}}},

		"a standing order": {periods: []period{{minutes: 5, annotations: map[string]string{v1alpha1.AnnotationReplaceAfter: "10m"}}}},
		"a stopped order": {fires: "AutomaticReplacementStopped", periods: []period{{minutes: 3, annotations: map[string]string{
			v1alpha1.AnnotationReplaceAfter: "10m", v1alpha1.AnnotationReplaceRecord: `{"stopped":"task/x was deleted"}`,
		}}}},

		"all members down": lasting(7, "QuorumLost Unhealthy", down),
		"no status":        lasting(17, "QuorumUnknown Unknown", unpublished),
		"no leader":        lasting(2, "NoLeaderKnown", leaderless),
		"a split":          lasting(3, "ClusterSplit", func(i int, s *memberStatus) { s.ClusterID = []v1alpha1.EtcdID{"c1", "c1", "c2"}[i] }),
		"one ID":           lasting(7, "DuplicateMemberID Unhealthy", func(_ int, s *memberStatus) { s.ID = "a" }),
		"alarm CORRUPT":    lasting(3, "DataCorrupt", func(_ int, s *memberStatus) { s.Alarms = []string{"CORRUPT"} }),
		"alarm NOSPACE":    lasting(3, "AlarmRaised", func(_ int, s *memberStatus) { s.Alarms = []string{"NOSPACE"} }),
		"the alarm of a removed member": lasting(3, "AlarmRaised", func(_ int, s *memberStatus) {
			s.OtherAlarms = []v1alpha1.MemberAlarm{{Type: "NOSPACE", MemberID: "dead"}}
		}),
		"one member without a leader, and two that are silent": lasting(7, "QuorumLost", func(i int, s *memberStatus) {
			if leaderless(i, s); i > 0 {
				s.Conditions[0].Status, s.Conditions[0].Reason = metav1.ConditionUnknown, v1alpha1.ReadyReasonNotAnswering
			}
		}),
		"damage that Verify has found": lasting(3, "DataCorrupt", func(i int, s *memberStatus) {
			result := []v1alpha1.VerificationResult{v1alpha1.VerificationIntact, v1alpha1.VerificationDamaged}[i%2]
			s.LastVerification = &v1alpha1.Verification{Result: result, VerifiedAt: metav1.Now(), MemberID: s.ID}
		}),
		"other hashes": lasting(3, "HashesDiffer", func(i int, s *memberStatus) {
			result := []v1alpha1.ComparisonResult{v1alpha1.ComparisonEqual, v1alpha1.ComparisonEqual, v1alpha1.ComparisonDiffers}[i]
			s.LastComparison = &v1alpha1.Comparison{Result: result, ComparedAt: new(metav1.Now()), MemberID: s.ID}
		}),
		"other revisions": lasting(7, "RevisionsDiffer Unhealthy", func(i int, s *memberStatus) {
			s.Revision, s.Raft = []int64{1_000_000_100, 1_000_000_090, 80}[i], &v1alpha1.RaftStatus{AppliedIndex: 120}
		}),
		"an empty start": lasting(3, "DataRestored WritesMayBeLost", func(_ int, s *memberStatus) {
			s.LastRestoration = &v1alpha1.Restoration{
				Status: v1alpha1.OutcomeSucceeded, StartTime: new(metav1.Now()), WritesMayBeLost: new(true), WritesLost: new(true),
			}
		}),

		"a large database":       lasting(60, "", filled(75)),
		"a nearly full database": lasting(12, "DatabaseNearQuota", filled(85)),
		"a growing database": {fires: "DatabaseGrowing", periods: []period{
			{minutes: 20, change: filled(50)}, {minutes: 20, change: filled(56)}, {minutes: 20, change: filled(62)},
		}},
		"a certificate that expires": lasting(12, "CertificateExpires", certified(20)),
		"a new certificate":          lasting(60, "", certified(300)),
		"a full volume with an agent": lasting(12, "DataVolumeFull", func(_ int, s *memberStatus) {
			s.Volume.Capacity, s.Volume.Available = new(resource.MustParse("20Gi")), new(resource.MustParse("1Gi"))
		}),
		"a full volume":              beside("DataVolumeFull", volume("data-main-1", 5)),
		"a volume with space":        beside("", volume("data-main-1", 20)),
		"another program's volume":   beside("", volume("data-web-1", 5)),
		"a CronJob that succeeds":    beside("", map[string]int{scheduled: 60, succeeded: 70, next: 86460}),
		"no Job is created any more": beside("ScheduledSnapshotsFail", map[string]int{scheduled: 60, succeeded: 70, next: 660}),
		"no Job was ever created":    beside("ScheduledSnapshotsFail", map[string]int{next: 60}),
		"a CronJob that fails":       beside("ScheduledSnapshotsFail", map[string]int{scheduled: 60, succeeded: 1}),
		"a CronJob without success":  beside("ScheduledSnapshotsFail", map[string]int{scheduled: 60}),
		"a suspended CronJob":        beside("ScheduledSnapshotsFail", map[string]int{"kube_cronjob_spec_suspend" + cronJob: 1}),
		"an old backup":              backups("BackupStale", 0),
		"a backup by a new leader":   backups("", 24*3600),
	}
}

// TestAlerts evaluates the shipped rules on what the controller exports. Each alert must fire in at least one story.
func TestAlerts(t *testing.T) {
	text, err := os.ReadFile("../../config/monitoring/rules.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var object map[string]any
	if err := yaml.Unmarshal(text, &object); err != nil {
		t.Fatal(err)
	}
	var tests []map[string]any
	var fired []string
	for name, story := range alertStories() {
		tests, fired = append(tests, story.asTest(t, name)), append(fired, story.alertNames()...)
	}
	for _, alert := range regexp.MustCompile(`- alert: (\w+)`).FindAllStringSubmatch(string(text), -1) {
		if !slices.Contains(fired, alert[1]) {
			t.Errorf("no story fires %s", alert[1])
		}
	}
	dir := t.TempDir()
	for name, content := range map[string]any{
		"rules.yaml": object["spec"],
		"tests.yaml": map[string]any{"rule_files": []string{"rules.yaml"}, "evaluation_interval": "1m", "tests": tests},
	} {
		text, err := yaml.Marshal(content)
		if err = cmp.Or(err, os.WriteFile(filepath.Join(dir, name), text, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	run := exec.CommandContext(t.Context(), "go", "run", "-C", "../../hack/tools/alerts", ".", filepath.Join(dir, "tests.yaml"))
	if out, err := run.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
