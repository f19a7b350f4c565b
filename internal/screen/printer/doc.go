// Package printer formats tables, and the documents for -o. Text from a cluster reaches a terminal only through this package, which
// sanitises the text.
//
// status.go defines the table of members, and view.go the matching document. describe.go, doctor.go, timeline.go and plan.go print the
// output of the commands with these names. task.go prints the progress and the results of tasks.
package printer
