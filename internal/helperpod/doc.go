// Package helperpod defines how the controller and the agent in a helper pod talk to each other, and has the agent's side. Package
// kube/worker has the controller's side.
//
// The container that installs the agent declares a Version. The controller writes each request into one annotation, which the agent reads
// from its Inbox. The agent answers in three ways. A probe shows that the first part of the work is done, the Log has the progress and early
// results, and the termination message has the final result.
//
// A request is a token, a model.ReadTurn, a model.JoinJob, a HashRequest or a restore.Request. Running tasks depend on these bytes.
package helperpod
