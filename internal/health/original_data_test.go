package health

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// foundedAgo makes a StatefulSet of three members that was created only a short time ago. Each pod names all members in its flags.
func foundedAgo(ago time.Duration, changes ...func(*model.Cluster)) model.Cluster {
	c := byPods(3)
	c.Set.Value.Created = now.Add(-ago)
	for i := range c.Members {
		m := &c.Members[i]
		p := &m.PodState.Value
		m.Claim.Value.Created, p.Created, p.Etcd.Since, p.ReadySince = now.Add(-ago), now.Add(-ago), now.Add(-ago), now.Add(-ago+5*time.Second)
		p.Peers = "main-0 main-1 main-2"
	}
	for _, change := range changes {
		change(&c)
	}
	return c
}

// recreated gives members new PVCs and new pods.
func recreated(ago time.Duration, members ...int) func(*model.Cluster) {
	return func(c *model.Cluster) {
		for _, i := range members {
			m := &c.Members[i]
			p := &m.PodState.Value
			m.Claim.Value.Created, m.Claim.Value.RestoredBy = now.Add(-ago), ""
			p.Created, p.Etcd.Since, p.ReadySince = now.Add(-ago), now.Add(-ago), now.Add(-ago)
		}
	}
}

// responding has all members serve the cluster ef37ad9dc622a7c4 with these IDs.
func responding(ids ...string) func(*model.Cluster) {
	return func(c *model.Cluster) {
		var list []model.Listed
		for i, m := range c.Members {
			list = append(list, model.Listed{ID: ids[i], Name: m.Name})
		}
		for i := range c.Members {
			m := &c.Members[i]
			m.ID, m.ClusterID, m.SubState = by(model.SourceLive, ids[i]), by(model.SourceLive, "ef37ad9dc622a7c4"), by(model.SourceLive, "Follower")
			m.Live = by(model.SourceLive, model.Live{Reached: true, Serves: true, Leader: ids[1], List: list})
		}
		c.Members[1].SubState.Value = "Leader"
	}
}

// respondingAsFounders uses the member IDs from which etcd derives that cluster ID.
var respondingAsFounders = responding("8211f1d0f64f3269", "91bc3c398fb3c146", "fd422379fda50e48")

func restoredByTask(c *model.Cluster) {
	for i := range c.Members {
		c.Members[i].Claim.Value.RestoredBy = "restore"
	}
}

func firstMemberDiffers(c *model.Cluster) {
	for i, h := range []uint32{8, 7, 7} {
		hash(i, h, 100, 0)(c)
	}
}

func TestEmptyMajorityIsNoEvidence(t *testing.T) {
	const young = 3 * time.Minute
	emptied, served := recreated(2*time.Minute, 1, 2), func(c *model.Cluster) {
		for i := range c.Members {
			c.Members[i].Transitions = []model.Transition{{State: "Started", Time: c.Set.Value.Created.Add(5 * time.Second)}}
		}
	}
	const logIsAhead = `{"level":"panic","msg":"found data inconsistency with peers"}`
	for name, c := range map[string]model.Cluster{
		"with --hash":                foundedAgo(young, emptied, served, respondingAsFounders, firstMemberDiffers),
		"in an old cluster":          foundedAgo(900*time.Hour, emptied, respondingAsFounders, firstMemberDiffers),
		"a month later":              foundedAgo(1000*time.Hour, recreated(800*time.Hour, 1, 2), respondingAsFounders, firstMemberDiffers),
		"one volume after the other": foundedAgo(young, emptied, recreated(time.Minute, 2), respondingAsFounders, firstMemberDiffers),
		"the older member crashes":   foundedAgo(young, emptied, endsWith(0, 2, logIsAhead)),
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(c, Options{Now: now})
			wantAdvice(t, r, "replace", "main-0 has the real data", "restore sts/main")
			wantAdvice(t, r, "--allow-data-loss", "restore sts/main")
			if c.Members[0].PodState.Value.Etcd.Ready {
				wantAdvice(t, r, "replace", "snapshot sts/main --member main-0", "set replicas to 0 in sts/main", "etcdmember restore sts/main -n")
			} else {
				wantAdvice(t, r, "replace", "plan restore sts/main --from member=main-0")
			}
			if got := findingsOf(c, finding.ClaimYoung); strings.Contains(got, "caught up") || r.Verdict == verdict.Healthy {
				t.Errorf("the verdict is %s, with %s", r.Verdict, got)
			}
			if name == "a month later" {
				return // Clients rely on the new data by now, so a new loss is a loss of that data.
			}
			// The controller has noticed the lower revision. A snapshot is older than the data of main-0.
			c.Members[1].Restoration = &model.Restoration{
				Status: "Succeeded", Start: now.Add(-time.Minute), WritesMayBeLost: true,
			}
			if got := findingsOf(c, finding.DataRestored); !strings.Contains(got, "main-0 has the real data") || strings.Contains(got, "--from file=") {
				t.Errorf("got %q, want DataRestored to keep the data of main-0", got)
			}
		})
	}
	for name, c := range map[string]model.Cluster{
		"after a scale-up":   foundedAgo(young, emptied, responding("8211f1d0f64f3269", "a1", "a2"), firstMemberDiffers),
		"after replacements": foundedAgo(young, emptied, claim(1, func(c *model.Claim) { c.FilledBy = "t" }), respondingAsFounders, firstMemberDiffers),
		"on an old patch release": foundedAgo(young, respondingAsFounders, firstMemberDiffers,
			all(func(m *model.Member) { m.Version = by(model.SourceLive, "3.5.21") })),
	} {
		t.Run(name, func(t *testing.T) {
			wantAdvice(t, Judge(c, Options{Now: now}), "restore", "etcdmember replace sts/main main-0")
		})
	}
}

func TestSplitKeepsSurvivors(t *testing.T) {
	const mismatch = `{"level":"warn","msg":"request cluster ID mismatch"}`
	survives := func(c *model.Cluster) {
		hangs(0, mismatch)(c)
		if m := &c.Members[0]; m.Live.Known() {
			cutOff(m)
			m.ID.Value, m.ClusterID.Value, m.Live.Value.List = "b0", "c0", nil
		}
	}
	emptied := recreated(30*time.Second, 1, 2)
	for name, c := range map[string]model.Cluster{
		"soon after a restore":              foundedAgo(time.Minute, restoredByTask, emptied, survives),
		"soon after a restore, with --live": foundedAgo(time.Minute, restoredByTask, emptied, respondingAsFounders, survives),
		"the PVCs have the same age":        foundedAgo(time.Hour, respondingAsFounders, survives),
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(c, Options{Now: now})
			check(t, "the reason", r.Reason, finding.ClusterSplit)
			wantAdvice(t, r, "etcdmember replace", "restore sts/main")
		})
	}
}

func TestLoneMemberIsReplaced(t *testing.T) {
	alone := at(2, func(m *model.Member) {
		m.ID.Value, m.ClusterID.Value, m.Live.Value.List = "b2", "c2", []model.Listed{{ID: "b2", Name: m.Name}}
	})
	newPVC := foundedAgo(5*time.Minute, recreated(time.Minute, 2), respondingAsFounders, alone)
	wantAdvice(t, Judge(newPVC, Options{Now: now}), "restore", "snapshot sts/main --member main-2", "etcdmember replace sts/main main-2")
	oldPVC := foundedAgo(5*time.Minute, respondingAsFounders, alone)
	wantAdvice(t, Judge(oldPVC, Options{Now: now}), "replace", "do not change anything", "etcdmember restore")
}

// Only a restore reads archives, so doctor chooses none. Without a survivor, doctor prefers the scheduled snapshot.
func TestSurvivorOrArchive(t *testing.T) {
	for name, test := range map[string]struct {
		lost           []int
		schedule, want string
	}{
		"a survivor":           {[]int{1, 2}, "", "etcdmember restore sts/main -n ns"},
		"no survivor":          {[]int{0, 1, 2}, "", "etcdmember restore sts/main -n ns"},
		"a scheduled snapshot": {[]int{0, 1, 2}, "backups", "etcdmember restore sts/main --from pvc/backups"},
	} {
		t.Run(name, func(t *testing.T) {
			c := foundedAgo(20*time.Minute, hangs(0, ""), hangs(1, ""), hangs(2, ""), recreated(30*time.Second, test.lost...))
			c.Archives = []model.Archive{{Name: "old", State: model.ArchiveKept, Cluster: c.Key, Member: "main-1", Recorded: true}}
			c.Schedule.Value.Claim = test.schedule
			restoration := advisorFor(c, Options{Now: now}).Restoration
			next := restoration.RestoreSurvivors()
			if len(test.lost) == 3 {
				next = restoration.RestoreBackup()
			}
			if got := next.String(); !strings.Contains(got, test.want) || !strings.Contains(got, "reads the archives") {
				t.Errorf("got %q, want %q and a word on the archives", got, test.want)
			}
		})
	}
}

func TestTwoLostVolumes(t *testing.T) {
	const (
		noPeers   = `{"level":"warn","msg":"prober detected unhealthy status","error":"dial tcp 10.0.0.7:2380: connect: connection refused"}`
		noCluster = `{"level":"fatal","msg":"discovery failed","error":"cannot fetch cluster info from peer urls"}`
	)
	type change = func(*model.Cluster)
	both := func(f func(int) change) change {
		return func(c *model.Cluster) { f(1)(c); f(2)(c); recreated(30*time.Second, 1, 2)(c) }
	}
	justRestarted := pod(0, func(p *model.Pod) { p.Etcd.Since = now.Add(-10 * time.Second) })
	for name, changes := range map[string][]change{
		"the empty members crash":     {both(func(i int) change { return endsWith(i, 1, noCluster) })},
		"their scripts wait":          {both(func(i int) change { return hangs(i, "") })},
		"their scripts try again":     {both(func(i int) change { return hangs(i, noCluster) })},
		"the survivor has restarted":  {both(func(i int) change { return hangs(i, "") }), justRestarted},
		"their pods have no node yet": {both(func(i int) change { return pod(i, func(p *model.Pod) { *p = model.Pod{Phase: "Pending"} }) })},
		"their pods are not created": {func(c *model.Cluster) { c.Members, c.Set.Value.PodManagement = c.Members[:1], "OrderedReady" },
			pod(0, func(p *model.Pod) { p.ReadySince = now.Add(-time.Minute) })},
	} {
		for mode, query := range map[string]change{
			"by pods": func(*model.Cluster) {},
			"with --live": all(func(m *model.Member) {
				m.Live = by(model.SourceLive, model.Live{Reached: true, Err: "no answer in time"})
			}),
		} {
			t.Run(name+", "+mode, func(t *testing.T) {
				c := foundedAgo(20*time.Minute, append([]change{hangs(0, noPeers)}, changes...)...)
				query(&c)
				r := Judge(c, Options{Now: now})
				if first := r.Findings[0]; r.Verdict != verdict.Unhealthy || first.Code != finding.QuorumLost || !strings.HasPrefix(first.Advice, "too few members have usable data") {
					t.Errorf("the verdict is %s, and the first finding is %+v", r.Verdict, first)
				}
				for _, harmful := range []string{"bring back", "bring the members back", "Parallel"} {
					wantAdvice(t, r, harmful, "etcdmember restore sts/main")
				}
			})
		}
	}
}

// TestRestoreWithoutPlan checks that doctor advises no plan if the restore needs a decision. The refusal lists the choices.
func TestRestoreWithoutPlan(t *testing.T) {
	revision := func(i int, n int64) func(*model.Cluster) {
		return at(i, func(m *model.Member) { m.Revision = by(model.SourceObserver, n) })
	}
	for name, change := range map[string]func(*model.Cluster){
		"a lost member had a later revision": revision(1, 8),
		"the backup has a later revision": func(c *model.Cluster) {
			c.Backups = by(model.SourceWorkload, model.Backups{Delta: model.Snapshot{Time: now, Revision: 8}})
		},
		"a task is unfinished": func(c *model.Cluster) {
			c.MemberTasks = []model.MemberTask{{Name: "t", Type: "rollPods", Phase: "Waiting", Created: now}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := foundedAgo(20*time.Minute, hangs(0, ""), hangs(1, ""), hangs(2, ""), recreated(30*time.Second, 1, 2), revision(0, 7))
			change(&c)
			wantAdvice(t, Judge(c, Options{Now: now}), "plan restore", "etcdmember restore sts/main")
		})
	}
}

// TestOldIDOnNewVolume checks that a member which has lost its volume is not called removed.
func TestOldIDOnNewVolume(t *testing.T) {
	const mismatch = `{"level":"warn","msg":"ignored streaming request; ID mismatch"}`
	c := foundedAgo(20*time.Minute, endsWith(0, 1, mismatch), hangs(1, ""), hangs(2, ""))
	if got := causeOf(c); got.Name != "MemberRemoved" || !strings.Contains(got.Meaning, "an old member ID") {
		t.Errorf("on the old PVC, the cause is %+v", got.Cause)
	}
	for _, log := range []string{mismatch, `{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}`} {
		c = foundedAgo(20*time.Minute, endsWith(0, 1, log), hangs(1, ""), hangs(2, ""), recreated(30*time.Second, 0, 1))
		if got := causeOf(c); got.Meaning != "member data is lost (the PVC is new)" {
			t.Errorf("on a new PVC, the cause is %+v", got.Cause)
		}
	}
}

// TestHungMember checks that a restart is advised only while the other members serve, and only if the member survives a restart.
func TestHungMember(t *testing.T) {
	const slow = `{"level":"warn","msg":"request stats"}`
	frozen := func(changes ...func(*model.Cluster)) Report {
		c := byPods(3, hangs(1, slow), all(func(m *model.Member) {
			m.Live = by(model.SourceLive, model.Live{Reached: true, Serves: true})
			if m.Name == "main-1" {
				m.Live.Value = model.Live{Reached: true, Err: "the request timed out"}
			}
		}))
		c.Members[1].PodState.Value.Etcd.Since = now.Add(-2 * time.Hour)
		for _, change := range changes {
			change(&c)
		}
		return Judge(c, Options{Now: now})
	}
	wantAdvice(t, frozen(), "does not recognize", "probably hangs", "kubectl delete pod main-1 -n ns")
	wantAdvice(t, frozen(pod(1, func(p *model.Pod) { p.Etcd.LeavesOnStop = true })), "delete pod", "explain MemberNotServing")
	wantAdvice(t, frozen(claim(1, func(c *model.Claim) { c.Deleting = now })), "explain MemberNotServing", "about to lose its data")
	wantAdvice(t, frozen(pod(1, func(p *model.Pod) { p.Etcd.Since = now.Add(-5 * time.Minute) })), "delete pod")
}

func TestRepairsDoNotWaitForWaitingTasks(t *testing.T) {
	const lost = `{"level":"fatal","msg":"discovery failed","error":"member 1 has already been bootstrapped"}`
	for phase, blocks := range map[string]bool{"": false, "Pending": false, "Waiting": false, "Running": true, "Paused": false} {
		task := func(c *model.Cluster) {
			c.MemberTasks = []model.MemberTask{{Name: "t", Type: "rollVolumes", Phase: phase, Created: now}}
		}
		for command, c := range map[string]model.Cluster{
			"replace sts/main main-1": byPods(3, task, endsWith(1, 1, lost)),
			"restore sts/main":        byPods(3, task, hangs(0, ""), endsWith(1, 1, lost), endsWith(2, 1, lost)),
		} {
			got := findingsOf(c, finding.PodNotRunning) + findingsOf(c, finding.QuorumLost)
			if strings.Contains(got, command) == blocks || strings.Contains(got, "wait for task t to end") != blocks {
				t.Errorf("with a task in phase %q: %s", phase, got)
			}
		}
	}
}

func TestUndoNeedsAnotherImage(t *testing.T) {
	for _, strategy := range []string{"OnDelete", "RollingUpdate"} {
		for image, helps := range map[string]bool{"etcd:v3.7.3": false, "init:1": false, "etcd:v3.7.33": true} {
			c := byPods(3, all(func(m *model.Member) {
				m.PodState.Value.RevisionHash, m.PodState.Value.Images = "old", "etcd:v3.7.3 init:1"
			}),
				pod(2, func(p *model.Pod) {
					unready(time.Minute)(p)
					p.Phase, p.RevisionHash, p.Etcd.State, p.Etcd.Reason, p.Etcd.Image = "Pending", "new", "Waiting", "ImagePullBackOff", image
				}))
			c.Set.Value.UpdateStrategy, c.Set.Value.CurrentRevision, c.Set.Value.UpdateRevision = strategy, "old", "new"
			if r := Judge(c, Options{Now: now}); helps {
				wantAdvice(t, r, "the same image", "rollout undo")
			} else {
				wantAdvice(t, r, "undo", "the previous template has the same image")
			}
		}
	}
}

func TestBootstrapsAgainAfterRestore(t *testing.T) {
	stateNew, unknown := func(c *model.Cluster) { c.Set.Value.Bootstraps = true }, func(c *model.Cluster) { c.Set.Value.InitialStateUnknown = true }
	notReadyYet := all(func(m *model.Member) { unready(10 * time.Second)(&m.PodState.Value) })
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    string
	}{
		"the probes have a delay":     {foundedAgo(10*time.Second, restoredByTask, stateNew, notReadyYet), "etcd starts with initial cluster state new"},
		"a ConfigMap sets the state":  {foundedAgo(time.Hour, restoredByTask, unknown), "does not show etcd's initial cluster state"},
		"the restore was a month ago": {foundedAgo(720*time.Hour, restoredByTask, unknown), ""},
		"the state is existing":       {foundedAgo(time.Hour, restoredByTask), ""},
		"nothing was restored":        {foundedAgo(time.Hour, unknown), ""},
	} {
		if got := findingsOf(tc.cluster, finding.BootstrapsAgain); !strings.Contains(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestUnprovenLineMentionsLive(t *testing.T) {
	c := byPods(3, all(func(m *model.Member) { m.PodState.Value.ReadsWhenReady = false }))
	check(t, "the line", Judge(c, Options{Now: now}).Line(100), "3 of 3 pods ready, but etcd was not queried (add --live)")
	check(t, "a short line", Judge(c, Options{Now: now}).Line(30), "3 of 3 ready (add --live)")
	check(t, "the line for files", Judge(c, Options{Now: now, Offline: true}).Line(100), "3 of 3 pods ready, but etcd was not queried")
}

// An earlier installation has left a volume with a higher revision. Only a restore can tell the histories apart.
func TestArchivesOfTwoInstallations(t *testing.T) {
	c := foundedAgo(20*time.Minute, hangs(0, ""), hangs(1, ""), hangs(2, ""), recreated(30*time.Second, 1, 2))
	for name, age := range map[string]time.Duration{"earlier": time.Hour, "current": time.Minute} {
		c.Archives = append(c.Archives, model.Archive{
			Name: name, State: model.ArchiveKept, Cluster: c.Key, Member: c.Members[1].Name, Time: now.Add(-age), Revision: int64(age.Minutes()) + 20,
		})
	}
	wantAdvice(t, Judge(c, Options{Now: now}), "--from", "etcdmember restore sts/main")
}

// An empty member has followed a lagging member, and the third member cannot join. The old volumes may have later writes.
func TestEmptyMemberFollowsSurvivor(t *testing.T) {
	for _, age := range []time.Duration{2 * time.Minute, 48 * time.Hour} {
		c := foundedAgo(age, respondingAsFounders, hangs(1, ""), recreated(30*time.Second, 0, 1), all(func(m *model.Member) {
			m.Transitions = []model.Transition{{State: "Started", Time: now.Add(-time.Minute)}}
		}))
		c.Members[1].Live, c.Members[1].ID = by(model.SourceLive, model.Live{Reached: true, Err: "no answer in time"}), model.Fact[string]{}
		if got := findingsOf(c, finding.ClaimYoung); strings.Contains(got, "no action") || !strings.HasPrefix(got, "Warning") {
			t.Errorf("the cluster is %s old, and the finding is %q. Want a warning", age, got)
		}
		c.Archives = []model.Archive{{Name: "old", State: model.ArchiveKept, Cluster: c.Key, Member: "main-0"}}
		if got := findingsOf(c, finding.ClaimYoung); !strings.Contains(got, "only on the old volumes") || !strings.Contains(got, "etcdmember restore sts/main") {
			t.Errorf("the cluster is %s old, and the finding is %q. Want a restore from the old volumes", age, got)
		}
	}
}

// retain adds a retained volume for each of the first members.
func retain(ages ...time.Duration) func(*model.Cluster) {
	return func(c *model.Cluster) {
		for i, age := range ages {
			name := c.Members[i].Name
			c.Archives = append(c.Archives, model.Archive{Name: "old-" + name, State: model.ArchiveKept, Cluster: c.Key, Member: name, Time: now.Add(-age)})
		}
	}
}

func TestRetainedVolumesShowALoss(t *testing.T) {
	const hour, week = time.Hour, 7 * 24 * time.Hour
	filled := all(func(m *model.Member) {
		c := &m.Claim.Value
		c.FilledBy, c.DataSince, c.Created = "main-replace-x", c.Created, now.Add(-time.Minute)
	})
	restored := all(func(m *model.Member) {
		m.Claim.Value.RestoredBy, m.Claim.Value.Created = "main-restore-x", now.Add(-time.Minute)
	})
	byTask := func(c *model.Cluster) { c.Archives[0].Task = "main-roll-x" }
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    finding.Severity
	}{
		"reinstalled":                  {foundedAgo(hour, retain(2*hour, 2*hour, 2*hour)), finding.Warning},
		"reinstalled, and rolled":      {foundedAgo(hour, retain(2*hour, 2*hour, 2*hour), filled), finding.Warning},
		"reinstalled over a day ago":   {foundedAgo(25*hour, retain(week, week, week)), finding.Notice},
		"one volume is left":           {foundedAgo(hour, retain(2*hour)), finding.Warning},
		"beside a task's archive":      {foundedAgo(hour, retain(2*hour), byTask), finding.Warning},
		"restored beside an archive":   {foundedAgo(hour, retain(2*hour), byTask, restored), ""},
		"rolled right after a start":   {foundedAgo(hour, retain(hour-time.Second), byTask, filled), ""},
		"an old volume is bound again": {foundedAgo(hour, retain(2*hour, 2*hour), at(2, func(m *model.Member) { m.Claim.Value.Volume = "pvc-old" })), finding.Notice},
		"reinstalled, and restored":    {foundedAgo(hour, retain(2*hour, 2*hour, 2*hour), restored), ""},
		"reinstalled over a week ago":  {foundedAgo(week+hour, retain(2*week, 2*week, 2*week)), ""},
		"replaced one by one":          {foundedAgo(hour, retain(hour, hour-time.Minute, hour-2*time.Minute)), ""},
		"a quorum was lost, replaced":  {foundedAgo(week, retain(hour, hour), filled), finding.Warning},
		"a quorum was lost, restored":  {foundedAgo(week, retain(hour, hour), restored), ""},
		"a task has kept one volume":   {foundedAgo(week, retain(hour, hour), filled, byTask), ""},
		"lost at different times":      {foundedAgo(week, retain(hour, 2*hour), filled), ""},
	} {
		respondingAsFounders(&tc.cluster)
		var got finding.Severity
		for _, f := range Judge(tc.cluster, Options{Now: now}).Findings {
			if f.Code == finding.ClaimYoung && strings.Contains(f.Advice, "etcdmember restore sts/main") {
				got = f.Severity
			}
		}
		if got != tc.want {
			t.Errorf("%s: a restore is advised with the severity %q, want %q", name, got, tc.want)
		}
	}
}

// A reinstalled release has the initial cluster state existing, so its empty members never form a cluster.
func TestNeverFormedBesideArchives(t *testing.T) {
	c := foundedAgo(10*time.Minute, all(func(m *model.Member) {
		p := &m.PodState.Value
		p.Ready, p.Etcd.Ready, p.Etcd.Probed, p.ReadySince = "False", false, true, p.Created
		m.Claim.Value.ProvisionedEmpty = true
	}))
	if got := findingsOf(c, finding.QuorumLost); !strings.Contains(got, "nothing is lost") || strings.Contains(got, "restore") {
		t.Errorf("without archives, the finding is %q. Want a first installation", got)
	}
	c.Archives = []model.Archive{{Name: "old", State: model.ArchiveKept, Cluster: c.Key, Member: "main-0"}}
	if got := findingsOf(c, finding.QuorumLost); strings.Contains(got, "nothing is lost") || !strings.Contains(got, "etcdmember restore sts/main") {
		t.Errorf("with an archive, the finding is %q. Want a restore", got)
	}
}

// main-0 has lost its PVC, and serves together with main-2. main-1 is down.
func TestEmptyMemberBypassesMemberThatIsDown(t *testing.T) {
	for downFor, isBypassed := range map[time.Duration]bool{time.Hour: true, 5 * time.Minute: true, time.Minute: false} {
		c := foundedAgo(48*time.Hour, hangs(1, ""), recreated(5*time.Minute, 0), all(func(m *model.Member) { m.PodState.Value.NoAgent = true }))
		c.Members[1].PodState.Value.ReadySince, c.Members[1].Claim.Value.Phase = now.Add(-downFor), "Bound"
		isCompared := slices.ContainsFunc(Judge(c, Options{Now: now}).Findings, func(f Finding) bool {
			return f.IsNext() && strings.Contains(f.Advice, "plan restore sts/main --from member=main-1")
		})
		if isCompared != isBypassed {
			t.Errorf("main-1 is down for %s, and the finding is %q. Want a comparison first: %t", downFor, findingsOf(c, finding.ClaimYoung), isBypassed)
		}
	}
}

func TestBypassedMemberIsNotReplaced(t *testing.T) {
	damaged := endsWith(1, 2, `{"level":"panic","msg":"failed to open database","path":"/data/member/snap/db","error":"invalid database"}`)
	c := foundedAgo(48*time.Hour, damaged, recreated(5*time.Minute, 0), all(func(m *model.Member) { m.PodState.Value.NoAgent = true }))
	c.Members[1].PodState.Value.ReadySince, c.Members[1].Claim.Value.Phase = now.Add(-time.Hour), "Bound"
	r := Judge(c, Options{Now: now})
	wantAdvice(t, r, "etcdmember restore", "plan restore sts/main --from member=main-1", "Then, for main-1", "replace sts/main main-1 -n ns --allow-data-loss")
	if got := firstStep(r); !strings.Contains(got, "plan restore") || strings.Contains(got, "--allow-data-loss") {
		t.Errorf("the first step is %q, want only the comparison", got)
	}
}

// etcd panics without a known message if its WAL is empty.
func TestUnknownCrashInOutage(t *testing.T) {
	const panics = "panic: runtime error: invalid memory address or nil pointer dereference"
	const damage = `{"level":"panic","msg":"failed to open database","path":"/data/member/snap/db","error":"invalid database"}`
	next := func(c model.Cluster) (steps string) {
		for _, f := range Judge(c, Options{Now: now}).Findings {
			if f.IsNext() {
				steps += f.Advice
			}
		}
		return steps
	}
	if got := next(foundedAgo(48*time.Hour, endsWith(0, 2, damage), endsWith(1, 2, panics), hangs(2, ""))); !strings.Contains(got, "etcdmember plan restore sts/main") {
		t.Errorf("without a quorum, the next step is %q. Want a command that reads the data", got)
	}
	if got := next(foundedAgo(48*time.Hour, endsWith(1, 2, panics))); !strings.Contains(got, "does not recognize") || strings.Contains(got, "restore") {
		t.Errorf("with a quorum, the next step is %q. Want no restore", got)
	}
}

// The template has got another data directory, and all pods were replaced.
func TestEmptyStartOnOldClaims(t *testing.T) {
	for podAge, isReported := range map[time.Duration]bool{time.Minute: true, time.Hour: false} {
		c := foundedAgo(time.Hour, respondingAsFounders, all(func(m *model.Member) {
			m.PodState.Value.Created = now.Add(-podAge)
			m.Logs = []model.Log{{Container: "etcd", Entries: []model.LogEntry{{Text: "starting an etcd server", NoData: true}}}}
		}))
		if got := findingsOf(c, finding.ClaimYoung); (strings.Contains(got, "--data-dir") && strings.HasPrefix(got, "Warning")) != isReported {
			t.Errorf("the pods are %s old, and the finding is %q. Want a warning about --data-dir: %t", podAge, got, isReported)
		}
	}
}

func TestCrashLoopHasEnded(t *testing.T) {
	for _, tc := range []struct {
		lastRun, uptime time.Duration
		want            string
	}{
		{time.Second, 10 * time.Second, "Warning"}, {time.Second, time.Minute, "Notice"},
		{time.Minute, time.Minute, "Warning"}, {20 * time.Minute, 50 * time.Minute, "Warning"},
	} {
		c := foundedAgo(48 * time.Hour)
		p, ended := &c.Members[1].PodState.Value, now.Add(-tc.uptime)
		p.Etcd.Restarts, p.Etcd.Since = 6, ended
		p.Etcd.Last = model.Termination{Reason: "Error", ExitCode: 1, Time: ended, Started: ended.Add(-tc.lastRun)}
		c.Members[1].Restarted = []model.Container{p.Etcd}
		if got := findingsOf(c, finding.ContainerRestarts); !strings.HasPrefix(got, tc.want) {
			t.Errorf("after a run of %s and an uptime of %s, got %q, want a %s", tc.lastRun, tc.uptime, got, tc.want)
		}
	}
}

func TestUnusedPVCsAreKeptDuringAnOutage(t *testing.T) {
	unused := func(c *model.Cluster) { c.LooseClaims = []model.Claim{{Name: "data-main-3"}} }
	for want, c := range map[string]model.Cluster{
		"Delete such a PVC": foundedAgo(time.Hour, unused),
		"keep these PVCs":   foundedAgo(time.Hour, unused, hangs(0, ""), hangs(1, ""), hangs(2, "")),
	} {
		if got := findingsOf(c, finding.ClaimWithoutMember); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// TestNoMemberIsLeftToCopyFrom loses all volumes of a young cluster. The controller notices the lower revision on one member only.
func TestNoMemberIsLeftToCopyFrom(t *testing.T) {
	c := foundedAgo(3*time.Minute, respondingAsFounders, recreated(30*time.Second, 0, 1, 2), all(func(m *model.Member) {
		m.Transitions = []model.Transition{{State: "Started", Time: now.Add(-time.Minute)}}
	}))
	c.Members[0].Restoration = &model.Restoration{Status: "Succeeded", Start: now.Add(-20 * time.Second), WritesMayBeLost: true}
	if got := findingsOf(c, finding.ClaimYoung); strings.Contains(got, "caught up") {
		t.Errorf("no member has kept the data, but the finding is %q", got)
	}
	if got := findingsOf(c, finding.DataRestored); !strings.Contains(got, "writes may be lost") {
		t.Errorf("got %q, want a finding about the loss", got)
	}
}

func TestNewPodsWaitForVoterThatIsDown(t *testing.T) {
	const lost = `{"level":"fatal","msg":"discovery failed","error":"member 1 has already been bootstrapped"}`
	const unlisted = `{"level":"fatal","msg":"discovery failed","error":"couldn't find local name \"main-3\" in the initial cluster configuration"}`
	peers := all(func(m *model.Member) { m.PodState.Value.Peers = "main-0 main-1 main-2" })
	added := claim(3, func(c *model.Claim) { c.Created = now.Add(-time.Minute) })
	wantAdvice(t, Judge(byPods(4, peers, endsWith(3, 1, unlisted), added), Options{Now: now}), "first bring back", "scale back", "replace sts/main main-3")
	wantAdvice(t, Judge(byPods(4, peers, endsWith(3, 1, unlisted), added, endsWith(1, 1, lost)), Options{Now: now}), "replace sts/main main-3", "first bring back main-1")
}

// TestCompareBeforeStart has five members. Two run without quorum, one is stopped, and two others may have lost their volumes.
func TestCompareBeforeStart(t *testing.T) {
	const bootstrapped = `{"level":"fatal","msg":"discovery failed","error":"member a1 has already been bootstrapped"}`
	waitsForImage := func(p *model.Pod) {
		p.Ready, p.ContainersReady, p.Etcd = "False", "False", model.Container{Name: "etcd", State: "Waiting", Reason: "ImagePullBackOff"}
	}
	for _, areEmptied := range []bool{true, false} {
		c := byPods(5, pod(0, noQuorum), pod(1, noQuorum), pod(2, waitsForImage), pod(3, waitsForImage), pod(4, waitsForImage))
		if areEmptied {
			recreated(2*time.Minute, 3, 4)(&c)
			endsWith(3, 1, bootstrapped)(&c)
			endsWith(4, 1, bootstrapped)(&c)
		}
		next := firstStep(Judge(c, Options{Now: now}))
		if comparesFirst := strings.Contains(next, "do not start main-2 yet") && strings.Contains(next, "plan restore"); comparesFirst != areEmptied {
			t.Errorf("two volumes are lost: %t. The next step is %q", areEmptied, next)
		}
	}
}
