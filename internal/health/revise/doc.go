// Package revise looks at all findings together. Only this package removes the findings of other stages, or changes what a check has returned.
//
// A finding is superseded if another finding, or the situation of the cluster, makes it redundant or misleading. Advice is overridden if it is right for
// one member, but harmful for this cluster, for example while a restore runs. Findings in revise.go lists all revisions in their order.
package revise
