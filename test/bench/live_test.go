package bench

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// settled is within which a cluster that has just started, or has just lost a member, is what it will be.
const settled = time.Minute

// BenchmarkStatusLive asks three members through the API server, against what people do without the plugin, which is etcdctl in
// a member's pod: target 0.5 of its time. The memory of etcdctl itself, which is the pod's, is not in the rival's.
func BenchmarkStatusLive(b *testing.B) {
	c := startLive(b, b.TempDir())
	compare(b, c.measure, c.plugin(""), c.rival(""), func() {})
}

// BenchmarkStatusLiveFrozen is the same with a member whose process is stopped: target twice the time that one member has.
func BenchmarkStatusLiveFrozen(b *testing.B) {
	c := startLive(b, b.TempDir())
	c.compareWithout(b, func(pod string) { c.lab.Freeze(b, c.Namespace, pod, lab.EtcdContainer) })
}

// BenchmarkStatusLiveBlackHole is the same with a member all of whose packets are dropped, with the same target.
func BenchmarkStatusLiveBlackHole(b *testing.B) {
	c := startLive(b, b.TempDir())
	c.compareWithout(b, func(pod string) { c.lab.BlackHole(b, c.Namespace, pod) })
}

// endpointStatus is the rival of 'status --live'.
var endpointStatus = []string{"endpoint", "status", "--cluster", "-w", "table"}

// live is an etcd cluster with TLS, all of whose members are healthy, and what asks it.
type live struct {
	*lab.Etcd
	lab                     *lab.Lab
	pluginPath, kubectlPath string
	certificates            []string
	measure                 measurer
}

func startLive(b *testing.B, dir string) *live {
	b.Helper()
	l := lab.Get(b)
	c := &live{lab: l, measure: here(b, dir)}
	c.pluginPath, c.kubectlPath = buildBoth(b, dir)
	c.Etcd = l.StartEtcd(b, l.Namespace(b), lab.EtcdOptions{TLS: true})
	secret, err := l.Client().CoreV1().Secrets(c.Namespace).Get(b.Context(), c.Name+"-client-tls", metav1.GetOptions{})
	if err != nil {
		b.Fatal(err)
	}
	for _, f := range [][2]string{{"cacert", "ca.crt"}, {"cert", "tls.crt"}, {"key", "tls.key"}} {
		file := filepath.Join(dir, f[1])
		if err := os.WriteFile(file, secret.Data[f[1]], 0o600); err != nil {
			b.Fatal(err)
		}
		c.certificates = append(c.certificates, "--"+f[0]+"="+file)
	}
	c.becomes(b, c.plugin(""))
	return c
}

// plugin is the command that is measured, while the pod named does not answer.
func (c *live) plugin(silent string) contender {
	command := []string{c.pluginPath, "status", "sts/" + c.Name, "--live", "--kubeconfig=" + c.lab.Kubeconfig(), "-n", c.Namespace}
	return contender{name: "plugin", command: append(command, c.certificates...), check: c.wantPlugin(silent)}
}

// rival is etcdctl in a pod that answers, whose own certificates it uses.
func (c *live) rival(silent string) contender {
	pod := c.Pod(0)
	if pod == silent {
		pod = c.Pod(1)
	}
	const certificates = "/etc/etcd/tls/client/"
	command := []string{
		c.kubectlPath, "--kubeconfig=" + c.lab.Kubeconfig(), "exec", "-n", c.Namespace, pod, "-c", lab.EtcdContainer, "--",
		"etcdctl", "--endpoints=https://127.0.0.1:2379", "--cacert=" + certificates + "ca.crt", "--cert=" + certificates + "tls.crt", "--key=" + certificates + "tls.key",
	}
	return contender{name: "kubectl-exec", command: append(command, endpointStatus...), check: c.wantRival(silent)}
}

// wantPlugin wants every member's row, and all of them Healthy but the one that is silent.
func (c *live) wantPlugin(silent string) func(turn) error {
	return func(t turn) error {
		if t.ExitCode != 0 {
			return fmt.Errorf("exit code %d", t.ExitCode)
		}
		for _, pod := range c.Pods() {
			want := "Healthy"
			if pod == silent {
				want = "Unhealthy"
			}
			if !regexp.MustCompile(`(?m)^\s*` + pod + `\s.*\s` + want + `\s`).MatchString(t.Standard) {
				return fmt.Errorf("%s is not %s", pod, want)
			}
		}
		return nil
	}
}

// wantRival wants the row of every member but the silent one. What is silent makes etcdctl fail, after it has printed the others.
func (c *live) wantRival(silent string) func(turn) error {
	return func(t turn) error {
		if t.ExitCode != 0 && (silent == "" || t.ExitCode != 1) {
			return fmt.Errorf("exit code %d", t.ExitCode)
		}
		for _, pod := range c.Pods() {
			if listed := strings.Contains(t.Standard, " "+c.Endpoint(pod)+" "); listed == (pod == silent) {
				return fmt.Errorf("%s is in the table: %t", pod, listed)
			}
		}
		return nil
	}
}

// becomes runs a command until it does what it should.
func (c *live) becomes(b *testing.B, wanted contender) {
	b.Helper()
	for begun := time.Now(); ; time.Sleep(time.Second) {
		t := c.measure(b, wanted.command)[0]
		err := wanted.judge(t)
		if err == nil {
			return
		}
		if time.Since(begun) > settled {
			b.Fatalf("%v: %s", err, t)
		}
	}
}

// compareWithout compares while a follower is silenced, so that no election is in the way, and reports how much of the time that
// one member has the plugin took.
func (c *live) compareWithout(b *testing.B, silence func(pod string)) {
	b.Helper()
	silent, leader := c.Pod(2), c.Leader(b)
	if silent == leader {
		silent = c.Pod(1)
	}
	silence(silent)
	c.becomes(b, c.plugin(silent))
	times := compare(b, c.measure, c.plugin(silent), c.rival(silent), func() {})
	b.ReportMetric(times[0]/etcd.DefaultTimeout.Seconds(), "timeout-ratio")
}
