package task_test

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// Build a task that defragments one member.
func Example() {
	cluster := model.Key{Namespace: "etcd", Kind: model.KindStatefulSet, Name: "main"}
	members := []v1alpha1.TaskMember{{Name: "main-0", UID: "the UID of the EtcdMember"}}
	t := task.New(cluster, members, v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}}, task.Options{})
	fmt.Println(t.GenerateName, task.Validate(t), task.Stalled(t) == "")
	// Output: main-defrag- <nil> true
}
