package safety

// These constants name the safety rules in docs/reference/concepts.md. Do not change the numbers, because messages cite them.
const (
	// RuleNone marks a decision that no safety rule causes.
	RuleNone = 0
	// RuleKeepQuorum allows disrupting a member only if the other healthy voters form a quorum.
	RuleKeepQuorum = 1
	// RuleOneMemberAtATime forbids two members to be without data at the same time.
	RuleOneMemberAtATime = 2
	// RuleLeaderLast moves leadership away before the leader is disrupted.
	RuleLeaderLast = 3
	// RuleRetainData forbids deleting data that is neither retained nor verified on a quorum.
	RuleRetainData = 4
	// RuleDeleteOnlyIntended deletes objects by UID, and evicts ready pods under a PodDisruptionBudget.
	RuleDeleteOnlyIntended = 5
	// RuleRecordSteps makes every step idempotent, and records the step before it is taken.
	RuleRecordSteps = 6
	// RuleStopIfUnknown stops a task that cannot observe a fact that the task needs.
	RuleStopIfUnknown = 7
	// RuleNoAutomaticRepair leaves a lost quorum, a split and a wrong volume to a person.
	RuleNoAutomaticRepair = 8
	// RuleProtectSingleMember keeps a single member's data, and stops that member only with --allow-downtime.
	RuleProtectSingleMember = 9
	// RuleAvoidBadVersions refuses or works around versions of etcd with known defects.
	RuleAvoidBadVersions = 10
	// RuleOneHistory forbids starting a member under its old ID on an empty, half-copied or outdated volume.
	RuleOneHistory = 11
	// RuleVerifyFromOutside verifies success by what the members report.
	RuleVerifyFromOutside = 12
	// RuleTryFirst tries everything before the first change.
	RuleTryFirst = 13
	// RuleEveryTaskEnds requires a command that ends a task in every state.
	RuleEveryTaskEnds = 14
	// RuleMemberComesBack stops a member only if the member can start again.
	RuleMemberComesBack = 15
	// RuleKeepVolumeSettings gives a new volume the settings of the old volume, and enough space.
	RuleKeepVolumeSettings = 16
	// RulePruneOnlyReplaced prunes an old volume only if its data exists on a volume in use.
	RulePruneOnlyReplaced = 17
	// RuleRespectOwner forbids working against an operator or a GitOps tool.
	RuleRespectOwner = 18
	// RuleCheckAdvice applies the preconditions of a task to a printed command.
	RuleCheckAdvice = 19
	// RuleSameCluster allows the result of a task to differ only in what the user requested.
	RuleSameCluster = 20
	// RuleStateLoss states every loss of data, and requires --allow-data-loss for a known loss.
	RuleStateLoss = 21
	// RuleCompareData compares the members' data before any data is given up.
	RuleCompareData = 22
	// RuleTryReplacementPod tries the replacement pod before the current pod stops.
	RuleTryReplacementPod = 23
	// RuleNamedMember sends a request only to the member that the request names.
	RuleNamedMember = 24
	// RuleHarmlessChecks forbids checks that can block a running member.
	RuleHarmlessChecks = 25
	// RuleNoHopelessWait lets a task wait only for what can happen without a person.
	RuleNoHopelessWait = 26
	// RuleReplaceProtection requires a task that removes a protection to replace it.
	RuleReplaceProtection = 29
)
