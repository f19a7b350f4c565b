package restorepods

import (
	"context"
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// SurveyData has a worker read the data of each member. A Standby gets a request, and is otherwise deleted, so that a later call creates a Reader.
// Existing Readers are kept.
func (c *Client) SurveyData(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error {
	r, err := c.readObjects(ctx, cluster, t)
	for i := 0; err == nil && i < len(members); i++ {
		k := slices.IndexFunc(r.workers, func(p corev1.Pod) bool { return p.Labels[v1alpha1.LabelRestoreMember] == members[i] && isStandby(&p) })
		if k >= 0 {
			err = c.requestSurvey(ctx, r, &r.workers[k])
		} else {
			err = c.createReader(ctx, r, members[i], func(*corev1.Pod) {})
		}
	}
	return err
}

// PrepareSurvey creates a Standby for each member.
func (c *Client) PrepareSurvey(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error {
	r, err := c.readObjects(ctx, cluster, t)
	for i := 0; err == nil && i < len(members); i++ {
		err = c.createReader(ctx, r, members[i], func(pod *corev1.Pod) {
			file := worker.AddRequestVolume(pod)
			pod.Spec.Containers[0].Env = append(pod.Spec.Containers[0].Env, corev1.EnvVar{Name: restore.RequestVariable, Value: file})
			worker.RunOn(pod, r.dataNode(members[i]))
			worker.PreemptNone(pod)
			if r.isReturn() {
				r.mountNew(pod, members[i])
				protectSELinuxLabels(pod, r.member(members[i]).Pod)
			}
		})
	}
	return err
}

func (c *Client) createReader(ctx context.Context, r *objects, member string, change func(*corev1.Pod)) error {
	pod, err := r.newPod(member, roleSurvey)
	if err != nil {
		return err
	}
	r.mountBesideMember(pod, member)
	change(pod)
	job := questionAbout(restore.DataOf(ptr.Deref(r.t.Status.Restore, v1alpha1.TaskRestore{}).Data, member))
	if m := r.cluster.Member(member); m != nil {
		job.Responds = m.Live.Known() && m.Live.Value.Err == ""
	}
	giveJob(pod, job)
	return c.withTotalNeed(ctx, r, c.workers.Create(ctx, r.builder, pod))
}

// questionAbout returns the job with the question that the task has recorded for some data. d may be nil.
func questionAbout(d *v1alpha1.RestoreData) restore.Job {
	if d == nil || !restore.NeedsRead(d) {
		return restore.Job{}
	}
	return restore.Job{Ends: d.Ends.Revisions, Indexes: d.Ends.Indexes}
}

func giveJob(reader *corev1.Pod, job restore.Job) {
	text, _ := json.Marshal(job) // The type has no field that can fail.
	reader.Spec.Containers[0].Args = append(reader.Spec.Containers[0].Args, "--job="+string(text))
}

func (c *Client) requestSurvey(ctx context.Context, r *objects, standby *corev1.Pod) error {
	state := r.worker(standby)
	hasFailed := state.Failures > 0 || state.CannotStart || state.IsMountRefused
	isWaiting := state.Node != "" && !state.Done && requestOf(standby).Number == 0 // A terminating worker has no Node.
	if isWaiting && !hasFailed {
		if isSent, err := c.workers.SendRequest(ctx, standby, encodeRequest(restore.Request{Number: 1, Work: restore.Survey})); isSent || err != nil {
			return err
		}
	}
	return c.deleteWorkers(ctx, r, func(p *corev1.Pod) bool { return p.UID == standby.UID })
}

// isStandby reports whether a worker has started before the stop, and does not count as a Reader. Such a pod has no request yet, or has been
// unable to read. A pod that starts after the stop may succeed, because the kubelet can then give the files the pod's SELinux level.
func isStandby(pod *corev1.Pod) bool {
	if !hasRole(pod, roleSurvey) || !worker.HasRequestVolume(pod) {
		return false
	}
	exit, found := worker.StateOf(pod).LastExit, restore.Found{}
	hasFailed := exit != nil && (exit.ExitCode != 0 || json.Unmarshal([]byte(exit.Message), &found) != nil || found.Err != "")
	return requestOf(pod).Number == 0 || hasFailed
}
