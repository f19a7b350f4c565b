package model

// revisionSlack covers the writes between the moments at which a member reads its revision and its index.
const revisionSlack = 5000

// Outruns says that a lead in revisions can't come from a lead in applied raft entries, since an entry makes one revision at most.
func Outruns(revisions, entries int64) bool { return revisions > max(entries, 0)+revisionSlack }

// Diverged returns two serving members of one cluster whose revisions prove different data. Nil: there are none.
func (c *Cluster) Diverged() (ahead, behind *Member) {
	for i := range c.Members {
		if behind := c.OutrunBy(&c.Members[i]); behind != nil {
			return &c.Members[i], behind
		}
	}
	return nil, nil
}

// OutrunBy returns a serving member that lacks more revisions of another than its lag explains. Nil: there is none.
func (c *Cluster) OutrunBy(a *Member) *Member {
	asked := func(m *Member) bool {
		return m.Live.Value.Serves && m.Revision.Source == SourceLive && m.RaftAppliedIndex.Source == SourceLive
	}
	for i := range c.Members {
		b := &c.Members[i]
		peers := asked(a) && asked(b) && a.ClusterID.Value == b.ClusterID.Value
		if peers && Outruns(a.Revision.Value-b.Revision.Value, a.RaftAppliedIndex.Value-b.RaftAppliedIndex.Value) {
			return b
		}
	}
	return nil
}
