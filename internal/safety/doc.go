// Package safety contains the preconditions that rolls, restores, pruning and advice share. Each check is a pure function of facts, and
// runs in the plan and again before the step. The package does no I/O.
//
// An Effect is something dangerous that a step does. Each effect has a type that holds the facts, with a method Check: Stop, Volume,
// Discard and Change. A failed check returns an Objection, which names one of the safety rules in rules.go.
//
// The package also checks whether archived volumes may be deleted (PruneArchive), finds a member's data directories (LayoutOf), lists
// defective versions of etcd (KnownBad), and decides when a waiting task must end for a repair (Repair).
package safety
