package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// The events in this file do not harm a running cluster. They take effect when a command stops a member or trusts a member's data.

// pendingFlag is a mistake in the template, which no pod has yet.
func pendingFlag(name string, value any) event {
	mistakes := map[bool]map[string]any{true: {name: value}}
	return event{
		at: beforehand, named: name,
		needs: func(c Cluster) bool { return onDelete(c) && !c.Has("config-file") },
		begin: func(r *run, _ *corev1.Pod) func() {
			return r.pend(func(m *manifest, pending bool) { m.Mistakes = mistakes[pending] })
		},
	}
}

// pendingCrash is a mistake in the template that only etcd detects, when it starts.
func pendingCrash() event {
	e := pendingFlag("log-level", "verbose")
	e.named, e.undetectable = "verbose|template", true
	return e
}

// withdrawImage makes the replacement pods pull their image. The lab has no registry, so the pull fails as it does for a withdrawn image.
func withdrawImage(r *run, _ *corev1.Pod) func() {
	return r.pend(func(m *manifest, pending bool) { m.PullsAlways = pending })
}

func pendVersion(r *run, _ *corev1.Pod) func() {
	images := map[bool]string{false: r.image(), true: r.imageOf("etcd:" + lab.Etcd36)}
	if r.Has("older-etcd") {
		images[true] = r.imageOf("etcd:" + lab.Etcd37)
	}
	return r.pend(func(m *manifest, pending bool) { m.Image = images[pending] })
}

// pend changes the pod template, and returns a function that reverts the change.
func (r *run) pend(set func(m *manifest, pending bool)) func() {
	r.outdate(func(m *manifest) { set(m, true) })
	return func() {
		r.followTemplate()
		r.owner.edit(func(m *manifest) { set(m, false) })
		r.tryOwner()
	}
}

func tightenPodSecurity(r *run, _ *corev1.Pod) func() {
	const label = "pod-security.kubernetes.io/enforce"
	r.lab.Kubectl(r.t, "label", "namespace", r.ns, label+"=restricted")
	return func() { r.lab.Kubectl(r.t, "label", "namespace", r.ns, label+"-") }
}

const variablesSecret = "variables"

func (r *run) createVariables() {
	secret := &corev1.Secret{Name: variablesSecret, StringData: map[string]string{"TEAM": "a"}}
	r.must(r.core.Secrets(r.ns).Create(r.ctx, secret, create))
}

func deleteSecret(r *run, _ *corev1.Pod) func() {
	r.must(nil, r.core.Secrets(r.ns).Delete(r.ctx, variablesSecret, remove))
	return r.createVariables
}

// limitPods permits one pod less than there are members.
func limitPods(r *run, _ *corev1.Pod) func() {
	quotas, hard := r.core.ResourceQuotas(r.ns), corev1.ResourceList{corev1.ResourcePods: resource.MustParse(fmt.Sprint(r.Members - 1))}
	r.must(quotas.Create(r.ctx, &corev1.ResourceQuota{Name: setName, Spec: corev1.ResourceQuotaSpec{Hard: hard}}, create))
	r.await("the quota counts", func(ctx context.Context) error {
		quota, err := quotas.Get(ctx, setName, get)
		if err == nil && len(quota.Status.Used) == 0 {
			err = errors.New("it has no status")
		}
		return err
	})
	return func() { r.must(nil, quotas.Delete(r.ctx, setName, remove)) }
}

const canaryKey, soundValue, wrongValue = "canary", "the value that was written", "a value which nobody wrote"

// corruptValue changes a value in the database of the leader, from which new members get their data. The returned function checks that the
// value has not spread, and repairs the value.
func corruptValue(r *run, _ *corev1.Pod) func() {
	victim := r.Members - 1 // the replace action uses the first member
	r.lead(victim)
	r.await("the value is written", func(ctx context.Context) error {
		_, err := r.members[victim].Put(ctx, canaryKey, soundValue)
		// Write more keys, because a new member would get a recent write from the leader's intact log.
		return errors.Join(err, r.writer.writeUntil(ctx, len(r.writer.acknowledged())+150))
	})
	r.distrustVolume(victim)
	r.changeValue(victim, soundValue, wrongValue)
	return func() {
		var wrong []int
		if !r.require(Stranded, func(ctx context.Context) (err error) { wrong, err = r.membersWith(ctx, wrongValue); return err }) {
			return
		}
		for _, i := range wrong {
			if i != victim {
				r.fault(DataLost, "the wrong value of %s has spread to %s", podName(victim), podName(i))
			}
			r.changeValue(i, wrongValue, soundValue)
		}
		r.awaitEqualData()
	}
}

// changeValue repeats the change until the member returns the new value, because a concurrent commit can copy the page.
func (r *run) changeValue(ordinal int, from, to string) {
	db := r.lab.VolumeOf(r.t, r.ns, claimName(ordinal)).Path + "/" + databasePath
	r.await("the member returns another value", func(ctx context.Context) error {
		if r.lab.Exec(r.t, "sh", "-c", `grep -alF "$0" "$1" || true`, from, db) != "" {
			r.lab.CorruptClaim(r.t, r.ns, claimName(ordinal), lab.Corruption{Kind: lab.CorruptValue, Path: databasePath, From: []byte(from), To: []byte(to)})
		}
		if with, err := r.membersWith(ctx, to); !slices.Contains(with, ordinal) {
			return errors.Join(errors.New("it does not"), err)
		}
		return nil
	})
}

func (r *run) membersWith(ctx context.Context, value string) (ordinals []int, err error) {
	for i, member := range r.members {
		answer, err := member.Get(ctx, canaryKey)
		if err != nil {
			return nil, fmt.Errorf("reading from %s: %w", podName(i), err)
		}
		if len(answer.Kvs) == 1 && string(answer.Kvs[0].Value) == value {
			ordinals = append(ordinals, i)
		}
	}
	return ordinals, nil
}
