// Package controller has the reconcilers of EtcdMembers and EtcdMemberTasks:
//
//   - MembersReconciler keeps one EtcdMember for each replica, and removes scaled-in members from etcd's membership;
//   - BootstrapReconciler gives bootstrap permits, and keeps the bootstrap record;
//   - ObserverReconciler publishes the status of members that have no agent;
//   - ActionReconciler answers spec.action of these members, and creates tasks for Archive, Defragment and RollVolume of all members;
//   - PublisherReconciler reports members whose agent is lost;
//   - ConditionsReconciler writes the health of the cluster to each member;
//   - Metrics exports what these know about clusters, members and tasks;
//   - TaskReconciler carries out tasks. The work is done in internal/task/executor.
//
// Setup registers all of them with a manager of controller-runtime: the command's own (NewManager) or another operator's. Each
// can also be set up alone. They do not depend on how the manager's cache is filtered.
//
// An operator that needs only EtcdMembers imports the much smaller package members instead. Both packages run the same code from internal/core.
package controller
