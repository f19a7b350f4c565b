// Package actiontask carries out the actions Archive and Defragment of EtcdMembers. It creates one EtcdMemberTask for each action, and copies the
// task's progress to status.action. A cluster runs one task at a time, so the actions of its members wait in a queue.
//
// The controller creates these tasks with its own permissions. So an action runs only if the admission policy has checked that its author may
// run such a task: see policy.go.
package actiontask
