package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestActRollVolume moves the members of a StatefulSet without agents, as a CI job does, and restarts the controller meanwhile.
func TestActRollVolume(t *testing.T) {
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd37)
	r.rollByCommand(t, r.startJob(t, "etcdmember-actor", "etcdmember-operator-restricted"), func() { r.killController(t) })
}

// job is a CI job that runs in a pod.
type job struct{ kubeconfig, namespace string }

// startJob returns a job whose token is bound to a pod, and which has only these ClusterRoles in the cluster's namespace.
func (r *rollingCluster) startJob(t *testing.T, roles ...string) job {
	t.Helper()
	ns, core := r.namespace(), r.lab.Client().CoreV1()
	account := e2e.MustGet[*corev1.ServiceAccount](t)(core.ServiceAccounts(ns).Create(t.Context(),
		&corev1.ServiceAccount{GenerateName: "job-"}, metav1.CreateOptions{})).Name
	for _, role := range roles {
		r.lab.Kubectl(t, "create", "rolebinding", "-n", ns, account+"-"+role, "--clusterrole="+role, "--serviceaccount="+ns+":"+account)
	}
	pod := e2e.MustGet[*corev1.Pod](t)(core.Pods(ns).Create(t.Context(), &corev1.Pod{Name: account, Spec: corev1.PodSpec{
		ServiceAccountName: account, SchedulingGates: []corev1.PodSchedulingGate{{Name: "example.com/only-for-the-token"}},
		Containers: []corev1.Container{{Name: "job", Image: "registry.example/job"}},
	}}, metav1.CreateOptions{}))
	token := e2e.MustGet[*authenticationv1.TokenRequest](t)(core.ServiceAccounts(ns).CreateToken(t.Context(), account, &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{BoundObjectRef: &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: pod.UID}},
	}, metav1.CreateOptions{}))
	config := e2e.MustGet[*clientcmdapi.Config](t)(clientcmd.LoadFromFile(r.lab.Kubeconfig()))
	e2e.NoError(t, clientcmdapi.FlattenConfig(config))
	config.AuthInfos = map[string]*clientcmdapi.AuthInfo{config.Contexts[config.CurrentContext].AuthInfo: {Token: token.Status.Token}}
	j := job{kubeconfig: filepath.Join(t.TempDir(), "kubeconfig"), namespace: ns}
	e2e.NoError(t, clientcmd.WriteToFile(*config, j.kubeconfig))
	e2e.WaitFor(t, e2e.Settled, "the controller has confirmed the policy", func(ctx context.Context) error {
		for _, name := range r.etcd.Pods() {
			if m, err := r.get(ctx, name); err != nil || m.Status.ActionPolicy == nil {
				return fmt.Errorf("%s has no status.actionPolicy: %w", name, err)
			}
		}
		return nil
	})
	return j
}

// run runs the plugin, and logs the output.
func (j job) run(t *testing.T, command string) e2e.Result {
	t.Helper()
	result := e2e.Invocation{Kubeconfig: j.kubeconfig}.Run(t, append(strings.Fields(command), "-n", j.namespace)...)
	t.Logf("$ kubectl etcdmember %s\n%s%sexit code %d", command, result.Stderr, result.Stdout, result.Code)
	return result
}

// rollByCommand moves all members with act roll-volume while a client writes. It calls disturb when the first member is done.
func (r *rollingCluster) rollByCommand(t *testing.T, j job, disturb func()) {
	t.Helper()
	before, recorder, leader := r.claims(t), r.record(t), r.etcd.Leader(t)
	ended := make(chan e2e.Result, 1)
	go func() { ended <- j.run(t, "act roll-volume main --size=384Mi --soak=1s --yes --timeout=10m") }()
	isDisturbed := false
	task := r.follow(t, r.awaitActionTask(t, leader, "roll-volume-"), e2e.Settled*4, func(task *v1alpha1.EtcdMemberTask) {
		if !isDisturbed && slices.ContainsFunc(task.Status.Members, func(m v1alpha1.TaskMemberStatus) bool { return m.FinishedAt != nil }) {
			isDisturbed = true
			disturb()
		}
	})
	if !isDisturbed {
		t.Error("no member was seen to finish")
	}
	(<-ended).Contains(t, 0, "equal on all members", "main-0, main-1 and main-2: Task "+task.Name+" has changed the volume", "manifest")
	r.wantRolledByActions(t, task, before, leader)
	r.wantHistory(t, recorder, 1)
}

// awaitActionTask returns the name of the task of a member's action, whose ID starts with a prefix.
func (r *rollingCluster) awaitActionTask(t *testing.T, member, prefix string) (name string) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the action of "+member+" has a task", func(ctx context.Context) error {
		m, err := r.get(ctx, member)
		if err != nil {
			return err
		}
		s := m.Status.Action
		if s == nil || !strings.HasPrefix(s.ID, prefix) || s.Reason != "Begun" {
			return fmt.Errorf("status.action is %+v", s)
		}
		name = s.Task
		return nil
	})
	return name
}

// wantRolledByActions checks that one task has moved all members with the leader last, and that each action reports the member's old volume.
func (r *rollingCluster) wantRolledByActions(t *testing.T, task *v1alpha1.EtcdMemberTask, before map[string]*corev1.PersistentVolumeClaim, leader string) {
	t.Helper()
	if task.Status.Phase != v1alpha1.TaskSucceeded {
		t.Fatalf("the task has ended as %s: %s", task.Status.Phase, task.Status.Message)
	}
	if order := begunMembers(task); len(order) != 3 || slices.Index(order, leader) != 2 {
		t.Errorf("%s was the leader, and the order was %v", leader, order)
	}
	now := r.claims(t)
	for i, pod := range r.etcd.Pods() {
		old, got := before[r.etcd.Claim(i)], r.WantAction(t, pod, task.Annotations[v1alpha1.AnnotationAction], v1alpha1.OutcomeSucceeded, "Rolled")
		if got.Task != task.Name || got.Location != old.Spec.VolumeName || now[old.Name].Spec.VolumeName == old.Spec.VolumeName {
			t.Errorf("%s had volume %s, has volume %s, and reports %+v", pod, old.Spec.VolumeName, now[old.Name].Spec.VolumeName, got)
		}
		r.wantRetained(t, task, old)
	}
	r.wantNothingLeft(t, task)
}

// begunMembers returns the members with which a task has begun, in that order.
func begunMembers(task *v1alpha1.EtcdMemberTask) (names []string) {
	begun := slices.DeleteFunc(slices.Clone(task.Status.Members), func(m v1alpha1.TaskMemberStatus) bool { return m.StartedAt == nil })
	slices.SortFunc(begun, func(a, b v1alpha1.TaskMemberStatus) int { return a.StartedAt.Compare(b.StartedAt.Time) })
	for _, m := range begun {
		names = append(names, m.Name)
	}
	return names
}
