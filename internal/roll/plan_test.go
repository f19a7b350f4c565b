package roll_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestPlanGolden plans what the cases in testdata/plan describe. A case is a few lines that say in what a cluster and a task
// differ from a healthy one of three members that main-0 leads, a line of four dashes, and the plan; see shape for the words.
// UPDATE_GOLDEN=1 writes the plans anew.
func TestPlanGolden(t *testing.T) {
	files, err := filepath.Glob("testdata/plan/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no cases: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			data, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var got strings.Builder
			for i, block := range strings.Split(strings.TrimRight(string(data), "\n"), "\n\n") {
				input, _, found := strings.Cut(block+"\n", "----\n")
				if !found {
					t.Fatalf("%s: block %d has no line of four dashes:\n%s", file, i+1, block)
				}
				v, err := shape(input)
				if err != nil {
					t.Fatalf("%s: block %d: %v", file, i+1, err)
				}
				if i > 0 {
					got.WriteString("\n")
				}
				got.WriteString(input + "----\n" + printPlan(v))
			}
			if os.Getenv("UPDATE_GOLDEN") != "" {
				if err := os.WriteFile(file, []byte(got.String()), 0o644); err != nil {
					t.Fatal(err)
				}
				return
			}
			if d := cmp.Diff(string(data), got.String()); d != "" {
				t.Errorf("%s (-want +got):\n%s", file, d)
			}
		})
	}
}

func printPlan(v view.View) string {
	var b strings.Builder
	steps, end := plan.Simulate(v)
	for i, s := range steps {
		fmt.Fprintf(&b, "%2d. %-16s %s\n", i+1, s.Name, s.Message)
	}
	fmt.Fprintf(&b, "=> %s", end.Kind)
	if end.Rule > 0 {
		fmt.Fprintf(&b, ", rule %d", end.Rule)
	}
	fmt.Fprintf(&b, ", %s: %s\n", end.Reason, end.Message)
	return b.String()
}

// shape reads a case. Each line is a subject and words about it, word or word=value, where _ in a value stands for a space; # begins
// a comment.
func shape(input string) (view.View, error) {
	v := view.View{
		Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"},
		Now: now, Wanted: 3, Task: view.Task{Desired: v1alpha1.DesiredRun, Soak: &explicitSoak, MinimumFree: 0.1},
		Workload: view.Workload{
			Set: view.SetPresent, SetUID: "set-1", Right: true, Seen: true, Parallel: true, Keeper: "Agent", ReadinessProbe: true,
			Budgets: []string{"main"}, Spare: 1, StatusMembers: 3,
		},
	}
	var lines [][]string
	for line := range strings.Lines(input) {
		line, _, _ = strings.Cut(line, "#")
		if words := strings.Fields(line); len(words) > 0 {
			lines = append(lines, words)
		}
	}
	// Whatever is said of members needs them, and what they need the task.
	rank := func(words []string) int { return slices.Index([]string{"", "members", "task"}, words[0]) * -1 }
	slices.SortStableFunc(lines, func(a, b []string) int { return rank(a) - rank(b) })
	if len(lines) == 0 || lines[0][0] != "task" {
		return v, fmt.Errorf("there is no task")
	}
	if len(lines) == 1 || lines[1][0] != "members" {
		lines = slices.Insert(lines, 1, []string{"members", "3"})
	}
	for _, words := range lines {
		subject, words := words[0], words[1:]
		if subject == "members" || subject == "member" {
			if len(words) == 0 {
				return v, fmt.Errorf("%s: which?", subject)
			}
			if subject == "members" {
				n, err := strconv.Atoi(words[0])
				if err != nil {
					return v, err
				}
				addMembers(&v, n)
				words = words[1:]
			}
		}
		var err error
		switch subject {
		case "member":
			i := slices.IndexFunc(v.Members, func(m view.Member) bool { return m.Name == words[0] })
			if i < 0 {
				return v, fmt.Errorf("there is no member %s", words[0])
			}
			err = each(words[1:], func(key, value string) error { return shapeMember(&v, &v.Members[i], key, value) })
		case "task":
			err = each(words, func(key, value string) error { return shapeTask(&v, key, value) })
		case "members", "membership":
			err = each(words, func(key, value string) error { return shapeMembership(&v, key, value) })
		case "set", "budgets", "druid", "storage":
			err = each(words, func(key, value string) error { return shapeWorkload(&v, subject, key, value) })
		case "operation":
			v.Operation = strings.Join(words, " ")
		case "unread":
			v.Unread = strings.Join(words, " ")
		default:
			err = fmt.Errorf("what is %q?", subject)
		}
		if err != nil {
			return v, fmt.Errorf("%s: %w", subject, err)
		}
	}
	return v, nil
}

func each(words []string, do func(key, value string) error) error {
	for _, word := range words {
		key, value, _ := strings.Cut(word, "=")
		if err := do(key, strings.ReplaceAll(value, "_", " ")); err != nil {
			return err
		}
	}
	return nil
}

func unheard(key string) error { return fmt.Errorf("what is %q?", key) }

// addMembers makes the members, which are due for the task: their pods are of an old template, their claims not as wanted, their
// databases half empty.
func addMembers(v *view.View, n int) {
	v.Wanted, v.Workload.StatusMembers, v.Members = n, n, nil
	v.Membership = view.Membership{Known: true, Voters: n, Leader: "main-0"}
	for i := range n {
		name := fmt.Sprintf("main-%d", i)
		claim := view.Claim{Name: "data-" + name, UID: "claim-" + name, Bound: true, Volume: "pv-" + name, Wrong: "the StorageClass is slow instead of the requested class fast"}
		claim.Right = v.Storage.Renew || v.Task.Type != view.RollVolumes
		v.Members = append(v.Members, view.Member{
			Name: name, Wanted: true, Task: v.Task.Type != view.Replace || i == n-2 || n == 1, Listed: view.Voter, ID: "id-" + name, Answers: true, Votes: true, Serves: true, Version: "3.6.12", StorageVersion: "3.6.0",
			DB: 100 << 20, DBInUse: 50 << 20, Free: 1 << 30,
			Pod:    view.Pod{Exists: true, UID: "pod-" + name, Ready: true, Class: view.PodAlive, Current: v.Task.Type != view.RollPods && !v.Task.Image.Recorded, Owned: true},
			Claims: []view.Claim{claim}, Record: view.Record{Phase: v1alpha1.TaskMemberPending},
			Join: view.Join{PeerURLs: view.URLs{"http://" + name + ".main:2380"}},
		})
	}
}

func shapeTask(v *view.View, key, value string) error {
	task := &v.Task
	switch key {
	case "rollPods", "moveLeader", "defragment":
		task.Type = view.Type(key)
	case "replace": // main-1 of three
		task.Type, task.Proved = view.Replace, true
	case "archive":
		task.Type, task.Archive = view.Archive, v1alpha1.ArchiveMode(value)
	case "foraction":
		task.ForAction = true
	case "join":
		v.Storage.Join = view.JoinMethod(value)
	case "unproved":
		task.Proved = false
	case "fenced":
		task.Fenced = true
	case "rollVolumes":
		task.Type = view.RollVolumes
		v.Workload.Right, v.Workload.Wrong = false, "the StorageClass of claim template data is slow instead of the requested class fast"
	case "upgrade":
		task.Type, task.Image.Version = view.Upgrade, value
		v.Workload.Template.State = model.TemplateOld
	case "finish":
		task.Finish = true
	case "changed": // the task has set the new image
		task.Begun, task.Image = true, view.Image{Version: task.Image.Version, Recorded: true, Changed: true, Compared: true, Logged: true}
		v.Workload.Template.State, v.Workload.Template.Saved, v.Workload.OldSetUID = model.TemplateNew, true, "set-1"
	case "copy":
		v.Storage.Copy = true
	case "keep-template":
		v.Storage.KeepTemplate, v.Storage.Intent.StorageClass, v.Workload.Right, v.Workload.Wrong = true, "fast", true, ""
	case "renew":
		v.Storage.Renew, v.Workload.Right, v.Workload.Wrong = true, true, ""
	case "expand":
		v.Storage.Expand, v.Workload.Wrong = true, "claim template data asks for 10Gi, not 20Gi"
	case "to":
		task.MoveTo = value
	case "begun":
		task.Begun = true
	case "proved":
		task.Begun, task.Proved = true, true
	case "compared":
		task.Compared, task.Unequal = true, value
	case "paused":
		task.Desired = v1alpha1.DesiredPaused
	case "aborted":
		task.Desired = v1alpha1.DesiredAborted
	case "allow-downtime":
		task.AllowDowntime = true
	case "compact":
		task.Compact, v.Revision = new(5*time.Minute), 1000
	case "disarm":
		task.Disarm = true
	case "noted":
		task.Begun, task.Revision, task.RevisionAt = true, 900, now.Add(-5*time.Minute)
	case "compacted":
		task.Compacted = true
	default:
		return unheard(key)
	}
	return nil
}

func shapeMembership(v *view.View, key, value string) error {
	m := &v.Membership
	switch key {
	case "leader":
		m.Leader = value
	case "unknown":
		*m = view.Membership{Why: value}
		for i := range v.Members {
			v.Members[i].Listed = view.NotListed
		}
	case "hibernated":
		v.Wanted, v.Hibernated, v.Workload.StatusMembers, *m = 0, true, 0, view.Membership{Why: "no member runs"}
		for i, was := range v.Members {
			v.Members[i] = view.Member{Name: was.Name, Task: true, Unknown: true, Claims: was.Claims, Record: was.Record}
		}
	case "split":
		m.Split = value
	case "strangers":
		m.Strangers = strings.Split(value, ",")
		m.Voters += len(m.Strangers)
	case "current":
		for i := range v.Members {
			v.Members[i].Pod.Current = true
		}
	case "quota":
		n, err := strconv.ParseInt(value, 10, 64)
		for i := range v.Members {
			v.Members[i].Quota, v.Members[i].Alarms = n<<20, []string{"NOSPACE"}
		}
		return err
	case "wal":
		for i := range v.Members {
			m := &v.Members[i]
			c := m.Claims[0]
			c.Name, c.UID, c.Volume = "wal-"+m.Name, "wal-claim-"+m.Name, "wal-pv-"+m.Name
			m.Claims = append(m.Claims, c)
		}
	case "version":
		for i := range v.Members {
			v.Members[i].Version, v.Members[i].StorageVersion = value, value
		}
	case "downgrade":
		for i := range v.Members {
			v.Members[i].Downgrade = value
		}
	default:
		return unheard(key)
	}
	return nil
}

func shapeMember(v *view.View, m *view.Member, key, value string) error {
	c := &view.Claim{}
	if len(m.Claims) > 0 {
		c = &m.Claims[0]
	}
	switch key {
	case "down":
		m.Answers, m.Votes, m.Serves, m.Why, m.Pod.Ready, m.Pod.Class = false, false, false, value, false, view.PodDead
	case "unknown":
		m.Answers, m.Votes, m.Serves, m.Unknown, m.Why = false, false, false, true, value
	case "expired":
		m.NotAfter = now.Add(-time.Second)
	case "lagging":
		m.Serves, m.Pod.Ready, m.Why = false, false, value
	case "learner":
		m.Listed, m.Votes, m.Serves, m.Pod.Ready = view.Learner, false, false, false
		v.Membership.Voters--
		v.Membership.Learners++
	case "unstarted":
		m.Listed, m.Answers, m.Votes, m.Serves, m.Pod.Ready = view.Unstarted, false, false, false, false
	case "missing":
		m.Listed = view.NotListed
		v.Membership.Voters--
	case "lost":
		m.Pod.Node, m.Pod.Lost = "node-1", true
	case "fenced":
		m.Pod.Node, m.Pod.Lost, m.Pod.Fenced = "node-1", true, true
	case "corrupt":
		m.Corrupt, m.Alarms = true, []string{"CORRUPT"}
	case "alarm":
		m.Alarms = strings.Split(value, ",")
	case "version":
		m.Version = value
	case "storage":
		m.StorageVersion = value
	case "upgraded":
		m.Version, m.Pod.UID, m.Record.Phase = v.Task.Image.Version, "new-pod-"+m.Name, v1alpha1.TaskMemberDone
	case "db", "inuse", "free", "memory":
		n, err := strconv.ParseInt(value, 10, 64)
		if err != nil {
			return err
		}
		switch key {
		case "db":
			m.DB = n << 20
		case "inuse":
			m.DBInUse = n << 20
		case "memory":
			m.MemoryLimit = n << 20
		default:
			m.Free = n << 20
		}
		if n < 0 {
			m.Free = -1
		}
	case "unmeasurable":
		m.Free, m.Measurement.Impossible = -1, value
	case "measured":
		m.Measured = true
	case "measuring": // for an hour if the value says so
		state, late := strings.CutSuffix(value, " late")
		m.Free, m.Measurement = -1, model.Measurement{State: model.MeasurementState(state), Created: now, Free: 1 << 30, Message: "no such image"}
		if late {
			m.Measurement.Created = now.Add(-time.Hour)
		}
	case "removing-hook":
		m.Pod.Hooks.Removing = "its preStop hook"
	case "unknown-hook":
		m.Pod.Hooks.Unknown, m.Pod.Hooks.Set, m.Pod.Hooks.Namespace = "its preStop hook", "main", "ns"
	case "fits":
		m.DB = m.DBInUse
	case "current":
		m.Pod.Current = true
	case "unready":
		m.Pod.Ready = false
	case "pod":
		switch value {
		case "none":
			m.Pod = view.Pod{}
		case "unread":
			m.Pod = view.Pod{Unknown: true}
		case "stopping":
			m.Pod.Terminating, m.Pod.Ready = true, false
		case "new":
			m.Pod.UID, m.Pod.Current = "new-pod-"+m.Name, true
		case "pending":
			m.Pod.UID, m.Pod.Ready, m.Pod.Pending, m.Pod.Age, m.Pod.Class, m.Pod.Message = "new-pod-"+m.Name, false, true, time.Minute, view.PodStarting, "unbound claim"
			m.Pod.Current = true
		case "wrong":
			m.Pod.UID, m.Pod.Current = "new-pod-"+m.Name, false
		case "outdated":
			m.Pod.Current = false
		case "foreign":
			m.Pod.Owned = false
		default:
			return unheard(value)
		}
	case "claim":
		switch value {
		case "none":
			m.Claims = nil
		case "missing":
			m.Claims, m.Missing = nil, []string{c.Name}
		case "unread":
			m.Claims, m.ClaimsUnknown = nil, true
		case "dying":
			c.Terminating = true
		case "unbound":
			*c = view.Claim{Name: c.Name, UID: "new-" + c.UID, Right: true, Fresh: true}
		case "new":
			*c = view.Claim{Name: c.Name, UID: "new-" + c.UID, Right: true, Fresh: true, Bound: true, Volume: "new-" + c.Volume}
		case "new-wrong":
			*c = view.Claim{Name: c.Name, UID: "new-" + c.UID, Wrong: c.Wrong, Fresh: true, Bound: true, Volume: "new-" + c.Volume}
		case "binding":
			c.Bound = false
		case "right":
			c.Right, c.Wrong = true, ""
		case "retained":
			c.Retained = true
		case "held":
			c.Held = "pod backup-1 (Succeeded)"
		default:
			return unheard(value)
		}
	case "wal":
		if len(m.Claims) < 2 || value != "dying" {
			return unheard(key + "=" + value)
		}
		m.Claims[1].Terminating, m.Claims[1].Right = true, true
	case "snapshot":
		c.Snapshot, c.SnapshotMessage = view.SnapshotState(value), "the driver is busy"
	case "resize":
		c.Resize = view.Resize(value)
		if c.Resize == view.ResizeFailed {
			c.Wrong = "the storage has no room left"
		}
	case "not-in-task":
		m.Task = false
	case "not-wanted":
		m.Wanted = false
	case "begun":
		m.Record = view.Record{Phase: v1alpha1.TaskMemberInProgress, OldID: "id-" + m.Name, OldPod: "pod-" + m.Name, OldClaims: map[string]string{"data-" + m.Name: "claim-" + m.Name}}
		if len(m.Claims) > 1 {
			m.Record.OldClaims[m.Claims[1].Name] = m.Claims[1].UID
		}
	case "copying", "released", "failing", "pending-for", "unmountable", "revision":
		return shapeCopy(m, key, value)
	case "urls":
		m.Join.PeerURLs = strings.Fields(value)
	case "stopped", "committed":
		shapeStopped(m, key == "committed")
	case "id":
		m.ID = value
	case "voting":
		m.Record.VotingSince = now.Add(-time.Second)
	case "defragmented":
		n, err := strconv.Atoi(value)
		m.Record.Defragmented = n
		return err
	case "done":
		m.Record.Phase = v1alpha1.TaskMemberDone
	default:
		return unheard(key)
	}
	return nil
}

func shapeWorkload(v *view.View, subject, key, value string) error {
	w, s := &v.Workload, &v.Storage
	switch subject + " " + key {
	case "set state":
		w.Set = view.SetState(value)
		if value == "Absent" {
			w.SetUID = ""
		}
	case "set unread":
		w.Set = view.SetUnknown
	case "set OrderedReady":
		w.Parallel = false
		if v.Task.Type == view.RollVolumes || v.Task.Type == view.Replace {
			w.Right, w.Wrong = false, strings.TrimPrefix(w.Wrong+", podManagementPolicy is OrderedReady, not Parallel", ", ")
		}
	case "set RollingUpdate":
		w.RollingUpdate = true
	case "set orphaned":
		w.Orphaned, w.Kept, w.OldSetUID = true, true, "set-1"
	case "set kept":
		w.Kept, w.OldSetUID = true, "set-1"
	case "set lost":
		w.Kept = false
	case "set uid":
		w.SetUID = value
	case "set right":
		w.Right, w.Wrong = true, ""
	case "set template":
		w.Template.State = model.TemplateState(value)
	case "set foreign":
		w.Template.Foreign = true
	case "set flags":
		w.Template.Flags = strings.Split(value, ",")
	case "set settings":
		w.Template.Settings = strings.Split(strings.ReplaceAll(value, ":", "="), ",")
	case "set repository":
		w.Template.Repository = value
	case "set unchangeable":
		w.Template.Problem = value
	case "set held":
		w.StrategyHeld = true
	case "set two-claims":
		w.ClaimTemplates = 2
	case "set unseen":
		w.Seen = false
	case "set no-probe":
		w.ReadinessProbe = false
	case "set liveness":
		seconds, err := strconv.Atoi(value)
		w.LivenessPatience = time.Duration(seconds) * time.Second
		return err
	case "set lax-probe":
		w.LearnersReady = true
	case "set keeper":
		w.Keeper = value
	case "budgets none":
		w.Budgets, w.Spare = nil, 0
	case "budgets own":
		w.OwnBudget = true
	case "budgets names":
		w.Budgets = strings.Split(value, ",")
	case "budgets spare":
		n, err := strconv.Atoi(value)
		w.Spare = n
		return err
	case "druid yes":
		w.Druid, w.Keeper = true, "BackupSidecar"
	case "druid hibernating":
		v.Hibernating = true
	case "druid status-members":
		n, err := strconv.Atoi(value)
		w.StatusMembers = n
		return err
	case "druid suspended":
		w.Suspended = true
	case "druid suspended-by-us":
		w.Suspended, w.SuspendedByUs = true, true
	case "druid capacity-set":
		w.CapacitySet = true
	case "storage class-missing":
		s.ClassMissing = value
	case "storage immutable":
		s.Immutable = value
	case "storage too-small":
		s.TooSmall = value
	case "storage no-backup":
		s.NoBackup = value
	case "storage unsupported":
		s.Unsupported = value
	case "storage no-volume":
		s.Static, s.NoVolume = true, value
	case "budgets user":
		w.BudgetUser = value
	case "storage canary":
		s.Canary, s.CanaryMessage = view.Canary(value), "a pod waits for its volume"
	default:
		return unheard(subject + " " + key)
	}
	return nil
}
