package main

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// The names in config/samples/plain.yaml.
const plain = "plain"

var plainPods = []string{"plain-0", "plain-1", "plain-2"}

// These patterns select the text that the demo shows. No check depends on them.
var (
	taskSummary = regexp.MustCompile(`^ *(Change|Downtime|Source|Data loss|Longest gap|Data): .*|.*: done in \w+|^task/.*Succeeded[^.]*`)
	verdict     = regexp.MustCompile(`^sts/[^;]*`)
)

// onPlain returns kubectl's arguments for a command of the plugin on the demo's etcd.
func onPlain(command string, flags ...string) []string {
	return slices.Concat([]string{"etcdmember"}, strings.Fields(command), []string{plain, "-n", namespace}, flags)
}

func (d *demo) tellStory(ctx context.Context) error {
	var written []string
	check := func(ctx context.Context) error { return readBack(ctx, written) }
	roll := func(ctx context.Context) (err error) {
		written, err = writeDuring(ctx, func() error { return d.roll(ctx) })
		return err
	}
	for _, step := range []func(context.Context) error{
		deleteNamespace, d.startPlain, d.inspect, roll, check, d.showArchives, d.loseQuorum, d.restore, check,
	} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (d *demo) startPlain(ctx context.Context) error {
	if err := silent(ctx, "kubectl", "create", "namespace", namespace); err != nil {
		return err
	}
	if err := d.quiet(ctx, nil, "kubectl", "apply", "-n", namespace, "-f", "config/samples/plain.yaml"); err != nil {
		return err
	}
	return silent(ctx, "kubectl", "rollout", "status", "-n", namespace, "sts/"+plain, "--timeout=5m")
}

func (d *demo) inspect(ctx context.Context) error {
	d.say("Check the cluster's health, and create an EtcdMember for each member")
	if err := awaitVerdict(ctx, "Healthy"); err != nil {
		return err
	}
	if err := d.show(ctx, "kubectl", onPlain("status")...); err != nil {
		return err
	}
	if err := d.quiet(ctx, nil, "kubectl", onPlain("adopt")...); err != nil {
		return err
	}
	if err := silent(ctx, "kubectl", "wait", "-n", namespace, "--for=condition=Ready", "--timeout=3m", "etcdmembers", "--all"); err != nil {
		return err
	}
	return d.show(ctx, "kubectl", "get", "etcdmembers", "-n", namespace)
}

// roll moves the members to smaller volumes, of another class where one is known.
func (d *demo) roll(ctx context.Context) error {
	d.say("Move the members to other volumes while a client writes")
	if !d.verbose {
		fmt.Println("From here on, the demo shows only the main lines of long outputs.")
	}
	command := onPlain("roll-volumes", "--size=1Gi", "--soak=5s", "--yes", "--timeout=10m")
	if !d.own {
		command = append(command, "--storage-class=lab-expandable")
	}
	return d.excerpt(ctx, taskSummary, command...)
}

func (d *demo) showArchives(ctx context.Context) error {
	d.say("The roll has archived the old volumes, from which you could restore the cluster")
	return d.show(ctx, "kubectl", onPlain("archive list")...)
}

func (d *demo) loseQuorum(ctx context.Context) error {
	d.say("Lose the quorum: two of the three members lose their pods and volumes")
	if err := d.quiet(ctx, nil, "kubectl", "delete", "pvc", "-n", namespace, "data-plain-1", "data-plain-2", "--wait=false"); err != nil {
		return err
	}
	if err := d.quiet(ctx, nil, "kubectl", "delete", "pod", "-n", namespace, "plain-1", "plain-2"); err != nil {
		return err
	}
	if err := awaitVerdict(ctx, "Unhealthy"); err != nil {
		return err
	}
	return d.excerpt(ctx, verdict, onPlain("status", "--live")...)
}

func (d *demo) restore(ctx context.Context) error {
	d.say("Restore the cluster from the remaining data")
	if err := d.excerpt(ctx, taskSummary, onPlain("restore", "--yes", "--timeout=10m")...); err != nil {
		return err
	}
	if err := awaitVerdict(ctx, "Healthy"); err != nil {
		return err
	}
	return d.excerpt(ctx, verdict, onPlain("status", "--live")...)
}

func awaitVerdict(ctx context.Context, want string) error {
	command := append([]string{"kubectl"}, onPlain("status", "--live")...)
	_, err := poll(ctx, command, "become "+want, 3*time.Minute, func(s status) bool { return s.Verdict == want })
	return err
}
