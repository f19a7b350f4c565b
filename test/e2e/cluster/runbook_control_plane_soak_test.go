//go:build soak

package cluster

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRunbookControlPlane follows the pages about Kubernetes' own etcd, and the steps that doctor prints, on three machines with static pods as
// kubeadm writes them. A fourth has the API server, which stores its objects in that etcd.
func TestRunbookControlPlane(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	c := startStaticPods(t, "cp-1", "cp-2", "cp-3")
	for _, name := range controlPlaneRunbooks {
		if !t.Run(name, func(t *testing.T) { c.follow(t, name) }) {
			return // the cluster is as nobody knows
		}
	}
}

// TestRunbookDamagedData follows the page about a single member that can't start, below an API server.
func TestRunbookDamagedData(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	startStaticPods(t, "cp-1").follow(t, "control-plane-damaged-data")
}

// staticPods are the machines by their names.
type staticPods map[string]*lab.Machine

const etcdManifest = `apiVersion: v1
kind: Pod
metadata: {name: etcd, namespace: kube-system, labels: {component: etcd, tier: control-plane}}
spec:
  hostNetwork: true
  securityContext: {runAsUser: 0}
  containers:
  - command:
    - etcd
    - --advertise-client-urls=https://ADDRESS:2379
    - --cert-file=/etc/kubernetes/pki/etcd/server.crt
    - --client-cert-auth=true
    - --data-dir=/var/lib/etcd
    - --election-timeout=3000
    - --initial-advertise-peer-urls=https://ADDRESS:2380
    - --initial-cluster=PEERS
    - --key-file=/etc/kubernetes/pki/etcd/server.key
    - --listen-client-urls=https://127.0.0.1:2379,https://ADDRESS:2379
    - --listen-metrics-urls=http://127.0.0.1:2381
    - --listen-peer-urls=https://ADDRESS:2380
    - --name=NAME
    - --peer-cert-file=/etc/kubernetes/pki/etcd/server.crt
    - --peer-client-cert-auth=true
    - --peer-key-file=/etc/kubernetes/pki/etcd/server.key
    - --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
    - --quota-backend-bytes=16777216
    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
    name: etcd
    image: IMAGE
    readinessProbe: {httpGet: {host: 127.0.0.1, path: /readyz, port: 2381}, periodSeconds: 2, timeoutSeconds: 15}
    volumeMounts: [{name: data, mountPath: /var/lib/etcd}, {name: certs, mountPath: /etc/kubernetes/pki/etcd}]
  volumes:
  - {name: data, hostPath: {path: /var/lib/etcd, type: DirectoryOrCreate}}
  - {name: certs, hostPath: {path: /etc/kubernetes/pki/etcd}}
`

// machineFiles are in the folder that all machines have in their PATH.
var machineFiles = map[string]string{
	"kubeconfig": `---
{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
clusters: [{name: c, cluster: {server: "https://10.40.0.10:6443", certificate-authority: ca.crt}}],
users: [{name: u, user: {client-certificate: server.crt, client-key: server.key}}]}`,
	"ctl": `#!/bin/sh
exec etcdctl --endpoints https://127.0.0.1:2379 --cacert $SHARED/ca.crt --cert $SHARED/server.crt --key $SHARED/server.key "$@"`,
	"start-apiserver": `#!/bin/sh
cd $SHARED
kube-apiserver --etcd-servers $(cat endpoints) --etcd-compaction-interval 0 \
  --etcd-cafile ca.crt --etcd-certfile server.crt --etcd-keyfile server.key --tls-cert-file server.crt --tls-private-key-file server.key --client-ca-file ca.crt \
  --service-account-issuer https://kubernetes.default.svc --service-account-key-file server.crt --service-account-signing-key-file server.key \
  --advertise-address 10.40.0.10 --kubelet-preferred-address-types InternalIP --enable-priority-and-fairness=false >/var/log/apiserver.log 2>&1 &
echo $! >/run/apiserver.pid`,
	// As on kubeadm's first node, the manifest then names only its own member: without data, that begins an empty cluster.
	"damage-first-node": `#!/bin/sh -e
cd /etc/kubernetes
mv manifests/etcd.yaml .
while ss -Hltn sport = :2380 | grep -q .; do sleep 1; done
sleep 2
dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 count=2 conv=notrunc
sed -i -e /initial-cluster-state/d -e 's|--initial-cluster=.*|--initial-cluster=cp-1=https://10.40.0.11:2380|' etcd.yaml
mv etcd.yaml manifests`,
}

func startStaticPods(t *testing.T, names ...string) staticPods {
	machines, c := lab.Get(t).StartMachines(t, append([]string{"api"}, names...)...), staticPods{}
	shared, addresses := machines[0].Shared, []string{"127.0.0.1"}
	write := func(name, text string) {
		e2e.NoError(t, os.WriteFile(filepath.Join(shared, name), []byte(text), 0o700))
	}
	e2e.BuildCommand(t, shared, "kubectl-etcdmember")
	for _, m := range machines {
		c[m.Name], addresses = m, append(addresses, m.Address)
	}
	ca, err := pki.NewAuthority("control-plane")
	e2e.NoError(t, err)
	pair, err := ca.Issue(pki.Subject{CommonName: "admin", Organizations: []string{"system:masters"}, Names: addresses, Server: true, Client: true})
	e2e.NoError(t, err)
	write("ca.crt", string(ca.Cert))
	write("server.crt", string(pair.Cert))
	write("server.key", string(pair.Key))
	for name, text := range machineFiles {
		write(name, text+"\n")
	}
	var peers, endpoints []string
	for _, m := range machines[1:] {
		peers, endpoints = append(peers, m.Name+"=https://"+m.Address+":2380"), append(endpoints, "https://"+m.Address+":2379")
	}
	write("endpoints", strings.Join(endpoints, ","))
	for _, m := range machines[1:] {
		write("etcd.yaml", strings.NewReplacer("PEERS", strings.Join(peers, ","), "ADDRESS", m.Address, "NAME", m.Name, "IMAGE", m.StartKubelet(t, "etcd:3.6")).Replace(etcdManifest))
		m.Run(t, "cd /etc/kubernetes && mkdir -p pki/etcd && cp $SHARED/ca.crt $SHARED/server.* pki/etcd && cp $SHARED/etcd.yaml manifests")
	}
	retryOn(t, c["cp-1"], "ctl put canary alive || ! tail /var/log/kubelet.log /var/log/pods/*/etcd/*")
	c["api"].Run(t, "start-apiserver")
	retryOn(t, c["api"], "kubectl wait -n kube-system --for condition=Ready pod/etcd-"+strings.Join(names, " pod/etcd-")+" || ! tail /var/log/apiserver.log")
	return c
}

func retryOn(t *testing.T, m *lab.Machine, script string) (out string) {
	t.Helper()
	e2e.WaitFor(t, 3*time.Minute, script, func(ctx context.Context) (err error) {
		if out, err = m.Try(ctx, script); err != nil {
			time.Sleep(2 * time.Second) // each try starts several programs
		}
		return err
	})
	return out
}

// stepCommand is a command below a numbered step of doctor's.
var stepCommand = regexp.MustCompile(`(?m)^(?: {9}| {13})(\S.*)$`)

// follow follows a page. Its script can go 'on MACHINE', 'power-off MACHINE', run a script 'until' it succeeds, and 'take-steps' that were last shown.
func (c staticPods) follow(t *testing.T, name string) {
	b, at := newRunbook(t, runbooks+name, "etcd", "", "etcd"), c["cp-1"]
	b.shell = at.Shell()
	b.own = map[string]func(*testscript.TestScript, bool, []string){
		"on":          func(_ *testscript.TestScript, _ bool, args []string) { at = c[args[0]]; b.shell = at.Shell() },
		"power-off":   func(_ *testscript.TestScript, _ bool, args []string) { c[args[0]].PowerOff() },
		"until":       func(_ *testscript.TestScript, _ bool, args []string) { b.shown = retryOn(t, at, args[0]) },
		"shows-steps": func(ts *testscript.TestScript, _ bool, _ []string) { ts.Check(checkPageShowsSteps(b)) },
		"take-steps": func(ts *testscript.TestScript, _ bool, _ []string) {
			ts.Check(takeSteps(b))
		},
	}
	b.run(at.Shared)
	retryOn(t, c["cp-1"], "ctl get canary | grep alive && ctl put written after")
}

// checkPageShowsSteps requires that the page has each command that doctor has printed, except for kubeadm's. The page cannot know the member's
// address, so the steps are checked and taken with the loopback address.
func checkPageShowsSteps(b *runbook) error {
	b.shown = strings.ReplaceAll(b.shown, "--endpoints https://10.40.0.11:", "--endpoints https://127.0.0.1:")
	for _, found := range stepCommand.FindAllStringSubmatch(b.shown, -1) {
		if !strings.HasPrefix(found[1], "kubeadm ") && !strings.Contains(string(b.page().Data), "\n"+found[1]+"\n") {
			return fmt.Errorf("the page lacks the command %s", found[1])
		}
	}
	return nil
}

// takeSteps runs the commands of the first procedure in what doctor has printed, except kubeadm, which the lab lacks, and the question to
// other members, whose machines the test has turned off.
func takeSteps(b *runbook) error {
	procedures := regexp.MustCompile(`\n +1\. `).Split(b.shown, -1)
	if len(procedures) < 2 {
		return fmt.Errorf("doctor has printed no steps:\n%s", b.shown)
	}
	for _, found := range stepCommand.FindAllStringSubmatch(procedures[1], -1) {
		if strings.HasPrefix(found[1], "kubeadm ") || strings.Contains(found[1], "URLS_OF_ALL_MEMBERS") {
			continue
		}
		out, err := b.enter(found[1])
		b.t.Logf("$ %s\n%s", found[1], out)
		if err != nil {
			return fmt.Errorf("%s: %w", found[1], err)
		}
	}
	return nil
}
