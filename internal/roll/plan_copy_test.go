package roll_test

import (
	"strconv"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// shapeCopy reads the words about the copy of a member. All but unmountable follow begun.
func shapeCopy(m *view.Member, key, value string) (err error) {
	c, r := &m.Claims[0], &m.Record
	switch key {
	case "unmountable":
		m.Unmountable = value
	case "copying": // the first pass has run for 10 s, and has copied so many of 1000 MiB
		done, _ := strconv.ParseInt(value, 10, 64)
		r.Volumes, r.LastStepAt = map[string]view.Volumes{c.Name: {Old: c.Volume}}, now.Add(-10*time.Second)
		m.Copy = model.Copy{
			Claims: []model.CopiedClaim{{Claim: model.BoundClaim{Name: c.Name, Volume: c.Volume, Bound: true}}},
			Copier: model.Copier{UID: "copier", Progress: model.Known(model.CopyProgress{Pass: 1, Done: done << 20, Total: 1000 << 20, ElapsedMilliseconds: 10_000}, model.SourcePod, now)},
		}
	case "failing":
		r.Failing = value
	case "pending-for":
		var d time.Duration
		d, err = time.ParseDuration(value)
		m.Copy.Copier.Pending, m.Copy.Copier.Node, r.LastStepAt = "volume node affinity conflict", "node-1", now.Add(-d)
	case "released": // so long ago, at revision 100
		var d time.Duration
		d, err = time.ParseDuration(value)
		r.Released, r.Revision, r.LastStepAt, m.Revision, c.Right = true, 100, now.Add(-d), 100, true
		m.Copy.Claims = []model.CopiedClaim{{Claim: model.BoundClaim{Name: c.Name, Volume: "new", Bound: true}}}
	case "revision":
		m.Revision, err = strconv.ParseInt(value, 10, 64)
	}
	return err
}
