package health

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const damagedLog = `{"level":"panic","msg":"failed to recover v3 backend from snapshot"}` + "\n"

// wantAdvice checks that the advice of all findings has these parts in their order, and that a shell can parse the commands of its steps.
func wantAdvice(t *testing.T, r Report, not string, parts ...string) {
	t.Helper()
	all, script := "", ""
	for _, f := range r.Findings {
		all += f.Advice + "\n"
	}
	rest, ok := all, !strings.Contains(all, not)
	for i := 0; ok && i < len(parts); i++ {
		_, rest, ok = strings.Cut(rest, parts[i])
	}
	if !ok {
		t.Errorf("want %q in this order, and not %q:\n%s", parts, not, all)
	}
	for line := range strings.Lines(all) {
		if strings.HasPrefix(line, " ") {
			script += line
		}
	}
	if out, err := exec.Command("sh", "-n", "-c", script).CombinedOutput(); err != nil {
		t.Errorf("%v: %s\n%s", err, out, script)
	}
}

func TestStepsOfDistributions(t *testing.T) {
	for name, want := range map[string]struct{ not, rejoin, remove, force, restore string }{
		"": {
			"/etc/kubernetes", "nothing restarts it|remove-member cp-0|mv '/my data'/member|member add|cp-2=https://10.0.0.2:2380 --initial-cluster-state=existing",
			"stays off|remove-member cp-0", "first check the failed|permanently lost|all other machines|node-2|cp -a|--force-new-cluster|without that flag", "cp -a|only in the log|rescue '/my data' --to|snapshot restore",
		},
		"kubeadm": {
			"systemctl", "mv /etc/kubernetes/manifests|remove-member|mv /wal |member add|sed -i|grep -q", "remove-member cp-0|delete node node-0|kubeadm token",
			"node-2|cp -a /wal|--force-new-cluster|mv /etc/kubernetes/etcd.yaml ", "cp -a|only in the log|--wal-dir /wal|--bump-revision|member/wal /wal",
		},
		"k3s": {
			"manifests", "stop k3s|delete node node-0|https://10.0.0.1:6443|no cluster-init|mv /var/lib/rancher/k3s/server/db |start k3s", "stays off|delete node node-0",
			"node-2|cp -a|Remove 'server'|k3s server --cluster-reset\n", "cp -a|rescue /var/lib/rancher/k3s/server/db/etcd |--cluster-reset-restore-path",
		},
		"RKE2": {"manifests", "stop rke2-server|rke2-killall.sh|:9345|mv |start rke2-server", "delete node", "rke2 server --cluster-reset\n", "--cluster-reset-restore-path"},
		"k0s":  {"manifests", "k0s stop|leave --peer-address 10.0.0.0|k0s reset|--token-file", "k0s etcd leave", "tar |force-new-cluster|Remove that setting", "tar |k0s reset|k0s restore"},
		"Talos": {
			"As root", "-n 10.0.0.1 etcd remove-member|-n 10.0.0.0 reset", "-n 10.0.0.1 etcd remove-member", "-n 10.0.0.2 etcd snapshot| cp | reset |bootstrap",
			" cp |only in the log| reset |bootstrap",
		},
		"OpenShift": {
			"kubeadm", "cluster-backup.sh|etcd-pod.yaml|oc exec main-1|member remove|etcd-peer-node-0|forceRedeploymentReason|:null", "member remove|Machine|:null",
			"cp -a|quorum-restore.sh", "cp -a|cluster-restore.sh",
		},
	} {
		static := func(c *model.Cluster) {
			c.Unmanaged, c.Distribution, c.Key.Kind, c.Set = model.StaticPods, name, "", model.Fact[model.StatefulSet]{}
			for i := range c.Members {
				c.Members[i].PodState.Value.Host = model.Host{Name: fmt.Sprint("cp-", i), PeerURLs: fmt.Sprintf("https://10.0.0.%d:2380", i), DataDir: "/my data", WALDir: "/wal"}
			}
		}
		for parts, c := range map[string]model.Cluster{
			want.rejoin:  byPods(3, static, endsWith(0, 2, damagedLog)),
			want.remove:  byPods(3, static, at(0, func(m *model.Member) { m.NoNode = true })),
			want.force:   byPods(3, static, endsWith(0, 2, damagedLog), endsWith(1, 2, damagedLog), hangs(2, "")),
			want.restore: byPods(1, static, endsWith(0, 2, damagedLog)),
		} {
			wantAdvice(t, Judge(c, Options{Now: now}), want.not, strings.Split(parts, "|")...)
		}
	}
}

func TestAdviceAtEndpoints(t *testing.T) {
	const flags = " --cacert 'my ca' --etcd-user root"
	endpoints := "https://cp-0"
	judge := func(n int, spoil ...func(*model.Cluster)) Report {
		c := model.Cluster{Key: model.Key{Name: "etcd"}, Unmanaged: model.ByEndpoints}
		for i, m := range asked(n, append(spoil, onMachines)...).Members {
			m.Live.Value.Endpoint = fmt.Sprint("https://cp-", i)
			c.Members = append(c.Members, model.Member{Name: m.Name, ID: m.ID, ClusterID: m.ClusterID, Live: m.Live, Alarms: m.Alarms, DBSize: known(int64(80 << 20))})
			if n > 1 {
				c.Members[i].DBSizeQuota = known(int64(80 << 20))
			}
		}
		return Judge(c, Options{Now: now, Connection: facts.Connection{Endpoints: endpoints, Flags: flags, CA: "my ca", User: "root"}})
	}
	wantAdvice(t, judge(3, at(0, alarmed)), "etcdctl", "df -h", "defrag --endpoints https://cp-0"+flags+" --compact --disarm --free-space 102Mi\n")
	wantAdvice(t, judge(1, at(0, alarmed)), "etcdctl", "--allow-downtime --quota QUOTA")
	wantAdvice(t, judge(2, at(0, alarmed)), "etcdmember defrag", "--cacert 'my ca' --user root compact", "cp-0", " defrag", "cp-1", " defrag", "alarm disarm")
	wantAdvice(t, judge(3, at(0, alarmed), at(2, silent(true))), "etcdmember defrag", "whole cluster pauses", "whole cluster pauses", "alarm disarm")
	wantAdvice(t, judge(3, at(2, silent(true))), "force-new", "permanently lost", "remove-member etcd-main-2 --endpoints https://cp-0"+flags)
	wantAdvice(t, judge(1, at(0, silent(true))), "force-new", "the URLs of all members")
	fsync := func(i int, ms time.Duration) func(*model.Cluster) {
		return live(i, func(l *model.Live) { l.Fsync = model.Latency{P99: ms * time.Millisecond, Count: 140} })
	}
	slow := judge(3, fsync(0, 31), fsync(1, 31), fsync(2, 400))
	if f := slow.Findings[0]; f.Subject != "etcd-main-2" || f.Severity != finding.Warning || !strings.Contains(f.Message, "400ms") {
		t.Errorf("the first finding is %+v, want a warning about the slowest member", f)
	}
	wantAdvice(t, slow, "roll-volumes", "faster disk")
	// One of two is gone, and the survivor has restarted.
	wantAdvice(t, judge(2, at(0, silent(true)), at(1, silent(true))), "remove-member",
		"bring the other members back", "--cluster-reset", "stopped on all other machines", "cp -a", "--force-new-cluster")
	wantAdvice(t, judge(3, at(1, func(m *model.Member) { m.ClusterID.Value = "other" })), "remove-member",
		"snapshot --to etcd-main-0.db --endpoints https://cp-0", "https://cp-1", "https://cp-2", "Choose one", "etcdutl snapshot restore", "member add")
	endpoints = "https://cp-0,https://cp-1,https://cp-2"
	wantAdvice(t, judge(3, at(2, silent(true))), "force-new", "remove-member etcd-main-2 --endpoints "+endpoints+flags)
}

func TestStepsUseListedURLs(t *testing.T) {
	c := asked(3, at(0, alarmed))
	c.Unmanaged, c.Members[2].Live.Value = model.ByEndpoints, model.Live{NotAsked: true, Err: "no URL leads to it"}
	c.Members[0].DBSizeQuota, c.Members[2].PodState = model.Fact[int64]{}, model.Fact[model.Pod]{}
	for _, m := range c.Members[:2] {
		m.Live.Value.List[2].ClientURLs = []string{"https://127.0.0.1:32379"}
	}
	wantAdvice(t, Judge(c, Options{Now: now, Connection: facts.Connection{Endpoints: "https://cp-0"}}), "cluster pauses", "--endpoints https://127.0.0.1:32379 defrag")
}

func TestNoReplaceThatFails(t *testing.T) {
	for why, obstacle := range map[string]func(*model.Cluster){
		"--wal-dir": pod(0, func(p *model.Pod) { p.LogOffClaim = true }),
		"task r1": func(c *model.Cluster) {
			c.LastReplace = &model.MemberTask{Name: "r1", Reason: v1alpha1.TaskReasonJoinNotPrepared, Message: "main-0 was not replaced, and keeps its volumes"}
		},
		"etcd 3.6.2": pod(1, func(p *model.Pod) { p.Etcd.Image = "etcd:v3.6.2" }),
	} {
		c := byPods(3, endsWith(0, 2, damagedLog), claim(0, func(c *model.Claim) { c.Volume = "pv-0" }), obstacle)
		wantAdvice(t, Judge(c, Options{Now: now}), "etcdmember replace",
			why, "snapshot", "OnDelete", "state=existing", "member remove", "patch pv pv-0", "delete pvc data-main-0", "delete pod main-0")
	}
}

func TestNoRestoreOfFailedBackup(t *testing.T) {
	failed := at(0, func(m *model.Member) {
		m.Restoration = &model.Restoration{Status: "Failed", Message: "unexpected EOF"}
		m.DataCorrupt = known(model.Condition{Status: "True"})
	})
	wantAdvice(t, Judge(druid(1, failed), Options{Now: now}), "--from backup", "unexpected EOF", "backup verify etcd/etcd-main")
}
