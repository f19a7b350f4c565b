// Package loss determines which writes the source of a restore lacks.
//
// An omission is a piece of evidence that the restored cluster will or may lack some data. The evidence comes from the members' volumes, from their
// hashes, from the backup, and from published revisions. Package choice decides which omissions need consent. The absence of omissions does not prove that
// nothing is lost (safety.RuleStateLoss). Only IsProvenComplete does. All functions require that a source exists.
package loss
