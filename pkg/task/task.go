// Package task builds and reads EtcdMemberTasks, for programs that offer tasks behind their own API. The package does no I/O.
package task

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Options are the optional fields of a task's spec.
type Options = task.Options

// New returns a task for the given members of a cluster. The task has a generateName, and is not validated.
func New(cluster model.Key, members []v1alpha1.TaskMember, config v1alpha1.TaskConfig, o Options) *v1alpha1.EtcdMemberTask {
	return task.New(cluster, members, config, o)
}

// Validate checks a task's spec like the API server, and returns all errors.
func Validate(t *v1alpha1.EtcdMemberTask) error { return task.Validate(t) }

// Stalled returns why an unfinished task has made no progress within its deadline, or an empty string.
func Stalled(t *v1alpha1.EtcdMemberTask) string { return task.Stalled(t) }
