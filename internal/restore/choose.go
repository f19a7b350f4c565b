package restore

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// choose decides the steps that find the data to restore. Nil: it is found and checked, and no better data is passed over.
func (v *View) choose() *roll.Decision {
	if d := cmp.Or(v.unnamedSide(), v.resize()); d != nil {
		return d
	}
	if v.canStart() {
		return v.startInstead()
	}
	source := v.Source()
	if v.needsBackup(source) {
		if d := v.readBackup(); d != nil {
			return d
		}
		if v.Request.Source == v1alpha1.RestoreFromBackup && v.Stored.State != v1alpha1.RestoreDataSound {
			return v.badBackup()
		}
	}
	if d := v.guard(); d != nil {
		return d
	}
	if v.Elsewhere() {
		if d := v.receive(); d != nil {
			return d
		}
	} else if d := v.unusable(); d != nil && (source == nil || len(source.Voters) > 0) { // the membership of a running etcd is known when it is stopped
		return d
	} else if d := v.check(); d != nil {
		return d
	}
	return nil
}

// receive creates a pod that receives the snapshot file or reads another source, creates the first member's new data from it, and sends it to the other
// members' pods later.
func (v *View) receive() *roll.Decision {
	first := v.first()
	if d := failed(first.Name, first.Maker); d != nil {
		return d
	}
	file := v.Request.Source == v1alpha1.RestoreFromFile
	switch {
	case first.Maker.Ending:
		return wait(0, v1alpha1.TaskReasonRebuilding, "the last pod that has read %s is ending", v.origin())
	case !first.Maker.Exists && file:
		return act(RebuildSource, first.Name, "", "create a pod that receives the snapshot file")
	case !first.Maker.Exists:
		return act(RebuildSource, first.Name, "", "make a new cluster from %s", v.origin())
	case !first.Maker.Ready && file:
		return wait(0, v1alpha1.TaskReasonAwaitingFile, "%s", strings.TrimSuffix("waiting for the snapshot file: "+first.Maker.Message, ": "))
	case !first.Maker.Ready:
		return wait(0, v1alpha1.TaskReasonRebuilding, "%s", strings.TrimSuffix("reading "+v.origin()+": "+first.Maker.Message, ": "))
	}
	return nil
}

// fileGone says that the only copy of the snapshot file in the cluster is gone.
func (v *View) fileGone() *roll.Decision {
	return refuse(6, v1alpha1.TaskReasonNoSource, "the pod with the snapshot is gone: create the task again")
}
