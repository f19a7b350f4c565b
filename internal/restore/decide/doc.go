// Package decide returns the next step of a restore. It does no I/O, and keeps no state, so a controller can continue after a crash at any point.
// Package restore defines the terms and the phases.
//
// Next calls the function of the current phase. Each phase has a file phase_NAME.go, whose first function lists the phase's work from top to bottom.
// The files step_SUBJECT.go contain longer or shared sequences of steps. A function for such a sequence returns the next decision, or nil if its work
// is done. A task that is aborted by force uses Duties instead of Next.
package decide
