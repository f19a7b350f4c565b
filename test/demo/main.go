// Command demo shows the product on a real cluster. It installs it, moves a plain StatefulSet with data to other volumes, and deletes the old ones.
// It then bootstraps an etcd that agents run, freezes one member, and deletes the data of another. After each step it checks the published status.
//
// It begins with an etcd of three processes on this machine, which needs no Kubernetes. It then brings up the lab. A
// cluster that ETCDMEMBER_TEST_CONTEXT names instead must have the images on its nodes: see docs/contribute/test-on-your-cluster.md.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"time"
)

const (
	namespace = "etcdmember-demo"
	cluster   = "main"
	replicas  = 3
	frozenFor = 30 * time.Second
	// seenWithin is how soon the status must show a frozen member, and its recovery.
	seenWithin = 10 * time.Second
	// backWithin is how soon a member without data must be a voter again: with a new pod and volume, and a copy of the database.
	backWithin = 3 * time.Minute
)

func main() {
	keep := flag.Bool("keep", false, "keep the demo's namespace and controller")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	d := &demo{started: time.Now()}
	switch err := d.run(ctx, *keep); {
	case errors.Is(err, errNoCluster):
		d.say("The first part is done, and " + err.Error())
		fmt.Print(howToContinue)
	case err != nil:
		fmt.Fprintf(os.Stderr, "demo: %v\n", err)
		os.Exit(1)
	}
}

type demo struct {
	started time.Time
	// own is set if the cluster is the user's, not the lab.
	own bool
	lab string
}

func (d *demo) run(ctx context.Context, keep bool) error {
	if err := d.cluster(ctx); err != nil {
		return err
	}
	d.say("Install the controller. It works only on the demo's namespace")
	if err := d.show(ctx, "kubectl", "etcdmember", "install", "-n", namespace+"-system", "--image=etcdmember.local/controller:dev",
		"--agent-image=etcdmember.local/agent:dev", "--controller-args=--namespaces="+namespace, "--force-conflicts", "--wait=false"); err != nil {
		return err
	}
	if !keep {
		defer d.cleanUp()
	}
	if err := d.quiet(ctx, nil, "kubectl", "delete", "namespace", namespace, "--ignore-not-found", "--timeout=120s"); err != nil {
		return err
	}
	if err := d.quiet(ctx, nil, "kubectl", "create", "namespace", namespace); err != nil {
		return err
	}
	if err := d.movePlain(ctx); err != nil {
		return err
	}
	return d.withAgent(ctx)
}

// movePlain moves an etcd without our agent to smaller volumes, of another class where one is known.
func (d *demo) movePlain(ctx context.Context) error {
	d.say("Start a plain StatefulSet of etcd, with nothing of ours in it, and write a key")
	if err := d.show(ctx, "kubectl", "apply", "-n", namespace, "-f", "config/samples/plain.yaml"); err != nil {
		return err
	}
	if err := d.quiet(ctx, nil, "kubectl", "rollout", "status", "-n", namespace, "sts/plain", "--timeout=180s"); err != nil {
		return err
	}
	if err := d.show(ctx, "kubectl", "exec", "-n", namespace, "plain-0", "--", "etcdctl", "put", "greeting", "hello"); err != nil {
		return err
	}
	d.say("Move it to other volumes while it serves")
	roll := []string{"etcdmember", "roll-volumes", "-n", namespace, "plain", "--size=1Gi", "--soak=5s", "--yes", "--timeout=10m"}
	if !d.own {
		roll = append(roll, "--storage-class=lab-expandable")
	}
	if err := d.show(ctx, "kubectl", roll...); err != nil {
		return err
	}
	d.say("Read the key back")
	read := []string{"exec", "-n", namespace, "plain-2", "--", "etcdctl", "get", "greeting", "--print-value-only"}
	value, err := exec.CommandContext(ctx, "kubectl", read...).Output()
	fmt.Printf("$ kubectl %s\n%s", strings.Join(read, " "), value)
	if err != nil || string(value) != "hello\n" {
		return errors.Join(fmt.Errorf("the key's value is %q after the roll", value), err)
	}
	if err := d.show(ctx, "kubectl", "etcdmember", "status", "-n", namespace, "plain", "--live", "--exit-code"); err != nil {
		return err
	}
	d.say("Delete the old volumes, which the roll has kept, with their storage")
	return d.show(ctx, "kubectl", "etcdmember", "archive", "prune", "-n", namespace, "plain", "--older-than=0", "--live", "--yes")
}

// withAgent shows what the agent adds.
func (d *demo) withAgent(ctx context.Context) error {
	d.say("For those who want it, the agent: start the pods of an etcd with TLS, each run by one")
	if err := d.secrets(ctx); err != nil {
		return err
	}
	if err := d.quiet(ctx, nil, "kubectl", "apply", "--server-side", "-k", "test/demo/manifests"); err != nil {
		return err
	}

	d.say("No member starts: a new cluster needs EtcdMembers and a bootstrap permit")
	if err := d.waiting(ctx); err != nil {
		return errors.Join(err, d.show(ctx, "kubectl", "get", "pods", "-n", namespace, "-o", "wide"))
	}
	d.say("Create an EtcdMember for each replica, with the bootstrap permit")
	if err := d.show(ctx, "kubectl", "etcdmember", "adopt", "-n", namespace, "--bootstrap", "sts/"+cluster); err != nil {
		return err
	}
	if err := d.show(ctx, "kubectl", "wait", "-n", namespace, "--for=condition=Ready", "--timeout=180s", "etcdmembers.druid.gardener.cloud", "--all"); err != nil {
		return errors.Join(err, d.show(ctx, "kubectl", "get", "pods,etcdmembers.druid.gardener.cloud", "-n", namespace, "-o", "wide"))
	}

	d.say("The members as kubectl shows them, and the plugin's verdict")
	if err := d.show(ctx, "kubectl", "get", "etcdmembers.druid.gardener.cloud", "-n", namespace); err != nil {
		return err
	}
	s, err := d.until(ctx, "be healthy", 60*time.Second, status.healthy)
	if err != nil {
		return err
	}
	if err := d.status(ctx); err != nil {
		return err
	}
	if s, err = d.freeze(ctx, s); err != nil {
		return err
	}
	return d.lose(ctx, s)
}

// waiting shows that the agents run, and what they wait for.
func (d *demo) waiting(ctx context.Context) error {
	var pods []string
	for i := range replicas {
		pods = append(pods, fmt.Sprintf("pod/%s-%d", cluster, i))
	}
	// The pods exist a moment after the StatefulSet.
	for _, state := range []string{"create", "jsonpath={.status.phase}=Running"} {
		if err := d.quiet(ctx, nil, "kubectl", append([]string{"wait", "-n", namespace, "--for=" + state, "--timeout=120s"}, pods...)...); err != nil {
			return err
		}
	}
	if err := d.show(ctx, "kubectl", "get", "pods", "-n", namespace); err != nil {
		return err
	}
	return d.show(ctx, "kubectl", "logs", "-n", namespace, cluster+"-0", "-c", "etcd", "--tail=3")
}
