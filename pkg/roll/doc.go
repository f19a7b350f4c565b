// Package roll decides the next step of a task on a live etcd cluster: one step, or why to wait, or why to refuse. It does no I/O.
// Everything that a decision depends on is in a View, so tests can try the rules on every state that a cluster can have.
//
// NewView turns observed facts into a View, Decide returns the next step, and Plan simulates a task to its end. The executor carries out
// what Decide returns, and the plugin prints what Plan returns. The files:
//
//   - rules.go lists the safety rules: when a task may begin, disrupt a member, and go on to the next. rules_*.go have them by subject,
//     evaluate.go evaluates them, violations_*.go have their messages, and versions.go the table of etcd's versions.
//   - gates*.go ask the gates of internal/safety for each step that has a dangerous effect.
//   - step.go has the table of steps.
//   - types.go has the procedure of each type of task: replace_pods.go, replace_volumes.go, copy_*.go, replace_member.go, join*.go,
//     grow_volumes.go, upgrade.go, defragment.go, move_leader.go, archive_data.go.
//   - decide.go has the order of a decision; next.go chooses the next member; prepare.go prepares storage and StatefulSet; stop.go
//     pauses and aborts; feasible.go refuses what can't work; repair.go names the repair for a wait that needs a person.
//   - view.go has the View, and view_*.go build it.
//
// docs/get-started/concepts.md lists the safety rules, by the numbers that code and messages use.
//
// Where a rule is an order of steps, it is kept where the steps are chosen: one member at a time and the leader last (next.go), retain a
// volume before its claim is deleted (replace_volumes.go), evict a ready pod (replace_pods.go), pause and abort (stop.go). Procedures also
// check what a single step of theirs needs and whether it had its effect, and decide.go that the cluster and its members are still there.
package roll
