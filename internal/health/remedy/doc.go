// Package remedy writes advice: the steps and commands that tell an operator what to do. It makes no findings.
//
// Advice must work in the state for which it is given (safety rule 19). For example, Kubernetes applies a changed template to healthy pods first, and a pod
// with ephemeral data loses that data when the pod is deleted. task_check.go predicts whether a task would be refused.
//
// A fix is the advice for a diagnosed cause. fixes.go maps each cause to its fix, and the files fix_*.go have the longer fixes. The other files have the
// advice that several findings share.
//
// Each subject has a type, whose fields name the other subjects that it uses. Advisor only holds the subjects, and New shows their order.
//
// A function that "continues a sentence" returns steps whose first text is incomplete. The caller supplies the beginning with advice.Lead.
package remedy
