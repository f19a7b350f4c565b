package task

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var (
	noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	main = model.Key{Namespace: "shoot", Kind: model.KindStatefulSet, Name: "main"}
)

// configs are one configuration of each type.
func configs() map[Type]v1alpha1.TaskConfig {
	size := resource.MustParse("25Gi")
	return map[Type]v1alpha1.TaskConfig{
		RollPods:    {RollPods: &v1alpha1.RollPods{}},
		RollVolumes: {RollVolumes: &v1alpha1.RollVolumes{Size: &size}},
		Archive:     {Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveKeepAside}},
		Restore:     {Restore: &v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor, Archive: v1alpha1.Archive{Mode: v1alpha1.ArchiveStore, StoreName: "s3"}}},
		Defragment:  {Defragment: &v1alpha1.Defragment{}},
		MoveLeader:  {MoveLeader: &v1alpha1.MoveLeader{To: "main-1"}},
		Snapshot:    {Snapshot: &v1alpha1.TakeSnapshot{Type: v1alpha1.SnapshotFull}},
		Upgrade:     {Upgrade: &v1alpha1.Upgrade{Image: "etcd:3.7.3", Version: "3.7.3", SetFlags: []string{"name=a=b"}, RemoveFlags: []string{"debug"}}},
		Replace:     {Replace: &v1alpha1.Replace{}},
	}
}

func TestTypes(t *testing.T) {
	for typ, c := range configs() {
		got, ok := TypeOf(c)
		if got != typ || !ok {
			t.Errorf("the type of %+v is %q, %t, want %s", c, got, ok, typ)
		}
		if typ.info().typ != typ || typ.Command() == string(typ) && strings.ContainsAny(string(typ), "ABCDEFGHIJKLMNOPQRSTUVWXYZ") || typ.Does() == "" {
			t.Errorf("%s is no type with a command and words", typ)
		}
	}
	if len(types) != len(configs()) {
		t.Errorf("there are %d types, and tests of %d", len(types), len(configs()))
	}
	if typ, ok := TypeOf(v1alpha1.TaskConfig{}); ok {
		t.Errorf("nothing is a %s", typ)
	}
	if typ, ok := TypeOf(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}, MoveLeader: &v1alpha1.MoveLeader{}}); ok || typ != "" {
		t.Errorf("two operations are a %s", typ)
	}
	if unknown := Type("levitate"); unknown.Command() != "levitate" || unknown.Does() != "levitate" {
		t.Error("a type of a newer version is not shown as it is")
	}
}

func TestNew(t *testing.T) {
	members := []v1alpha1.TaskMember{{Name: "main-0", UID: "u0"}}
	for typ, c := range configs() {
		got := New(main, members, c, Options{})
		if err := Validate(got); err != nil {
			t.Errorf("%s: %v", typ, err)
		}
		if got.GenerateName != "main-"+typ.Command()+"-" || got.Name != "" || Key(got) != main {
			t.Errorf("%s: name %q, generated %q, of %v", typ, got.Name, got.GenerateName, Key(got))
		}
	}
	got := New(main, members, configs()[RollPods], Options{NotAfter: noon, ProgressDeadline: time.Minute, AllowDowntime: true})
	yes := true
	want := v1alpha1.EtcdMemberTaskSpec{
		ClusterRef: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"}, Members: members, NotAfter: &metav1.Time{Time: noon},
		Config: configs()[RollPods], Desired: v1alpha1.DesiredRun, ProgressDeadline: &metav1.Duration{Duration: time.Minute}, AllowDowntime: &yes,
	}
	if d := cmp.Diff(want, got.Spec); d != "" {
		t.Errorf("spec (-want +got):\n%s", d)
	}
	if got.Labels[v1alpha1.LabelPartOf] != "main" || got.APIVersion != "druid.gardener.cloud/v1alpha1" || got.Kind != "EtcdMemberTask" {
		t.Errorf("%+v %+v", got.TypeMeta, got.Labels)
	}
}

func TestValidate(t *testing.T) {
	minus, zero, tooMuch := metav1.Duration{Duration: -time.Second}, resource.MustParse("0"), int32(101)
	for want, change := range map[string]func(s *v1alpha1.EtcdMemberTaskSpec){
		`spec.clusterRef.kind is "Deployment"`:              func(s *v1alpha1.EtcdMemberTaskSpec) { s.ClusterRef.Kind = "Deployment" },
		"spec.clusterRef.name is empty":                     func(s *v1alpha1.EtcdMemberTaskSpec) { s.ClusterRef.Name = "" },
		"spec.members has 0 members":                        func(s *v1alpha1.EtcdMemberTaskSpec) { s.Members = nil },
		"spec.members has 16 members":                       func(s *v1alpha1.EtcdMemberTaskSpec) { s.Members = make([]v1alpha1.TaskMember, 16) },
		"spec.members has a member without a name or a UID": func(s *v1alpha1.EtcdMemberTaskSpec) { s.Members[0].UID = "" },
		"spec.members has main-0 twice":                     func(s *v1alpha1.EtcdMemberTaskSpec) { s.Members = append(s.Members, s.Members[0]) },
		`spec.desired is "Stopped"`:                         func(s *v1alpha1.EtcdMemberTaskSpec) { s.Desired = "Stopped" },
		"spec.progressDeadline is -1s":                      func(s *v1alpha1.EtcdMemberTaskSpec) { s.ProgressDeadline = &minus },
		"spec.ttlAfterFinished is -1s":                      func(s *v1alpha1.EtcdMemberTaskSpec) { s.TTLAfterFinished = &minus },
		"spec.config must have exactly one operation":       func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = v1alpha1.TaskConfig{} },
		"spec.config.rollPods.soak is -1s":                  func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config.RollPods.Soak = &minus },
		"spec.config.rollVolumes changes nothing":           func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = rollVolumes(v1alpha1.RollVolumes{Renew: new(bool)}) },
		"spec.config.rollVolumes.maxDowntime is 0s": func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config = rollVolumes(v1alpha1.RollVolumes{Renew: new(true), MaxDowntime: &metav1.Duration{}})
		},
		"spec.config.rollVolumes.size is 0":              func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = rollVolumes(v1alpha1.RollVolumes{Size: &zero}) },
		"spec.config.rollVolumes.soak is -1s":            func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = rollVolumes(v1alpha1.RollVolumes{Soak: &minus}) },
		`spec.config.rollVolumes.archive.mode is "Burn"`: func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = archived(v1alpha1.Archive{Mode: "Burn"}) },
		"archive.storeName must be set if, and only if":  func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = archived(v1alpha1.Archive{Mode: "Store"}) },
		"archive.storeName must be set": func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config = archived(v1alpha1.Archive{Mode: "KeepAside", StoreName: "x"})
		},
		"archive.volumeSnapshotClassName may be set only if": func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config = archived(v1alpha1.Archive{Mode: "KeepAside", VolumeSnapshotClassName: "x"})
		},
		"spec.config.defragment.minimumFreePercent is 101": func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config = v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{MinimumFreePercent: &tooMuch}}
		},
		"spec.config.upgrade.image is empty":   func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = upgrade(v1alpha1.Upgrade{}) },
		`spec.config.upgrade.version is "3.7"`: func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = upgrade(v1alpha1.Upgrade{Version: "3.7"}) },
		`spec.config.upgrade.setFlags has "--name=x"`: func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config = upgrade(v1alpha1.Upgrade{SetFlags: []string{"--name=x"}})
		},
		`spec.config.upgrade.setFlags has "debug"`: func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config = upgrade(v1alpha1.Upgrade{SetFlags: []string{"debug"}})
		},
		`spec.config.upgrade.removeFlags has "a=b"`: func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config = upgrade(v1alpha1.Upgrade{RemoveFlags: []string{"a=b"}})
		},
		"spec.config.upgrade.soak is -1s": func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = upgrade(v1alpha1.Upgrade{Soak: &minus}) },
		"spec.members has 2 members, but only one": func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config, s.Members = v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}, []v1alpha1.TaskMember{{Name: "main-0", UID: "a"}, {Name: "main-1", UID: "b"}}
		},
		"spec.config.replace.soak is -1s": func(s *v1alpha1.EtcdMemberTaskSpec) {
			s.Config = v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{Soak: &minus}}
		},
		`spec.config.archive.mode is "empty"`:                   func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{}} },
		`spec.config.restore.archive.mode is "empty", but must`: func(s *v1alpha1.EtcdMemberTaskSpec) { s.Config = v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{}} },
	} {
		task := New(main, []v1alpha1.TaskMember{{Name: "main-0", UID: "u0"}}, configs()[RollPods], Options{})
		change(&task.Spec)
		if err := Validate(task); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func rollVolumes(r v1alpha1.RollVolumes) v1alpha1.TaskConfig {
	return v1alpha1.TaskConfig{RollVolumes: &r}
}

func upgrade(u v1alpha1.Upgrade) v1alpha1.TaskConfig { return v1alpha1.TaskConfig{Upgrade: &u} }

func archived(a v1alpha1.Archive) v1alpha1.TaskConfig {
	return rollVolumes(v1alpha1.RollVolumes{StorageClassName: "fast", Archive: &a})
}

// cluster has three wanted members, main-9 to main-11, and one that was scaled away.
func cluster() *model.Cluster {
	c := &model.Cluster{Key: main, FirstOrdinal: 9, Wanted: model.Known(3, model.SourceWorkload, noon)}
	for _, name := range []string{"main-11", "main-12", "main-9", "main-10"} {
		c.Members = append(c.Members, model.Member{Name: name, Pod: name, UID: "uid of " + name, HasEtcdMember: true})
	}
	return c
}

func all(model.Member) bool { return true }

func TestMembers(t *testing.T) {
	names := func(ms []v1alpha1.TaskMember) string {
		var all []string
		for _, m := range ms {
			if string(m.UID) != "uid of "+m.Name {
				t.Errorf("%s has UID %q", m.Name, m.UID)
			}
			all = append(all, m.Name)
		}
		return strings.Join(all, " ")
	}
	got, err := Members(cluster(), all)
	if names(got) != "main-9 main-10 main-11" || err != nil {
		t.Errorf("%v, %v", got, err)
	}
	got, err = Members(cluster(), func(m model.Member) bool { return m.Name == "main-10" })
	if names(got) != "main-10" || err != nil {
		t.Errorf("%v, %v", got, err)
	}
	c := cluster()
	c.Members[3].UID = ""     // main-10
	c.Members = c.Members[1:] // main-11 is not even seen
	got, err = Members(c, all)
	var missing *NoEtcdMemberError
	if names(got) != "main-9" || !errors.As(err, &missing) || !slices.Equal(missing.Members, []string{"main-10", "main-11"}) {
		t.Errorf("%v, %v", got, err)
	}
	if want := "create it with 'kubectl etcdmember adopt sts/main -n shoot'"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%v does not say %q", err, want)
	}
	if got, err = Members(c, func(m model.Member) bool { return m.Name == "main-9" }); names(got) != "main-9" || err != nil {
		t.Errorf("a member that is not chosen is missed: %v, %v", got, err)
	}
}

func TestReplaced(t *testing.T) {
	c := cluster()
	members, _ := Members(c, all)
	task := New(main, members, configs()[RollPods], Options{})
	if why := Replaced(task, c); why != nil {
		t.Errorf("nothing has changed: %v", why)
	}
	c.Members[0].UID, c.Members[2].UID = "other", ""
	if d := cmp.Diff([]string{"EtcdMember main-9 no longer exists", "EtcdMember main-11 had UID uid of main-11 and now has UID other"}, Replaced(task, c)); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

// asked makes a task that was asked for at a minute.
func asked(name string, minute int, phase v1alpha1.TaskPhase, begun bool) v1alpha1.EtcdMemberTask {
	t := *New(main, nil, configs()[RollPods], Options{})
	t.Name, t.CreationTimestamp, t.Status.Phase = name, metav1.Time{Time: noon.Add(time.Duration(minute) * time.Minute)}, phase
	if begun {
		t.Status.StartedAt = &metav1.Time{Time: noon}
	}
	return t
}

func TestHolder(t *testing.T) {
	for _, c := range []struct {
		what, want string
		tasks      []v1alpha1.EtcdMemberTask
	}{
		{"none", "", nil},
		{"all finished", "", []v1alpha1.EtcdMemberTask{asked("a", 0, "Failed", true), asked("b", 1, "Rejected", false)}},
		{"the unfinished one", "b", []v1alpha1.EtcdMemberTask{asked("a", 0, "Succeeded", true), asked("b", 1, "Stopping", true)}},
		{"the one that was asked for first", "b", []v1alpha1.EtcdMemberTask{asked("a", 1, "", false), asked("b", 0, "", false)}},
		{"of two at once, the first by name", "a", []v1alpha1.EtcdMemberTask{asked("b", 0, "", false), asked("a", 0, "", false)}},
		{"the one that was begun", "b", []v1alpha1.EtcdMemberTask{asked("a", 0, "Pending", false), asked("b", 1, "Waiting", true), asked("c", 0, "", false)}},
	} {
		got := ""
		if h := Holder(c.tasks); h != nil {
			got = h.Name
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", c.what, got, c.want)
		}
	}
}

func TestOnAndSort(t *testing.T) {
	other, druids := asked("other", 0, "", false), asked("druids", 2, "", false)
	other.Spec.ClusterRef.Name, druids.Spec.ClusterRef.Kind = "events", "Etcd"
	tasks := []v1alpha1.EtcdMemberTask{druids, asked("b", 1, "", false), other, asked("a", 1, "", false)}
	Sort(tasks)
	for kind, want := range map[model.Kind]string{"": "a b druids", model.KindStatefulSet: "a b druids", model.KindEtcd: "druids"} {
		var names []string
		for _, task := range On(tasks, kind, "main") {
			names = append(names, task.Name)
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("on %s main: %s, want %s", kind, got, want)
		}
	}
}

func TestProgress(t *testing.T) {
	task := asked("a", 0, "Running", true)
	task.Spec.Members = make([]v1alpha1.TaskMember, 3)
	if got := ProgressOf(&task).String(); got != "0 of 3 members done" {
		t.Error(got)
	}
	task.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-0", Phase: "Done"}, {Name: "main-1", Phase: "InProgress"}, {Name: "main-2", Phase: "Skipped"}}
	if got := ProgressOf(&task); got != (Progress{Members: 3, Done: 1, Skipped: 1, Current: "main-1"}) || got.String() != "2 of 3 members done, at main-1" {
		t.Error(got)
	}
}

func TestTook(t *testing.T) {
	task := asked("a", 0, "Pending", false)
	if d, begun := Took(&task, noon); begun || d != 0 {
		t.Error(d, begun)
	}
	task.Status.StartedAt = &metav1.Time{Time: noon}
	if d, begun := Took(&task, noon.Add(time.Minute)); !begun || d != time.Minute {
		t.Error(d, begun)
	}
	if d, _ := Took(&task, noon.Add(-time.Minute)); d != 0 {
		t.Errorf("by a clock that is late it has taken %s", d)
	}
	task.Status.FinishedAt = &metav1.Time{Time: noon.Add(time.Hour)}
	if d, _ := Took(&task, noon.Add(2*time.Hour)); d != time.Hour {
		t.Error(d)
	}
	if d, begun := MemberTook(v1alpha1.TaskMemberStatus{FinishedAt: task.Status.FinishedAt}, noon); begun || d != 0 {
		t.Errorf("a member that was skipped took %s", d)
	}
	if d, begun := MemberTook(v1alpha1.TaskMemberStatus{StartedAt: task.Status.StartedAt}, noon.Add(time.Second)); !begun || d != time.Second {
		t.Error(d, begun)
	}
}

func TestStalled(t *testing.T) {
	task := asked("a", 0, "Waiting", true)
	if !PickedUp(&task) || Stalled(&task) != "" {
		t.Error("a task that waits is not stalled")
	}
	task.Status.Conditions = []metav1.Condition{{Type: "Stalled", Status: "True", Reason: v1alpha1.TaskReasonQuorumAtRisk, Message: "no progress for longer than 30m"}}
	if Stalled(&task) != "no progress for longer than 30m" {
		t.Error(Stalled(&task))
	}
	task.Status.Phase = v1alpha1.TaskAborted
	if Stalled(&task) != "" {
		t.Error("a task that has ended is stalled")
	}
	task.Status.Phase, task.Status.Conditions[0].Status = v1alpha1.TaskWaiting, "False"
	if Stalled(&task) != "" {
		t.Error("condition Stalled is False")
	}
	if fresh := asked("a", 0, "", false); PickedUp(&fresh) {
		t.Error("no controller has observed it")
	}
}
