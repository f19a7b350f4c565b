package restore

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

const noEffect safety.Effect = 0

// Steps has every step of a restore with its dangerous effects, which decide the gates that it must pass. What a step does to a cluster is in the
// table of internal/task/executor, under the same name.
var Steps = map[roll.Name]safety.Effect{
	SurveyData:    noEffect,
	RecordSurvey:  noEffect,
	RecordMembers: noEffect,
	ReadBackup:    noEffect, // its temporary volume is no member's
	RecordBackup:  noEffect,
	ReadAsOwner:   noEffect,
	CheckRebuild:  safety.MakesVolume,
	TryTransfer:   safety.MakesVolume,
	EndTrial:      noEffect,

	roll.SuspendDruid: noEffect,
	StopMembers:       safety.StopsMember,
	ForgetPod:         safety.StopsMember,
	RebuildSource:     safety.MakesVolume,
	RebuildTargets:    safety.MakesVolume,
	RecordVolumes:     noEffect,
	RemoveWorkers:     noEffect,
	PlaceVolumes:      noEffect, // what it leaves out was stated and confirmed before the stop (rule 21)
	roll.HoldMember:   safety.StopsMember,

	CheckEmptyVolumes:  noEffect,
	roll.ReleaseMember: noEffect,
	StartMembers:       noEffect,
	roll.DeletePod:     safety.StopsMember,
	roll.CreatePod:     noEffect,
	roll.CompareHashes: noEffect,
	roll.ProbeWrites:   noEffect,
	CleanUp:            noEffect,
	roll.ReleaseDruid:  noEffect,
}
