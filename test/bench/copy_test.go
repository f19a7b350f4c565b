package bench

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// withController builds plugin and controller, and runs the latter for a new namespace. It returns that, and a function that runs the plugin there.
func withController(b *testing.B, l *lab.Lab) (namespace, dir string, plugin func(args ...string)) {
	// The lab sees the machine's files, but not /tmp.
	dir, err := os.MkdirTemp(filepath.Dir(l.Kubeconfig()), "bench-")
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = os.RemoveAll(dir) })
	program := build(b, "../..", "./cmd/kubectl-etcdmember", filepath.Join(dir, "kubectl-etcdmember"))
	controller := build(b, "../..", "./cmd/etcdmember-controller", filepath.Join(dir, "etcdmember-controller"))
	l.LoadImages(b, "agent")
	namespace = l.Namespace(b)
	run(b, program, "crd", "install", "--kubeconfig="+l.Kubeconfig())
	l.Kubectl(b, "apply", "--server-side", "--force-conflicts", "-k", "../../config/admission")
	b.Cleanup(func() { discardVolumes(b, l, namespace) })
	startInside(b, l, namespace, controller, "--namespaces="+namespace, "--agent-image=etcdmember.local/agent:dev", "--metrics-bind-address=0", "--health-probe-bind-address=0")
	return namespace, dir, func(args ...string) {
		run(b, append(append([]string{program}, args...), "--kubeconfig="+l.Kubeconfig(), "-n", namespace)...)
	}
}

// BenchmarkCopyRoll renews the volumes of three members of the stand-in for etcd-druid by copy, against the same by rejoin, without soak. Target: 0.5 times.
func BenchmarkCopyRoll(b *testing.B) {
	l := lab.Get(b)
	namespace, _, plugin := withController(b, l)
	// With etcd-druid's own intervals: most of a rejoin is waiting for them.
	e := druid.OnLab(b, l, namespace, druid.Options{}).CreateEtcd(b, druid.EtcdOptions{StorageCapacity: "512Mi"})
	e.WaitReady(b)
	fillWith(b, e.Client(b), 50)
	l.Kubectl(b, "wait", "-n", namespace, "etcd/main", "--for=condition=AllMembersReady", "--timeout=5m")
	took := map[string]time.Duration{}
	for b.Loop() {
		for _, method := range []string{"rejoin", "copy"} {
			begun := time.Now()
			plugin("roll-volumes", "main", "--renew", "--method="+method, "--soak=0s", "--yes")
			took[method] += time.Since(begun)
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(took["copy"].Seconds()/float64(b.N), "copy-s")
	b.ReportMetric(took["rejoin"].Seconds()/float64(b.N), "rejoin-s")
	b.ReportMetric(took["copy"].Seconds()/took["rejoin"].Seconds(), "time-ratio")
}
