// Package actiontask carries out the actions Archive, Defragment and RollVolume of EtcdMembers. It creates an EtcdMemberTask for each action, and
// copies the task's progress to status.action. A cluster runs one task at a time, so the members' actions wait in a queue.
//
// Members that request the same RollVolume together form a group, which shares one task. The task orders the members, and compares their data
// once. Members that request the same Archive together share a task too. See group.go.
//
// The controller creates these tasks with its own permissions. So an action runs only if the admission policy has checked that the action's
// author may run such a task. See policy.go.
package actiontask
