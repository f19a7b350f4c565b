package cluster

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

var allHabits = []lab.Habit{lab.AcceptingSidecar, lab.LoweredLimits, lab.RequiredProbes, lab.ChangesOnUpdate}

// TestAllHabits copies and restores a single member in a namespace that has all habits of platforms at once.
func TestAllHabits(t *testing.T) {
	tier.In(t, tier.Lab)
	t.Parallel()
	beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 1})).runUndisturbed(allHabits...)
}

// runUndisturbed is like runTasksWith, but no helper pod may be lost. A task repeats the work of such a pod, so its success proves less.
func (j *journey) runUndisturbed(habits ...lab.Habit) {
	j.runTasksWith(habits...)
	if evictions := j.kubectl("get", "events", "--field-selector=reason=Evicted", "-o", "jsonpath={..message}"); evictions != "" {
		j.t.Errorf("a kubelet has evicted pods: %s", evictions)
	}
	if j.reportsLoss() {
		j.t.Error("a step says that a helper pod was lost")
	}
}

func (j *journey) reportsLoss() bool {
	return strings.Contains(j.kubectl("get", "events", "-o", "jsonpath={..message}"), "was lost")
}

// runTasksWith gives the namespace habits, and then runs every task that depends on helper pods.
func (j *journey) runTasksWith(habits ...lab.Habit) {
	if slices.Contains(habits, lab.LoweredLimits) {
		j.limitEphemeralStorage()
		j.kubectl("rollout", "status", j.Ref, "--timeout=5m")
		j.WaitReady(j.t)
	}
	for _, habit := range habits {
		j.Lab.AddHabit(j.t, j.Namespace, habit)
	}
	run := func(command string) {
		j.t.Helper()
		if command += taskFlags; slices.Contains(habits, lab.ChangesOnUpdate) {
			j.followFinalizerAdvice(command)
		}
		j.run(command, 0)
		j.WaitReady(j.t)
	}
	writes := j.Record(j.t)
	run("roll-volumes " + j.Ref + " --renew --method=copy --allow-downtime --soak=1s")
	if j.Replicas() > 1 {
		run(fmt.Sprintf("replace %s %s --soak=1s", j.Ref, j.Member(j.Pods()[1])))
	}
	writes.Check(j.t)
	j.restoreFromOneVolume()
}

func (j *journey) limitEphemeralStorage() {
	j.kubectl("set", "resources", j.Ref, "--requests=ephemeral-storage=1Gi", "--limits=ephemeral-storage=1Gi")
}

// followFinalizerAdvice checks that a command is refused before its first change, and runs the advised fix.
func (j *journey) followFinalizerAdvice(command string) {
	j.t.Helper()
	claims := j.kubectl("get", "pvc", "-o", "name")
	out := j.run(command, 3, "a mutating webhook")
	fix := regexp.MustCompile(`kubectl (patch pod .*? -p) '\{}'`).FindStringSubmatch(out)
	if now := j.kubectl("get", "pvc", "-o", "name"); fix == nil || now != claims {
		j.t.Fatalf("the refusal names no fix, or the PVCs have changed from %q to %q", claims, now)
	}
	j.Lab.Kubectl(j.t, append(strings.Fields(fix[1]), "{}")...)
}

// restoreFromOneVolume stops the cluster, and restores the data of the first member. That data is archived if there is no other member.
func (j *journey) restoreFromOneVolume() {
	j.t.Helper()
	pods := j.Pods()
	j.put("kept", pods[0])
	command := "restore " + j.Ref + " --allow-data-loss --yes --timeout=10m"
	if len(pods) == 1 {
		command += " --from archive=" + j.loseClaims()[0]
	} else {
		j.Hibernate(j.t)
		j.kubectl("delete", "pvc", j.Claims(pods[1])[0], j.Claims(pods[2])[0])
		command += " --from member=" + j.Member(pods[0])
	}
	j.run(command, 0, "the cluster is restored")
	j.Wake(j.t)
	j.wantKey("kept")
	if j.kubectl("get", e2e.TasksCRD, "-o", "jsonpath={.items[*].status.restore.made.revision}") == "" {
		j.t.Error("the restore has passed its point of no return without the sender's report")
	}
}
