package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// This file damages one member beside a healthy quorum. Only replace repairs such a member, so another task must name that repair and give way.

// loseOtherVolume deletes the volume of the member after the victim. A running task is paused meanwhile, so that the scenario keeps the quorum.
func loseOtherVolume(r *run, victim *corev1.Pod) func() {
	if r.step.At != before && r.plugin(r.ctx, "rollout", "pause", setRef, "--timeout=3m").code == succeeded {
		defer r.plugin(r.ctx, "rollout", "resume", setRef, "--wait=false")
	}
	r.await("all members serve", r.serves)
	members, _ := r.pods()
	ordinal := (1 + slices.IndexFunc(members, func(p *corev1.Pod) bool { return p.Name == victim.Name })) % r.Members
	r.loseVolume(ordinal)
	r.broken = podName(ordinal)
	return nil
}

// loseVolume deletes a member's PVC and pod, and waits until etcd has tried to start on the empty volume.
func (r *run) loseVolume(ordinal int) {
	// An election would interrupt the writer, and judgeQuorum would blame the task.
	if !r.isTroubled {
		r.lead((ordinal + 1) % r.Members)
	}
	old, err := r.podCache.Get(podName(ordinal))
	r.must(old, err)
	claim, err := r.core.PersistentVolumeClaims(r.ns).Get(r.ctx, claimName(ordinal), get)
	r.must(claim, err)
	// A PVC that is created within 10 seconds of the other PVCs looks like a part of the cluster's first start.
	time.Sleep(time.Until(claim.CreationTimestamp.Add(15 * time.Second)))
	r.must(nil, r.core.PersistentVolumeClaims(r.ns).Delete(r.ctx, claimName(ordinal), remove))
	delete(r.claims, ordinal)
	r.deletePods(old)
	r.await("etcd starts on the empty volume", func(context.Context) error {
		pod, err := r.podCache.Get(old.Name)
		if err != nil || len(pod.Status.ContainerStatuses) == 0 {
			return errors.Join(errors.New("the pod has no container"), err)
		}
		status := pod.Status.ContainerStatuses[0]
		if staysUp := running(pod) && time.Since(status.State.Running.StartedAt.Time) > 10*time.Second; !staysUp && status.RestartCount < 2 {
			return fmt.Errorf("etcd has restarted %d times", status.RestartCount)
		}
		return nil
	})
}

// repairAfter repairs the broken member after a command has ended. A command that has not succeeded must name the repair.
func (r *run) repairAfter(out output) {
	command := advised("replace", out.stdout+out.stderr)
	if command == nil {
		if out.code != succeeded {
			r.fault(Untrue, "%s has lost its volume, and the command ends with exit code %d without naming a repair: %s", r.broken, out.code, out.lastLine())
		}
		command = []string{"replace", setRef, r.broken}
	}
	r.repair(command)
}

// repair runs the command that is to repair the broken member. The command must succeed, also while another task waits.
func (r *run) repair(command []string) {
	step, member := r.step, r.broken
	r.step, r.broken = Step{Do: step.Do}, ""
	out := r.follow(append(r.rollFlags(command...), "--yes", patiently), 2)
	r.step, r.repaired = step, out.code == succeeded
	if !r.repaired {
		r.fault(Stuck, "the repair %v of %s ends with exit code %d: %s", command, member, out.code, out.lastLine())
	}
}

// replaceDiverged replaces a member that serves, and returns a value that nobody wrote.
func (r *run) replaceDiverged() {
	r.damaged = true
	corruptValue(r, nil)
	if !r.command(r.rollFlags("replace", setRef, podName(r.Members-1))...) {
		return
	}
	r.require(DataLost, func(ctx context.Context) error {
		right, err := r.membersWith(ctx, soundValue)
		if err == nil && len(right) != r.Members {
			err = fmt.Errorf("only the members %v return the value that was written", right)
		}
		return err
	})
}

// canHaveFounder requires configuration files, because only those give each member its own settings.
func canHaveFounder(c Cluster) bool { return staysEmpty(c) && c.Has("config-file") }

// replaceFounder replaces a member that has bootstrapped a separate, empty cluster after losing its volume.
func (r *run) replaceFounder() {
	const founder = 1
	r.damaged = true
	// The writer avoids the founder, so that the founder's cluster stays empty.
	endpoints := r.writer.client.Endpoints()
	r.writer.client.SetEndpoints(slices.Delete(slices.Clone(endpoints), founder, founder+1)...)
	defer r.writer.client.SetEndpoints(endpoints...)
	r.apply(func(m *manifest) { m.Founder = podName(founder) })
	r.loseVolume(founder)
	r.await("the founder serves alone", func(ctx context.Context) error {
		is, err := r.identityOf(ctx, founder)
		if err == nil && len(is.voters) != 1 {
			err = fmt.Errorf("%s lists the voters %v", podName(founder), is.voters)
		}
		return err
	})
	r.judgeDoctor()
	r.command(r.rollFlags("replace", setRef, podName(founder))...)
	r.apply(func(m *manifest) { m.Founder = "" })
}
