// Package kube groups the code that talks to the Kubernetes API server and knows nothing of a task's order of steps.
//
// Each subject has a package with a Client. Every change is idempotent, and is made to the object with the given UID or not at all.
// They import no program and nothing of internal/task, and of each other only those that come later in this list:
//
//	facts, preflight, nextpod                         what a task must know, and whether it would be refused
//	mover, canary, measure, archivepod, snapshotjob   jobs that short-lived pods do
//	worker                                            what all those pods share
//	volumes, memberpods, budgets, druid, statefulset  one kind of object each
//	placement, kubeclient, kubeapi                    where pods can run; requests and errors, for tasks and for commands
//	declarations                                      the annotations that a running task has recorded
package kube
