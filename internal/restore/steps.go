package restore

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// A restore advances in steps. Each step is recorded in the task's status before the step is taken, and can be repeated after a crash.

// These steps exist only in restores. Steps also lists the steps that restores share with rolls.
const (
	// SurveyData creates workers that read the data of the members in the step's argument. The first survey also begins to read the archives.
	SurveyData step.Name = "SurveyData"
	// SurveyArchives creates workers that read the pending archives.
	SurveyArchives step.Name = "SurveyArchives"
	// RecordArchives records what those workers have found, and releases the archives that are not the source.
	RecordArchives step.Name = "RecordArchives"
	// RecordSurvey records the state of each member's data.
	RecordSurvey step.Name = "RecordSurvey"
	// AskAboutEnds records the places at which other copies end, so that the source is read again and compared at those places.
	AskAboutEnds step.Name = "AskAboutEnds"
	// RecordMembers records the names in the step's argument as the members of the restored cluster, and deletes the workers of the previous list.
	RecordMembers step.Name = "RecordMembers"
	// ReadBackup runs the cluster's own backup sidecar, which restores the latest backup to a temporary volume.
	ReadBackup step.Name = "ReadBackup"
	// RecordBackup records the state of the data on that temporary volume.
	RecordBackup step.Name = "RecordBackup"
	// RecordRehearsal records the backup on which etcd has started.
	RecordRehearsal step.Name = "RecordRehearsal"
	// ReadAsOwner deletes the worker that lacks permission to read the snapshot on a PVC. The next worker reads the snapshot as the user in the step's
	// argument.
	ReadAsOwner step.Name = "ReadAsOwner"
	// CheckRebuild creates the PVCs for the new data, and the sender's Maker, which tries its new volume and etcd's programs.
	CheckRebuild step.Name = "CheckRebuild"
	// TryTransfer creates the other Makers. With an argument, the step tells those Makers to connect to that address.
	TryTransfer step.Name = "TryTransfer"
	// RecordTrial records that all Makers have connected to the sender. The Makers keep running.
	RecordTrial step.Name = "RecordTrial"
	// PrepareSurvey creates the Standby workers of the members in the step's argument.
	PrepareSurvey step.Name = "PrepareSurvey"
	// RemoveMakers deletes the Makers of the members in the step's argument, so that other pods can take their place.
	RemoveMakers step.Name = "RemoveMakers"
	// ReleaseOldVolumes deletes the workers that only keep volumes mounted. The sender's replacement does without those volumes.
	ReleaseOldVolumes step.Name = "ReleaseOldVolumes"
	// RequestReport tells the sender's Maker to report without its log.
	RequestReport step.Name = "RequestReport"
	// StopMembers adds the scheduling gate, and scales the StatefulSet to zero.
	StopMembers step.Name = "StopMembers"
	// ForgetPod deletes a pod whose node is out of service, or that can never start because of the scheduling gate.
	ForgetPod step.Name = "ForgetPod"
	// RebuildSource tells the sender's Maker to build the new data, or creates that Maker.
	RebuildSource step.Name = "RebuildSource"
	// RebuildTargets does the same for the other Makers, or only for the step's member. The step's argument is the sender's address, or is
	// empty if a Maker is missing.
	RebuildTargets step.Name = "RebuildTargets"
	// CheckEmptyVolumes creates workers that read the old volumes which seem to be empty.
	CheckEmptyVolumes step.Name = "CheckEmptyVolumes"
	// RecordVolumes records the volumes that have the new data.
	RecordVolumes step.Name = "RecordVolumes"
	// RemoveWorkers deletes the workers. With the argument OnlyReaders, the step deletes only the Readers of the members.
	RemoveWorkers step.Name = "RemoveWorkers"
	// RemoveLostWorker records why the worker in the step's argument was lost, and deletes that worker.
	RemoveLostWorker step.Name = "RemoveLostWorker"
	// PlaceVolumes binds the PVCs of the step's member, or else of all members, to the new volumes. The old volumes are kept.
	PlaceVolumes step.Name = "PlaceVolumes"
	// StartMembers removes the scheduling gate, and sets the StatefulSet's replicas.
	StartMembers step.Name = "StartMembers"
	// CompareWithSurvey compares the keys of a member that has started with its old data with the hash from the survey.
	CompareWithSurvey step.Name = "CompareWithSurvey"
	// CompareMembers compares the members that have started with their old data with each other.
	CompareMembers step.Name = "CompareMembers"
	// CleanUp deletes the task's workers, NetworkPolicy and temporary PVCs.
	CleanUp step.Name = "CleanUp"
)

// WhileStopped is the argument of RecordSurvey after the members were stopped.
const WhileStopped = "stopped=true"

// OnlyReaders is an argument of RemoveWorkers.
const OnlyReaders = "readers"

const noEffect safety.Effect = 0

// Steps lists every step of a restore with its dangerous effects. The effects select the checks in precondition.CheckEffects. Package
// internal/task/executor has a table with the same names, which says what each step does to a cluster.
var Steps = map[step.Name]safety.Effect{
	SurveyData:     noEffect,
	SurveyArchives: noEffect,
	RecordArchives: noEffect,
	RecordSurvey:   noEffect,
	AskAboutEnds:   noEffect,
	RecordMembers:  noEffect,
	ReadBackup:     noEffect, // No member uses the temporary volume.
	RecordBackup:   noEffect,
	ReadAsOwner:    noEffect,
	CheckRebuild:   safety.MakesVolume,
	TryTransfer:    safety.MakesVolume,
	RecordTrial:    noEffect,
	RemoveMakers:   noEffect,
	PrepareSurvey:  noEffect,
	RequestReport:  safety.MakesVolume,

	ReleaseOldVolumes: noEffect,

	step.SuspendDruid: noEffect,
	StopMembers:       safety.StopsMember,
	ForgetPod:         safety.StopsMember,
	RebuildSource:     safety.MakesVolume,
	RebuildTargets:    safety.MakesVolume,
	RecordVolumes:     noEffect,
	RemoveWorkers:     noEffect,
	PlaceVolumes:      noEffect, // The user confirmed the loss before the members were stopped.
	step.HoldMember:   safety.StopsMember,

	CheckEmptyVolumes:  noEffect,
	RecordRehearsal:    noEffect,
	RemoveLostWorker:   noEffect,
	step.ReleaseMember: noEffect,
	StartMembers:       noEffect,
	step.DeletePod:     safety.StopsMember,
	step.CreatePod:     noEffect,
	CompareWithSurvey:  noEffect,
	CompareMembers:     noEffect,
	step.CompareHashes: noEffect,
	step.ProbeWrites:   noEffect,
	CleanUp:            noEffect,
	step.ReleaseDruid:  noEffect,
}
