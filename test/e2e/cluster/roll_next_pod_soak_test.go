//go:build soak

package cluster

import (
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestRollBadTemplate checks that a mistyped tag and a request that fits no node stop no member, and that the corrected template is rolled out.
func TestRollBadTemplate(t *testing.T) {
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	writer, untouched, image := r.write(t), r.untouched(t), r.image(t)

	r.says(t, "upgrade main --image "+image+"3"+unattended, 3, "cannot pull image "+image+"3", "Correct --image")
	if got := r.image(t); got != image {
		t.Fatalf("the rejected upgrade has changed the image to %s", got)
	}
	r.changeEtcd(t, `"image":"`+image+`3"`)
	r.says(t, "roll-pods main"+unattended, 3, "NextPodFails", "cannot pull image "+image+"3")
	r.changeEtcd(t, `"image":"`+image+`","resources":{"requests":{"memory":"512Gi"},"limits":{"memory":"512Gi"}}`)
	for _, command := range []string{"roll-pods main", "replace main-1"} {
		r.says(t, command+unattended, 3, "requests 512Gi of memory", "Lower the requests")
	}
	untouched()

	r.changeEtcd(t, `"resources":{"requests":{"memory":"300Mi"},"limits":{"memory":"1Gi"}}`)
	r.says(t, "roll-pods main"+unattended, 0)
	for _, step := range r.lastTask(t).Status.Steps {
		if strings.Contains(step.Message, "not tried") {
			t.Errorf("the images were not tried: %s", step.Message)
		}
	}
	r.wantNoImagePods(t)
	r.finish(t, writer)
}

// TestRollInitImageGone removes the image of an init container from the nodes, first before a roll of the volumes, and then during that roll.
func TestRollInitImageGone(t *testing.T) {
	t.Parallel()
	const initImage = "etcdmember.local/gone-init:1"
	l := lab.Get(t)
	source := l.Image(t, "etcd:"+lab.Etcd37)
	nodes := strings.Fields(l.Kubectl(t, "get", "nodes", "-o", "jsonpath={.items[*].metadata.name}"))
	images := func(nodes []string, args ...string) {
		for _, node := range nodes {
			l.Exec(t, append([]string{"ctr", "--address", "/run/" + node + "/containerd.sock", "-n", "k8s.io", "images"}, args...)...)
		}
	}
	images(nodes, "tag", "--force", source, initImage)
	t.Cleanup(func() { images(nodes, "rm", initImage) })
	r := startRollingPlain(t, lab.Etcd37, func(set *appsv1.StatefulSet) {
		spec := &set.Spec.Template.Spec
		spec.InitContainers = []corev1.Container{{Name: "init", Image: initImage, Command: []string{"/usr/local/bin/etcd", "--version"}}}
	})
	writer, untouched, nodeOf := r.write(t), r.untouched(t), map[string]string{}
	for _, pod := range r.etcd.Pods() {
		nodeOf[pod] = r.etcd.GetPod(t, pod).Spec.NodeName
	}

	images(nodes, "rm", initImage)
	r.says(t, moveClass, 3, "NextPodFails", "cannot pull image "+initImage)
	untouched()

	images(nodes, "tag", "--force", source, initImage)
	r.says(t, strings.Replace(moveClass, "--timeout=5m", "--wait=false", 1), 0)
	var isRemoved, hasWaited bool
	task := r.follow(t, r.lastTask(t).Name, rollWithin, func(task *v1alpha1.EtcdMemberTask) {
		evictions := steps(task, "EvictPod")
		switch {
		case !isRemoved && len(evictions) > 0:
			isRemoved = true
			images(slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return node == nodeOf[evictions[0]] }), "rm", initImage)
		case !hasWaited && task.Status.Reason == v1alpha1.TaskReasonNextPodFails:
			hasWaited = true
			r.serving(t, "all members serve while the task waits")
			images(nodes, "tag", "--force", source, initImage)
		}
	})
	if task.Status.Phase != v1alpha1.TaskSucceeded || !hasWaited {
		t.Errorf("the task has ended as %s, and has waited for the image: %t; want Succeeded after a wait: %s", task.Status.Phase, hasWaited, task.Status.Message)
	}
	r.wantNoImagePods(t)
	r.finish(t, writer)
}
