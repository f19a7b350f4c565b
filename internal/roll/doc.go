// Package roll has the tests of the packages below it, which decide the next step of a task on a running etcd cluster. They do no I/O. Package builder
// turns observed facts into a view, engine returns the next step, and plan simulates the task to its end.
//
// # Terms
//
//   - A roll is a task that keeps the cluster's identity, and usually changes one member at a time.
//   - A procedure is the sequence of steps for one kind of roll, such as a copy or an upgrade.
//   - A precondition is a check that must pass before a task or a step has some effect.
//   - After its point of no return, a member must be finished before the task can pause or end.
//   - The soak is the time for which a changed member must stay healthy before the next member begins.
//   - A hold is a finalizer on a member's pod. It keeps the member down, because the StatefulSet cannot create a replacement pod.
//   - A keeper adds a member to the cluster again after the member has lost its data. It is the agent or etcd-druid's backup sidecar.
//   - "Rule 7" refers to the safety rules in docs/reference/concepts.md.
//
// # Packages
//
// Each of these packages imports only later ones:
//
//   - builder builds the View, and plan simulates a task.
//   - engine has the sequence that all procedures share.
//   - procedure chooses the procedure, and has a file or a package for each.
//   - cleanup, workload and storage have the steps that procedures share.
//   - precondition has the lists of preconditions.
//   - repair names the repair for a wait that needs a person.
//   - state has the interface and the effects of a procedure, and the queries about the cluster.
//   - decision, member, view and step have the basic types and queries.
package roll
