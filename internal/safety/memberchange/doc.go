// Package memberchange defines a healthy voter, and when a member may be added, promoted and removed. It does no I/O.
//
// The agent, the controller's scale-in and the rules of tasks all use this package. The callers gather the facts and word their own
// messages. Rule numbers in comments refer to the safety rules.
package memberchange
