package cluster

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// commands are those of the scripts, beside testscript's own. 'follow HEADING' follows a part of the page; the others make what a person
// finds when the runbook begins, and what somebody else repairs meanwhile.
func (b *runbook) commands() map[string]func(*testscript.TestScript, bool, []string) {
	commands := map[string]func(*testscript.TestScript, bool, []string){"follow": b.follow}
	for name, do := range map[string]func(ts *testscript.TestScript, args []string){
		"fill-database":    b.fillDatabase,
		"fill-volume":      b.fillVolume,
		"change-value":     b.changeValue,
		"damage-databases": func(_ *testscript.TestScript, pods []string) { b.corrupt(b.t, lab.DBPath, pods...) },
		"lose-volumes":     b.loseVolumes,
		"stop-node":        b.stopNode,
		"issue":            b.issue,
		"images":           func(_ *testscript.TestScript, args []string) { b.lab.LoadImages(b.t, args...) },
	} {
		commands[name] = func(ts *testscript.TestScript, neg bool, args []string) {
			if neg {
				ts.Fatalf("%s can't be negated", name)
			}
			do(ts, args)
		}
	}
	maps.Copy(commands, b.own)
	return commands
}

// fillDatabase writes old versions of one key until etcd refuses.
func (b *runbook) fillDatabase(ts *testscript.TestScript, _ []string) {
	client := b.etcd.Client(b.t)
	for range 300 {
		if _, err := client.Put(b.t.Context(), "garbage", strings.Repeat("x", 1<<20)); errors.Is(err, rpctypes.ErrNoSpace) {
			return
		}
	}
	ts.Fatalf("the database is not full")
}

// fillVolume leaves members so little space that doctor warns, and enough for etcd to go on. The ballast stays until the end of the runbook.
func (b *runbook) fillVolume(_ *testscript.TestScript, pods []string) {
	for _, pod := range pods {
		b.lab.FillVolume(b.t, b.namespace(), pod, 20<<20)
	}
}

// changeValue changes a value in a member's database, without that member's knowing.
func (b *runbook) changeValue(_ *testscript.TestScript, pods []string) {
	b.fill(b.t)
	for _, pod := range pods {
		b.lab.CorruptDB(b.t, b.namespace(), pod, lab.Corruption{Kind: lab.CorruptValue, From: []byte(soundValue), To: []byte(anotherValue)})
	}
}

// loseVolumes deletes the volumes of members at the same time. Otherwise the cluster would replace one of the members.
func (b *runbook) loseVolumes(_ *testscript.TestScript, pods []string) {
	b.life.expectRestored()
	var down []*lab.Fault
	for _, pod := range pods {
		if b.life != nil { // Only an agent reports that its etcd is running.
			b.running(b.t, pod)
		}
		down = append(down, b.lab.Crash(b.t, b.namespace(), pod, lab.EtcdContainer))
	}
	for _, pod := range pods {
		b.etcd.LoseClaim(b.t, b.ordinal(pod))
	}
	for _, f := range down {
		f.Heal(b.t)
	}
}

// stopNode turns a member's node off until the end of the runbook: its kubelet first, which would start containers again. The page calls
// the node node-2.
func (b *runbook) stopNode(ts *testscript.TestScript, pods []string) {
	if len(pods) != 1 {
		ts.Fatalf("usage: stop-node POD")
	}
	node := b.etcd.GetPod(b.t, pods[0]).Spec.NodeName
	b.names["node-2"] = node
	b.lab.StopComponent(b.t, "kubelet-"+node)
	there, err := b.lab.Client().CoreV1().Pods(b.namespace()).List(b.t.Context(), metav1.ListOptions{FieldSelector: "spec.nodeName=" + node})
	ts.Check(err)
	for _, pod := range there.Items {
		for _, c := range pod.Spec.Containers {
			b.lab.Kill(b.t, b.namespace(), pod.Name, c.Name, syscall.SIGKILL)
		}
	}
}

// issue writes a new certificate of etcd's servers to files, as a certificate manager does.
func (b *runbook) issue(ts *testscript.TestScript, args []string) {
	if len(args) != 1 {
		ts.Fatalf("usage: issue DURATION")
	}
	valid, err := time.ParseDuration(args[0])
	ts.Check(err)
	pair, ca := b.etcd.IssueServer(b.t, time.Now().Add(valid))
	for name, data := range map[string][]byte{"tls.crt": pair.Cert, "tls.key": pair.Key, "ca.crt": ca} {
		ts.Check(os.WriteFile(filepath.Join(b.dir, name), data, 0o600))
	}
}
