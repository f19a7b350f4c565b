package restorecheck

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
)

// A restore starts all members together, so no member finds a healthy majority.

// checkStartKeepsData requires that no recognized start script erases the data. If the members already have their new volumes, the task waits.
func checkStartKeepsData(v *restore.View) *decision.Decision {
	const start = "a restore starts all members together"
	if !v.VolumesRecorded {
		return toRefusal(v.Script.Check(start, "Then run the command again"))
	}
	d := toRefusal(v.Script.Check(start, "The task then continues automatically"))
	if d != nil {
		d.Kind = decision.KindWait
	}
	return d
}
