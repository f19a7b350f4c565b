// Package revise looks at all findings together. Only this package removes the findings of other stages, or changes what a check has returned.
//
// A finding is superseded if another finding, or the situation of the cluster, makes it redundant or misleading. A repair is withheld while another finding
// breaks a condition that the repair needs, and a guard replaces advice that would harm this cluster. Findings in revise.go lists all revisions in their order.
package revise
