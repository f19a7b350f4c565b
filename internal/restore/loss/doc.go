// Package loss describes and counts the writes that the source of a restore lacks.
//
// An omission is a copy that history.Contains has no proof for, a defect of the source, or a published revision that the source does not reach.
// Package choice decides which omissions need consent. The absence of omissions does not prove that nothing is lost (safety.RuleStateLoss). Only
// IsProvenComplete does.
package loss
