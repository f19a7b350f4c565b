package model

import "time"

// StartStage is what a helper pod needs next in order to run.
type StartStage string

// The stages of a start, in their order. A pod for which the scheduler has reported nothing has no stage.
const (
	StartStageNode       StartStage = "a node"
	StartStageVolume     StartStage = "a volume"
	StartStageAttachment StartStage = "the attachment of a volume"
	// StartStageImage lasts from the mount until the pod's containers are ready.
	StartStageImage StartStage = "an image"
)

const (
	// usualStage is the time for a stage that nothing is known to delay.
	usualStage = 3 * time.Minute
	// slowStage is the time for a stage that depends on a cloud provider. An autoscaler needs about 4 minutes for a node, and Kubernetes
	// detaches a volume from a dead node only after 6 minutes.
	slowStage = 10 * time.Minute
)

// PodStart is how far the start of a helper pod has come.
type PodStart struct {
	Stage StartStage
	// Since is when the stage began.
	Since time.Time
	// Slow is true if a cloud provider may still complete the stage, for example because an autoscaler may add a node.
	Slow bool
}

// Timeout returns how long the stage may take.
func (s PodStart) Timeout() time.Duration {
	if s.Slow {
		return slowStage
	}
	return usualStage
}

// IsOverdue reports whether a task stops waiting for the pod. Each stage has its own time, so a late node takes no time from the volume.
func (s PodStart) IsOverdue(now time.Time) bool { return now.Sub(s.Since) > s.Timeout() }

// LacksNode reports whether no node fits the pod, and no autoscaler will add one.
func (s PodStart) LacksNode() bool { return s.Stage == StartStageNode && !s.Slow }
