// Package kube groups the code that talks to the Kubernetes API server. This code does not know the order of a task's steps.
//
// Each subject has a package with a Client. Every change is idempotent, and applies only to the object with the given UID. These packages
// do not import a program or internal/task. Within this list, a package imports only packages that come later:
//
//	facts, preflight, nextpod                         what a task must know, and whether its requests would be refused
//	mover, canary, measure, archivepod, snapshotjob   work that helper pods do
//	worker                                            code that all helper pods share
//	volumes, memberpods, budgets, druid, statefulset  one kind of object each
//	placement, kubeclient, kubeapi                    where pods can run; requests and errors, for tasks and for commands
//	declarations                                      the annotations that a running task has recorded
package kube
