// Package restorecheck checks what must hold before a restore takes its next step.
//
// The file preconditions.go lists all checks in the order in which a restore meets them. The other files implement the checks, by subject. A check
// returns nil if its precondition holds. Otherwise, the check returns a refusal or a reason to wait, which names the safety rule. A check never
// returns a step. Failures of the steps themselves, and the verification of the result, are handled in package decide.
package restorecheck
