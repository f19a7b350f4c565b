// Package clitest has the objects and the factory that the tests of several commands share.
package clitest

import (
	"bytes"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// NewFactory returns a Factory with a kubeconfig, and what is written to it.
func NewFactory(kubeconfig string) (f *invocation.Factory, stdout, stderr *bytes.Buffer) {
	stdout, stderr = &bytes.Buffer{}, &bytes.Buffer{}
	flags := genericclioptions.NewConfigFlags(true)
	*flags.KubeConfig = kubeconfig
	return &invocation.Factory{In: strings.NewReader(""), Out: stdout, ErrOut: stderr, Config: flags, Now: time.Now}, stdout, stderr
}

var Now = time.Date(2026, 12, 1, 12, 2, 0, 0, time.UTC)

// Task is a task that is at its second member.
func Task() *v1alpha1.EtcdMemberTask {
	at := func(minute int) *metav1.Time {
		return &metav1.Time{Time: Now.Add(time.Duration(minute-2) * time.Minute)}
	}
	t := &v1alpha1.EtcdMemberTask{Namespace: "ns", Name: "roll"}
	t.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"}
	t.Spec.Config.RollPods = &v1alpha1.RollPods{}
	t.Spec.Members = []v1alpha1.TaskMember{{Name: "main-0"}, {Name: "main-1"}}
	t.Status.Phase, t.Status.Reason, t.Status.Message, t.Status.StartedAt = v1alpha1.TaskWaiting, v1alpha1.TaskReasonRejoining, "main-1 is a learner\x1b[2J", at(0)
	t.Status.Members = []v1alpha1.TaskMemberStatus{
		{Name: "main-0", Phase: "Done", StartedAt: at(0), FinishedAt: at(1), OldPodUID: "a", NewPodUID: "b"}, {Name: "main-1", Phase: "InProgress", StartedAt: at(1), OldPodUID: "c"},
	}
	t.Status.Steps = []v1alpha1.TaskStep{
		{Number: 1, Name: "EvictPod", Member: "main-0", Message: "evict the pod of main-0", DoneAt: new(v1alpha1.NewMicroTime(at(1).Time))},
		{Number: 2, Name: "EvictPod", Member: "main-1", Message: "evict the pod of main-1"},
	}
	return t
}

func UnconfirmedRestore(s *v1alpha1.RestoreStatement) *v1alpha1.EtcdMemberTask {
	t := Task()
	t.APIVersion, t.Kind = v1alpha1.GroupVersion.String(), "EtcdMemberTask"
	t.Spec.Config = v1alpha1.TaskConfig{Restore: &v1alpha1.Restore{}}
	t.Status = v1alpha1.EtcdMemberTaskStatus{
		Phase: v1alpha1.TaskWaiting, Reason: v1alpha1.TaskReasonFinishNotConfirmed, Restore: &v1alpha1.TaskRestore{Statement: s},
		Message: "the evidence. To stop all members and restore this data, run: kubectl etcdmember rollout finish sts/main -n ns",
	}
	return t
}

const (
	AnEtcd = "apiVersion: druid.gardener.cloud/v1alpha1\nkind: Etcd\nmetadata: {name: main, namespace: ns}\nspec: {replicas: 1}\n---\n"
	ASet   = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: main, namespace: ns}\nspec: {replicas: 1, selector: {matchLabels: {app: main}}}\n---\n"
	APod   = "apiVersion: v1\nkind: Pod\nmetadata: {name: main-0, namespace: ns, labels: {app: main}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: main, controller: true}]}\n---\n"
	// ofEtcd makes of ASet the Etcd's.
	ofEtcd = "namespace: ns, ownerReferences: [{apiVersion: druid.gardener.cloud/v1alpha1, kind: Etcd, name: main, uid: u, controller: true}]}"
)

func EtcdsSet() string { return strings.Replace(ASet, "namespace: ns}", ofEtcd, 1) }

// Buffer may be read while it is written.
type Buffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (b *Buffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.b.Write(p)
}

func (b *Buffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.b.String()
}

// Await waits until a text was printed.
func (b *Buffer) Await(t *testing.T, text string) {
	t.Helper()
	for range 600 {
		if strings.Contains(b.String(), text) {
			return
		}
		time.Sleep(100 * time.Millisecond)
	}
	t.Fatalf("%q was not printed within a minute:\n%s", text, b)
}
