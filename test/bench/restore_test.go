package bench

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// restoredMiB is the size of the keys of the cluster that is restored.
const restoredMiB = 2048

// BenchmarkRestore restores a cluster of which two of three members are corrupt. Its rivals have a snapshot at hand: a script that restores all members in
// place, and 'etcdutl snapshot restore' of one. Targets for the first write: 1.5 times the script, and with 2 GiB 5 times etcdutl.
func BenchmarkRestore(b *testing.B) {
	for _, mib := range []int{20, restoredMiB} {
		b.Run(fmt.Sprint(mib, "MiB"), func(b *testing.B) { benchmarkRestore(b, mib) })
	}
}

func benchmarkRestore(b *testing.B, mib int) {
	l := lab.Get(b)
	namespace, dir, plugin := withController(b, l)
	e := l.StartEtcd(b, namespace, lab.EtcdOptions{Size: "6Gi", QuotaBytes: 4 << 30})
	fillWith(b, e.Client(b), mib)
	plugin("adopt", "main")
	l.Kubectl(b, "label", "--overwrite", "namespace", namespace, "pod-security.kubernetes.io/enforce=privileged") // for the script's hostPath
	firstWrite := func(restore func()) time.Duration {
		e.WaitReady(b)
		loseTwo(b, l, e)
		served, begun := make(chan time.Duration, 1), time.Now()
		go func() { served <- serves(b, e, begun) }()
		restore()
		return <-served
	}
	var ours, script, etcdutl time.Duration
	for b.Loop() {
		file, restored := filepath.Join(dir, "snapshot.db"), filepath.Join(dir, "restored")
		plugin("snapshot", "main", "--to", file)
		begun := time.Now()
		run(b, apiserver.Binary(b, "etcd37", "etcdutl"), "snapshot", "restore", file, "--data-dir="+restored)
		etcdutl += time.Since(begun)
		run(b, "rm", "-r", restored)
		run(b, "chmod", "644", file)
		shell := l.Image(b, "scripted-etcd")
		script += firstWrite(func() {
			run(b, "env", "KUBECONFIG="+l.Kubeconfig(), "bash", "testdata/restore.sh", l.KubectlPath(), namespace, file, shell)
		})
		run(b, "rm", file)
		ours += firstWrite(func() { plugin("restore", "main", "--yes") })
		b.Log(l.Kubectl(b, "get", "etcdmembertasks", "-n", namespace, "-o", `jsonpath={..creationTimestamp}: {range .items[*].status.steps[*]}{.recordedAt} {.name}, {end}`))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(ours.Seconds()/float64(b.N), "first-write-s")
	b.ReportMetric(script.Seconds()/float64(b.N), "script-s")
	b.ReportMetric(etcdutl.Seconds()/float64(b.N), "etcdutl-s")
	b.ReportMetric(ours.Seconds()/script.Seconds(), "script-ratio")
	b.ReportMetric(ours.Seconds()/etcdutl.Seconds(), "etcdutl-ratio")
}

// discardVolumes has the volumes deleted that restores have kept: they are large, and outlive their namespace.
func discardVolumes(b *testing.B, l *lab.Lab, namespace string) {
	ctx := context.Background()
	names, err := l.TryKubectl(ctx, "get", "pv", "-o", `jsonpath={.items[?(@.spec.claimRef.namespace=="`+namespace+`")].metadata.name}`)
	if err == nil {
		_, err = l.TryKubectl(ctx, append([]string{"patch", "pv", "-p", `{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`}, strings.Fields(names)...)...)
	}
	if err != nil {
		b.Error(err)
	}
}

// fillWith writes keys of that size together. Each is small, because etcd keeps thousands of the last writes in memory.
func fillWith(b *testing.B, client *clientv3.Client, mib int) {
	b.Helper()
	const writers, size = 32, 32 << 10
	value := strings.Repeat("x", size)
	group, ctx := errgroup.WithContext(b.Context())
	for w := range writers {
		group.Go(func() error {
			for i := w; i < mib<<20/size; i += writers {
				if _, err := client.Put(ctx, fmt.Sprint("key/", i), value); err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		b.Fatal(err)
	}
}

// loseTwo corrupts two members at once, so that the third has no quorum.
func loseTwo(b *testing.B, l *lab.Lab, e *lab.Etcd) {
	b.Helper()
	leader := e.Leader(b)
	var frozen []*lab.Fault
	client := e.Client(b, leader)
	if _, err := client.Get(b.Context(), "unapplied"); err != nil {
		b.Fatal(err)
	}
	for _, pod := range e.Pods() {
		if pod != leader {
			frozen = append(frozen, l.Freeze(b, e.Namespace, pod, lab.EtcdContainer))
		}
	}
	// The slower case: the survivor's log has a write that its database lacks.
	ctx, cancel := context.WithTimeout(b.Context(), time.Second)
	defer cancel()
	if _, err := client.Put(ctx, "unapplied", ""); err == nil {
		b.Fatal("a write was acknowledged without a quorum")
	}
	for i, pod := range e.Pods() {
		if pod != leader {
			l.CorruptClaim(b, e.Namespace, e.Claim(i), lab.Corruption{Kind: lab.CorruptMeta, Path: lab.DBPath})
			l.Kill(b, e.Namespace, pod, lab.EtcdContainer, syscall.SIGKILL)
		}
	}
	for _, f := range frozen {
		f.Heal(b)
	}
}

// serves waits until a write is acknowledged, and returns how long after begun that was. Each attempt connects anew: a client that has failed
// for a minute waits longer and longer between its own attempts.
func serves(b *testing.B, e *lab.Etcd, begun time.Time) time.Duration {
	for b.Context().Err() == nil && !writesWithin(b, e, time.Second) {
		time.Sleep(100 * time.Millisecond)
	}
	return time.Since(begun)
}

func writesWithin(b *testing.B, e *lab.Etcd, timeout time.Duration) bool {
	client := e.Client(b)
	defer client.Close()
	ctx, cancel := context.WithTimeout(b.Context(), timeout)
	defer cancel()
	_, err := client.Put(ctx, "served", "")
	return err == nil
}

// insideKubeconfig writes the lab's kubeconfig with the API server's address in the lab's network.
func insideKubeconfig(b *testing.B, l *lab.Lab, dir string) string {
	b.Helper()
	slices, err := l.Client().DiscoveryV1().EndpointSlices(metav1.NamespaceDefault).List(b.Context(), metav1.ListOptions{LabelSelector: discoveryv1.LabelServiceName + "=kubernetes"})
	if err != nil || len(slices.Items) == 0 {
		b.Fatalf("the API server's address is unknown: %v", err)
	}
	config, err := clientcmd.LoadFromFile(l.Kubeconfig())
	if err != nil {
		b.Fatal(err)
	}
	s := slices.Items[0]
	for _, cluster := range config.Clusters {
		cluster.Server = fmt.Sprintf("https://%s:%d", s.Endpoints[0].Addresses[0], *s.Ports[0].Port)
	}
	path := filepath.Join(dir, "kubeconfig")
	if err := clientcmd.WriteToFile(*config, path); err != nil {
		b.Fatal(err)
	}
	return path
}

// startInside runs a program in the lab's network until the benchmark ends.
func startInside(b *testing.B, l *lab.Lab, namespace, program string, args ...string) {
	b.Helper()
	dir := filepath.Dir(program)
	command := append(append(enter(b, l, namespace, dir), program, "--kubeconfig="+insideKubeconfig(b, l, dir)), args...)
	cmd := exec.Command(command[0], command[1:]...)
	log, err := os.Create(program + ".log")
	if err != nil {
		b.Fatal(err)
	}
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = log, log, apiserver.DieWithParent()
	cmd.SysProcAttr.Setpgid = true // what enters the lab's network does not pass signals on
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM)
		_ = cmd.Wait()
		if b.Failed() {
			text, _ := os.ReadFile(log.Name())
			b.Logf("the controller said:\n%s", text)
		}
		_ = log.Close()
	})
}

// enter is the command that runs others in the lab's network, with the names that a pod of the namespace knows. dir has files for it.
func enter(b *testing.B, l *lab.Lab, namespace, dir string) []string {
	b.Helper()
	dns, err := l.Client().CoreV1().Services(metav1.NamespaceSystem).Get(b.Context(), "kube-dns", metav1.GetOptions{})
	if err != nil {
		b.Fatal(err)
	}
	resolv := filepath.Join(dir, "resolv.conf")
	const domain = "svc.cluster.local"
	// As the kubelet writes it.
	text := fmt.Sprintf("search %s.%s %s cluster.local\nnameserver %s\noptions ndots:5\n", namespace, domain, domain, dns.Spec.ClusterIP)
	if err := os.WriteFile(resolv, []byte(text), 0o644); err != nil {
		b.Fatal(err)
	}
	// The lab's own copy of its command is the one that fits it. The names are for this command alone.
	return []string{
		filepath.Join(filepath.Dir(l.KubectlPath()), "lab"), "exec", "--",
		"unshare", "--mount", "sh", "-c", `mount --bind "$1" /etc/resolv.conf && shift && exec "$@"`, "sh", resolv,
	}
}
