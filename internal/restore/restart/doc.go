// Package restart determines whether members can safely start with their old data. A task starts members that way in two cases: instead of a restore
// if a quorum has usable data, and after a restore that has failed or was aborted.
//
// The danger in both cases is a member without data that starts under its old ID (safety.RuleOneHistory). Such members can elect a lagging member, or
// form an empty cluster. A start script can also replace the data, so the package checks what the started members serve.
package restart
