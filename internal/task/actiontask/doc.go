// Package actiontask carries out the actions Archive and Defragment of EtcdMembers. It creates one EtcdMemberTask for each action, and
// copies the task's progress to status.action. A cluster runs one task at a time, so the members' actions wait in a queue.
//
// The controller creates these tasks with its own permissions. So an action runs only if the admission policy has checked that the action's
// author may run such a task. See policy.go.
package actiontask
