package health

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAdviceDoesNoHarm: what to do about one thing must not make another worse.
func TestAdviceDoesNoHarm(t *testing.T) {
	advice := func(c model.Cluster, code finding.Code) string {
		for _, f := range Judge(c, Options{Now: now}).Findings {
			if f.Code == code {
				return f.Advice
			}
		}
		t.Fatalf("there is no finding %s", code)
		return ""
	}
	gone := func(c *model.Cluster) { c.Set, c.NoSet = model.Fact[model.StatefulSet]{}, true }
	short := etcd(func(e *model.Etcd) { e.StatusMembers = 2 })
	noLease := at(1, func(m *model.Member) {
		m.Lease, m.LeaseRole, m.NoLease = model.Fact[time.Time]{}, model.Fact[string]{}, true
	})
	older := at(1, func(m *model.Member) { m.Version.Value = "3.6.16" })
	const reconcile = "operation=reconcile"
	for name, c := range map[string]struct {
		cluster model.Cluster
		code    finding.Code
		not     string
		want    string
	}{
		"the set is missing, and druid counts all members":      {druid(3, gone), finding.StatefulSetMissing, "suspend", reconcile},
		"the set is missing, and druid would make it too small": {druid(3, gone, short), finding.StatefulSetMissing, reconcile, "suspend"},
		"a pod has ended, and there is no set to make it anew":  {druid(3, gone, pod(2, func(p *model.Pod) { p.Phase = "Failed" })), finding.PodNotRunning, "kubectl delete", "do not delete any pod"},
		"a Lease is missing, and a change waits":                {druid(3, noLease, etcd(func(e *model.Etcd) { e.Generation = 9 })), finding.LeaseMissing, "annotate", "no change to the Etcd resource is pending"},
		"a change waits, and a member is down":                  {druid(3, pod(2, unready(time.Hour)), etcd(func(e *model.Etcd) { e.Generation = 9 })), finding.SpecNotReconciled, "annotate", "when all members are healthy"},
		"a change waits, and druid takes a snapshot first":      {druid(3, etcd(func(e *model.Etcd) { e.Generation = 9 })), finding.SpecNotReconciled, "snapshot", reconcile},
		"a change waits, and druid skips the snapshot":          {druid(3, etcd(func(e *model.Etcd) { e.Generation, e.SkipsSnapshot = 9, true })), finding.SpecNotReconciled, "when all members", "take a full snapshot first, because druid does not take one (annotation druid.gardener.cloud/skip-spec-update-snapshot). Then have druid apply the change"},
		"versions are mixed, so there is a way back":            {cluster(3, older), finding.VersionsMixed, "druid", "go back to the old version while one member still runs it"},
		"versions are mixed while druid upgrades etcd":          {asked(3, older), finding.VersionsMixed, "go back", "wait a few minutes. A newer druid upgrades etcd automatically"},
		"one holds this, and one holds that":                    {asked(2, hash(0, 7, 100, 50), hash(1, 8, 100, 50)), finding.HashesDiffer, "The majority's", "No majority"},
		"two hold this, and one holds that":                     {asked(3, hash(0, 7, 100, 50), hash(1, 8, 100, 50), hash(2, 7, 100, 50)), finding.HashesDiffer, "No majority", "The majority's"},
		"the set is missing, and a Lease with it":               {druid(3, gone, short, noLease), finding.LeaseMissing, "annotate", "do not reconcile"},
		"a pod runs on a claim that is gone":                    {druid(3, at(2, func(m *model.Member) { m.Claim, m.NoClaim = model.Fact[model.Claim]{}, true })), finding.ClaimMissing, "delete", "do not restart anything"},
		"a claim that is being deleted before it was bound":     {druid(3, claim(2, func(c *model.Claim) { c.Deleting, c.Volume = now, "" })), finding.ClaimTerminating, "patch", "Do not restart any other"},
		"a container that has never run has no log":             {druid(3, pod(1, unready(time.Hour)), pod(1, sidecarWithoutImage)), finding.MemberNotServing, "logs", "describe pod etcd-main-1"},
		"a task has ended druid's protection":                   {druid(3, etcd(func(e *model.Etcd) { e.ProtectionDisabled, e.SuspendedBy = true, "u1" }), rollsVolumes), finding.ProtectionDisabled, "remove the annotation", "do not change anything"},
		"a task has suspended druid":                            {druid(3, etcd(func(e *model.Etcd) { e.Suspended, e.SuspendedBy = true, "u1" }), rollsVolumes), finding.ReconcileSuspended, "remove the annotation", "do not change anything"},
		"the volumes are being rolled to the specified size":    {druid(3, etcd(func(e *model.Etcd) { e.StorageCapacity = 99 << 30 }), claim(0, func(c *model.Claim) { c.Requested = 1 << 30 }), rollsVolumes), finding.VolumeNotAsWanted, "roll", ""},
		"peer TLS is being turned on":                           {asked(3, at(1, func(m *model.Member) { m.PeerTLS.Value = false }), etcd(func(e *model.Etcd) { e.LastOperation.State = "Requeue" })), finding.PeerTLSNotAsWanted, "restart", "wait"},
		"current keys fill the quota":                           {cluster(3, filled(1900)), finding.DatabaseNearQuota, "--live", "see which keys fill the database: kubectl etcdmember status sts/main --usage -n default"},
		"free pages fill the quota":                             {cluster(3, filled(100)), finding.DatabaseNearQuota, "--usage", "defragment"},
		"current keys have raised the alarm":                    {cluster(3, filled(1900), at(1, alarmed)), finding.AlarmRaised, "--live", "then free space and disarm the alarm again; see which keys fill the database: kubectl etcdmember status sts/main --usage"},
		"the log of a leader with a prefix is in its pod":       {druid(1, func(c *model.Cluster) { c.Backups.Value.Full = model.Snapshot{} }, at(0, func(m *model.Member) { m.Name = "v2-" + m.Name })), finding.BackupMissing, "v2-", "logs etcd-main-0 "},
	} {
		t.Run(name, func(t *testing.T) {
			if got := advice(c.cluster, c.code); strings.Contains(got, c.not) || !strings.Contains(got, c.want) {
				t.Errorf("advice is %q: it must say %q and not %q", got, c.want, c.not)
			}
		})
	}
}

// filled has the database of main-1 fill its quota of 2048 MiB, so much of which is in use.
func filled(inUse int64) func(*model.Cluster) {
	return at(1, func(m *model.Member) { m.DBSize, m.DBSizeInUse = known(int64(2000<<20)), known(inUse<<20) })
}

// TestRolloutThatHangs: the template was mended, and Kubernetes lets the pod of the broken one be (kubernetes#67250).
func TestRolloutThatHangs(t *testing.T) {
	for _, tc := range []struct {
		management, strategy string
		severity             finding.Severity
		advice               string
	}{
		{"OrderedReady", "RollingUpdate", finding.Warning, "kubectl delete pod etcd-main-2 "},
		{"Parallel", "OnDelete", finding.Warning, "kubectl delete pod etcd-main-2 "},
		{"Parallel", "RollingUpdate", finding.Notice, "do not restart anything else"},
	} {
		r := Judge(druid(3, func(c *model.Cluster) {
			c.Set.Value.PodManagement, c.Set.Value.UpdateStrategy = tc.management, tc.strategy
		}, pod(2, func(p *model.Pod) {
			unready(time.Hour)(p)
			p.RevisionHash, p.Phase, p.Etcd.State, p.Etcd.Reason = "r0", "Pending", "Waiting", "ImagePullBackOff"
		})), Options{Now: now})
		i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Code == finding.RolloutPending })
		if i < 0 || r.Findings[i].Severity != tc.severity || !strings.Contains(r.Findings[i].Advice, tc.advice) {
			t.Errorf("%s, %s: %+v, want %s %q", tc.management, tc.strategy, r.Findings, tc.severity, tc.advice)
		}
	}
}

// TestRolloutOnDelete: where nobody replaces pods by itself, waiting for it is no advice.
func TestRolloutOnDelete(t *testing.T) {
	const waitForRollout = "wait while the rollout updates these pods, and do not restart anything else until all pods have revision r1. " +
		"This notice then disappears. Run doctor again in a few minutes"
	for _, tc := range []struct {
		strategy string
		kind     model.Kind
		tasks    []model.MemberTask
		advice   string
	}{
		{"OnDelete", model.KindStatefulSet, nil, "replace the pods one at a time: kubectl etcdmember roll-pods sts/main -n default"},
		{"OnDelete", model.KindStatefulSet, []model.MemberTask{{Name: "t", Phase: "Running"}}, waitForRollout},
		{"OnDelete", model.KindEtcd, nil, waitForRollout},
		{"RollingUpdate", model.KindStatefulSet, nil, waitForRollout},
	} {
		r := Judge(cluster(3, func(c *model.Cluster) {
			c.Key.Kind, c.MemberTasks = tc.kind, tc.tasks
			c.Set = known(model.StatefulSet{Replicas: 3, UpdateStrategy: tc.strategy, PodManagement: "Parallel", UpdateRevision: "r1"})
		}, at(2, func(m *model.Member) {
			m.PodState = known(model.Pod{Phase: "Running", RevisionHash: "r0", Etcd: model.Container{Name: "etcd", State: "Running", Ready: true}})
		})), Options{Now: now})
		i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Code == finding.RolloutPending })
		if i < 0 || r.Findings[i].Severity != finding.Notice || r.Findings[i].Advice != tc.advice {
			t.Errorf("%s of %s: %+v, want %q", tc.strategy, tc.kind, r.Findings, tc.advice)
		}
	}
}

func advisorFor(c model.Cluster, o Options) *remedy.Advisor { return newPipeline(c, o).advisor }

// TestAdviceForFiles: nothing that was read from files can be asked.
func TestAdviceForFiles(t *testing.T) {
	compare := advisorFor(cluster(3), Options{}).Connection.RunOnMembers("status", "--live")
	for want, steps := range map[string]advice.Steps{
		"":            remedy.AskLive("ask etcd").Then(compare),
		"check again": advice.Do("check again").Then(remedy.AskLive(", or ask etcd now")),
		"wait":        remedy.AskLive("ask etcd").Do("wait"),
	} {
		if got := advisorFor(cluster(3), Options{Offline: true}).Filter.KeepPossible(steps); got.String() != want {
			t.Errorf("%q: %q, want %q", steps, got, want)
		}
		if got := advisorFor(cluster(3), Options{}).Filter.KeepPossible(steps); got.String() != steps.String() {
			t.Errorf("%q became %q, although members can be asked", steps, got)
		}
	}
}

// TestAdviceForFullDatabase: space is freed in an order that works, and by a task only where a task can.
func TestAdviceForFullDatabase(t *testing.T) {
	full := func(inUse int64) func(*model.Member) {
		return func(m *model.Member) {
			alarmed(m)
			m.DBSize, m.DBSizeInUse = known(int64(2<<30)), known(inUse<<20)
		}
	}
	const command, raise, repeat = "kubectl etcdmember defrag sts/main --compact --disarm", "raise --quota-backend-bytes of etcd", "then free space and disarm the alarm again"
	for name, tc := range map[string]struct {
		cluster model.Cluster
		code    finding.Code
		// want are parts of the advice, in this order, and not is no part of it.
		want []string
		not  string
	}{
		"old revisions fill it":    {cluster(3, at(0, full(500))), finding.AlarmRaised, []string{command + " -n default"}, raise},
		"current keys may fill it": {cluster(3, at(0, full(2000))), finding.AlarmRaised, []string{command + " -n default", raise, repeat}, "--allow-downtime"},
		"a single member":          {cluster(1, at(0, full(2000))), finding.AlarmRaised, []string{command + " --allow-downtime -n default", raise, repeat}, "etcdctl"},
		"no second pod can measure": {cluster(3, at(0, func(m *model.Member) {
			alarmed(m)
			m.Volume, m.Claim = model.Fact[model.Volume]{}, known(model.Claim{Phase: "Bound", SingleMount: true})
		})), finding.AlarmRaised, []string{"but first check that each volume has 27Mi free", "defrag sts/main --disarm --local --free-space 27Mi"}, raise},
		"there is space again":             {cluster(1, at(0, alarmed)), finding.AlarmRaised, []string{"defrag sts/main --disarm --allow-downtime"}, raise},
		"two members, which no task stops": {cluster(2, at(0, full(2000))), finding.AlarmRaised, []string{"etcdctl compact", "etcdctl defrag", "etcdctl alarm disarm", raise}, "kubectl etcdmember defrag"},
		"static pods that do not all answer": {cluster(3, at(0, full(2000)), func(c *model.Cluster) {
			c.Unmanaged = model.StaticPods
		}), finding.AlarmRaised, []string{"etcdctl", " compact ", " defrag ", " alarm disarm", raise}, "kubectl etcdmember defrag"},
		"a single member that does not start": {druid(1, pod(0, func(p *model.Pod) {
			unready(time.Hour)(p)
			p.Etcd.State, p.Etcd.Last = "Waiting", model.Termination{ExitCode: 1, Time: now, Message: "Error: etcdserver: mvcc: database space exceeded"}
		})), finding.PodNotRunning, []string{"first raise spec.etcd.quota in the Etcd resource, so that etcd can start", "then free space", "defrag etcd/etcd-main --compact --disarm --allow-downtime"}, "as soon as quorum holds"},
	} {
		t.Run(name, func(t *testing.T) {
			findings := Judge(tc.cluster, Options{Now: now}).Findings
			i := slices.IndexFunc(findings, func(f Finding) bool { return f.Code == tc.code })
			if i < 0 {
				t.Fatalf("there is no finding %s: %+v", tc.code, findings)
			}
			rest := findings[i].Advice
			for _, part := range tc.want {
				_, after, found := strings.Cut(rest, part)
				if !found {
					t.Errorf("advice is %q: it must say %q, in this order", findings[i].Advice, tc.want)
				}
				rest = after
			}
			if strings.Contains(findings[i].Advice, tc.not) {
				t.Errorf("advice is %q: it must not say %q", findings[i].Advice, tc.not)
			}
		})
	}
}

// TestAdviceForFilesWithoutPods: what files do not have can exist, so no advice creates it.
func TestAdviceForFilesWithoutPods(t *testing.T) {
	for name, c := range map[string]model.Cluster{
		"nothing but the StatefulSet": cluster(0, func(c *model.Cluster) { c.Wanted = known(3) }),
		"one EtcdMember of three":     cluster(1, func(c *model.Cluster) { c.Wanted = known(3) }),
		"the others by their Leases":  cluster(3, at(1, func(m *model.Member) { m.HasEtcdMember = false }), at(2, func(m *model.Member) { m.HasEtcdMember = false })),
	} {
		for _, f := range Judge(c, Options{Now: now, Offline: true}).Findings {
			if strings.Contains(f.Advice, "adopt") {
				t.Errorf("%s: %s advises %q", name, f.Code, f.Advice)
			}
		}
		if online := Judge(c, Options{Now: now}).Findings; !slices.ContainsFunc(online, func(f Finding) bool { return strings.Contains(f.Advice, "kubectl etcdmember adopt sts/main") }) {
			t.Errorf("%s: from the API server, nothing advises to adopt: %+v", name, online)
		}
	}
}

// TestCommandsAreAccepted: each has what the product or kubectl would otherwise refuse it for.
func TestCommandsAreAccepted(t *testing.T) {
	judge := func(c model.Cluster) Report { return Judge(c, Options{Now: now}) }
	larger, small := etcd(func(e *model.Etcd) { e.StorageCapacity = 99 << 30 }), claim(0, func(c *model.Claim) { c.Requested = 1 << 30 })
	wantAdvice(t, judge(druid(1, larger, small)), "replace", "roll-volumes etcd/etcd-main --size 99Gi --allow-downtime")
	wantAdvice(t, judge(druid(3, larger, small)), "--allow-downtime", "roll-volumes etcd/etcd-main --size 99Gi")
	wantAdvice(t, judge(asked(3, hash(0, 7, 100, 50), hash(1, 8, 100, 50), hash(2, 7, 100, 50))), "etcd-main-0", "kubectl etcdmember replace ", "etcd-main-1")

	// After a rotation, the role for the earlier Secret exists.
	for _, secret := range []string{"client-1", "client-2"} {
		denied := at(0, func(m *model.Member) {
			message := `secrets "` + secret + `" is forbidden: User "system:serviceaccount:ops:controller" cannot get`
			m.HasEtcdMember, m.Ready = true, known(model.Condition{Status: "Unknown", Reason: "PermissionDenied", Message: message})
			observed(now)(m)
		})
		name := " etcdmember-secrets-main-" + secret + " "
		wantAdvice(t, judge(byPods(3, denied)), "--cacert", "create role"+name, "create rolebinding"+name, "--serviceaccount=ops:controller")
	}
}

func TestEmptyStartLeadsToRestore(t *testing.T) {
	empty := at(0, func(m *model.Member) {
		m.Restoration = &model.Restoration{Status: "Succeeded", Start: now.Add(-time.Hour), WritesMayBeLost: true}
	})
	wantAdvice(t, Judge(byPods(1, empty, hasSnapshots), Options{Now: now}), "backup-restore", "kubectl etcdmember restore sts/main --from pvc/backups")
	// Without a known copy, an outage would bring nothing back.
	wantAdvice(t, Judge(byPods(1, empty), Options{Now: now}), "replicas", "look for a snapshot or an old volume")
}

func hasSnapshots(c *model.Cluster) {
	c.Schedule = by(model.SourceWorkload, model.SnapshotSchedule{CronJob: "main-snapshot", Claim: "backups", Last: now.Add(-2 * time.Hour)})
}
