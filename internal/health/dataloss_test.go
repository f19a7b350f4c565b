package health

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// onEmptyDirs makes a StatefulSet of n ready members that is 90 days old, and keeps its data on emptyDirs.
func onEmptyDirs(n int, spoil ...func(*model.Cluster)) model.Cluster {
	const age = 90 * 24 * time.Hour
	c := model.Cluster{
		Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Wanted: by(model.SourceWorkload, n), PodsRead: true,
		Set: by(model.SourceWorkload, model.StatefulSet{UID: "set", Replicas: n, PodManagement: "Parallel", Created: now.Add(-age)}),
	}
	for i := range n {
		name := "main-" + string(rune('0'+i))
		c.Members = append(c.Members, model.Member{Name: name, Pod: name, Unclaimed: true, Created: now.Add(-age), PodState: by(model.SourcePod, model.Pod{
			Phase: "Running", EmptyDir: true, ReadsWhenReady: true, Created: now.Add(-age), Ready: "True", ReadySince: now.Add(-age + 2*time.Minute), ContainersReady: "True",
			Etcd: model.Container{Name: "etcd", State: "Running", Ready: true, Probed: true, Since: now.Add(-age)},
		})})
	}
	for _, f := range spoil {
		f(&c)
	}
	return c
}

// replaced has a new pod for a member, whose data is gone. The others do not take it back.
func replaced(ago time.Duration) func(*model.Pod) {
	return func(p *model.Pod) {
		p.Created, p.Ready, p.ReadySince, p.ContainersReady = now.Add(-ago), "False", now.Add(-ago), "False"
		p.Etcd = model.Container{Name: "etcd", State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 5, Last: model.Termination{
			Reason: "Error", ExitCode: 1, Time: now.Add(-time.Minute), Message: "member 5d1c3f0a77e2b946 has already been bootstrapped",
		}}
	}
}

// startedEmpty has a new pod whose etcd serves, with nothing in it.
func startedEmpty(ago time.Duration) func(*model.Pod) {
	return func(p *model.Pod) { p.Created, p.ReadySince = now.Add(-ago), now.Add(-ago) }
}

// noQuorum has a member keep its data, and serve nothing for want of others.
func noQuorum(p *model.Pod) {
	p.Ready, p.ContainersReady, p.ReadySince, p.Etcd.Ready = "False", "False", now.Add(-10*time.Minute), false
}

func ended(p *model.Pod) { p.Phase, p.Reason, p.Ready = "Failed", "Evicted", "False" }

// onClaims moves the data of a cluster to claims.
func onClaims(c model.Cluster) model.Cluster {
	for i := range c.Members {
		m := &c.Members[i]
		m.Unclaimed, m.PodState.Value.EmptyDir = false, false
		m.Claim = by(model.SourceClaim, model.Claim{Name: "data-" + m.Name, Phase: "Bound", Created: c.Set.Value.Created})
	}
	return c
}

// TestDataOnEmptyDir: what is said of lost data is true, and what is advised is possible with the members that are left.
func TestDataOnEmptyDir(t *testing.T) {
	const save = "kubectl etcdmember snapshot sts/main --member main-0 --to main.db -n ns"
	for name, tc := range map[string]struct {
		cluster model.Cluster
		code    finding.Code
		// message and advice are parts of the finding's, and not is in neither.
		severity        finding.Severity
		message, advice string
		not             string
	}{
		"all serve": {
			onEmptyDirs(3), finding.DataWithoutClaim, finding.Notice, "The member then cannot rejoin automatically", "do not delete or restart any pod", "snapshot restore",
		},
		"one of three has lost its data": {
			onEmptyDirs(3, pod(2, replaced(time.Hour))), finding.PodNotRunning, finding.Warning, "has already been bootstrapped", "remove the broken member from the member list", "snapshot restore",
		},
		"two of three have lost their data": {
			onEmptyDirs(3, pod(0, noQuorum), pod(1, replaced(time.Hour)), pod(2, replaced(time.Hour))), finding.PodNotRunning, finding.Warning, "has already been bootstrapped", "data remains only on main-0. Save that data, and then start a new cluster from the file (etcdutl snapshot restore). To save the data: " + save, "the other members have quorum",
		},
		"two of three: what is left": {
			onEmptyDirs(3, pod(0, noQuorum), pod(1, replaced(time.Hour)), pod(2, replaced(time.Hour))), finding.DataWithoutClaim, finding.Critical, "only main-0 still has the data", "Do not delete or restart any pod. Quorum cannot return", "member remove",
		},
		"two of three: the quorum": {
			onEmptyDirs(3, pod(0, noQuorum), pod(1, ended), pod(2, replaced(time.Hour))), finding.QuorumLost, finding.Critical, "quorum", save, "bring the members back with their own data",
		},
		"two of three do not serve, but have their data": {
			onEmptyDirs(3, pod(0, noQuorum), pod(1, noQuorum)), finding.DataWithoutClaim, finding.Critical, "the data of main-0, main-1, main-2 is on an emptyDir", "do not delete or restart any pod", "new cluster",
		},
		"two of three have lost their data, with claims": {
			onClaims(onEmptyDirs(3, pod(0, noQuorum), pod(1, replaced(time.Hour)), pod(2, replaced(time.Hour)))), finding.PodNotRunning, finding.Warning, "has already been bootstrapped", "kubectl etcdmember restore sts/main -n ns", "the other members have quorum",
		},
		"one of three has lost its data, with claims": {
			onClaims(onEmptyDirs(3, pod(1, replaced(time.Hour)))), finding.PodNotRunning, finding.Warning, "has already been bootstrapped", "etcdmember replace sts/main main-1", "etcdmember restore",
		},
		"all pods have ended": {
			onEmptyDirs(3, pod(0, ended), pod(1, ended), pod(2, ended)), finding.DataWithoutClaim, finding.Critical, "was on an emptyDir, and is lost", "Restore a backup", "snapshot save",
		},
		"a single member": {
			onEmptyDirs(1), finding.DataWithoutClaim, finding.Notice, "is on an emptyDir, and will be lost if the pod is deleted", "do not delete or restart any pod", "rejoin",
		},
		"a single member that was replaced": {
			onEmptyDirs(1, pod(0, startedEmpty(22*time.Minute))), finding.DataWithoutClaim, finding.Critical, "was lost when the pod was replaced 22m ago", "restore a backup", "rejoin",
		},
		"a single member whose pod has ended": {
			onEmptyDirs(1, pod(0, ended)), finding.PodNotRunning, finding.Warning, "the pod ended", "the member's data was on an emptyDir, and is lost. No other member has the data, so restore a backup", "rejoin",
		},
		"all members that were replaced together": {
			onEmptyDirs(3, pod(0, startedEmpty(22*time.Minute)), pod(1, startedEmpty(22*time.Minute)), pod(2, startedEmpty(22*time.Minute))), finding.DataWithoutClaim, finding.Critical, "was lost", "restore a backup", "rejoin",
		},
		"all members that were replaced one by one, and copied the data": {
			onEmptyDirs(3, pod(0, startedEmpty(22*time.Minute)), pod(1, startedEmpty(20*time.Minute)), pod(2, startedEmpty(18*time.Minute))), finding.DataWithoutClaim, finding.Notice, "will be lost if the pod is deleted", "First save a snapshot", "restore a backup",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(tc.cluster, Options{Now: now})
			i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Code == tc.code })
			if i < 0 {
				t.Fatalf("there is no finding %s: %+v", tc.code, r.Findings)
			}
			f := r.Findings[i]
			if f.Severity != tc.severity || !strings.Contains(f.Message, tc.message) || !strings.Contains(f.Advice, tc.advice) || strings.Contains(f.Message+f.Advice, tc.not) {
				t.Errorf("%s\n%s\n%s", f.Severity, f.Message, f.Advice)
			}
		})
	}
}

// During a rolling update, a new pod can rejoin and then lose quorum within its first minute. Its emptyDir has the data.
func TestBrieflyReadyPodHasData(t *testing.T) {
	for unreadyAfter, isGone := range map[time.Duration]bool{time.Second: true, 40 * time.Second: false} {
		c := onEmptyDirs(3, pod(0, replaced(9*time.Minute)), pod(1, replaced(9*time.Minute)), pod(2, noQuorum),
			pod(2, func(p *model.Pod) { p.Created = p.ReadySince.Add(-unreadyAfter) }))
		next := advisorFor(c, Options{Now: now}).Restoration.RebuildCluster().String()
		check(t, next, strings.Contains(next, "All members have lost their data"), isGone)
	}
}
