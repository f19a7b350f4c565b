// Package safety has one gate for each dangerous effect of a step: stopping a member, making a volume, discarding or deleting data, and changing a workload
// (safety rules 15 to 18, 22 and 23 in docs/get-started/concepts.md). Rolls, restores, pruning and advice ask the same gates,
// in the plan and again before the step.
//
// A gate is a pure function of facts. The package may import the model and the API types, and nothing that does I/O.
package safety
