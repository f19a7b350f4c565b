// Package executor carries out EtcdMemberTasks, one pass at a time. A pass takes the cluster's lock, lets an engine observe the cluster and
// decide, records the step in the task's status, and only then executes the step. Only the quorum observers outlive a pass, so a task can
// continue after a crash at any point.
//
//   - executor.go has the pass, and admit.go, act.go and finish.go have its stages.
//   - record.go, status.go and store.go write the task's status.
//   - give_up.go ends a task that is aborted by force, or that cannot verify its result.
//   - engine.go defines what differs between types of task.
//   - roll*.go is the engine for the decisions of package roll. roll_actions.go maps the steps to actions.
//   - restore*.go is the engine for the decisions of internal/restore. restore_actions.go maps the steps to actions.
//   - actuators.go lists the calls to Kubernetes and etcd by subject. The other actuator*.go files implement the calls.
//   - local.go runs a task in the plugin, with engines that change nothing in Kubernetes.
//   - quorum_*.go measure the cluster's availability while a task runs.
package executor
