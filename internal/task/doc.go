// Package task groups the packages for the lifecycle of an EtcdMemberTask:
//
//   - planner builds and simulates a task.
//   - taskclient creates and controls a task.
//   - executor carries out a task.
//   - reconciler runs the executor in the controller, and local runs the executor in the plugin. Both take the same lock.
//   - campaign runs many tasks.
//   - document defines the versioned files for plans and results.
//   - removal decides on remove-member, which only the plugin runs.
//
// These packages may import all others, except the programs and internal/screen/printer.
package task
