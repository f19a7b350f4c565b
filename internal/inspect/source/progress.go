package source

import (
	"cmp"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// progressObject is a restoration, a defragmentation or an action in the status of an EtcdMember.
type progressObject struct {
	Type            lax[string]  `json:"type"`
	Status          lax[string]  `json:"status"`
	Reason          lax[string]  `json:"reason"`
	Message         lax[string]  `json:"message"`
	StartTime       lax[instant] `json:"startTime"`
	EndTime         lax[instant] `json:"endTime"`
	Reconstructed   lax[bool]    `json:"reconstructed"`
	WritesMayBeLost lax[bool]    `json:"writesMayBeLost"`
	WritesLost      lax[*bool]   `json:"writesLost"`
	InitialDBSize   lax[size]    `json:"initialDBSize"`
	FinalDBSize     lax[size]    `json:"finalDBSize"`
	// An action has other names for status and times.
	State      lax[string]  `json:"state"`
	StartedAt  lax[instant] `json:"startedAt"`
	FinishedAt lax[instant] `json:"finishedAt"`
}

func (o *progressObject) progress() model.Progress {
	return model.Progress{
		Type: o.Type.Value, Status: cmp.Or(o.Status.Value, o.State.Value), Reason: o.Reason.Value, Message: o.Message.Value,
		Start: time.Time(cmp.Or(o.StartTime.Value, o.StartedAt.Value)), End: time.Time(cmp.Or(o.EndTime.Value, o.FinishedAt.Value)),
		Reconstructed: o.Reconstructed.Value,
	}
}

func (o *progressObject) restoration() *model.Restoration {
	return &model.Restoration{Progress: o.progress(), WritesMayBeLost: o.WritesMayBeLost.Value, WritesLost: o.WritesLost.Value}
}

func (o *progressObject) defragmentation() *model.Defragmentation {
	return &model.Defragmentation{Progress: o.progress(), Before: int64(o.InitialDBSize.Value), After: int64(o.FinalDBSize.Value)}
}
