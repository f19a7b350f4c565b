package model

// revisionSlack covers the writes between the moments at which a member reads its revision and its index.
const revisionSlack = 5000

// Outruns reports whether a lead in revisions is too large to be explained by a lead in applied raft entries. Each entry creates at most
// one revision.
func Outruns(revisions, entries int64) bool { return revisions > max(entries, 0)+revisionSlack }

// Diverged returns two serving members of one cluster whose revisions prove that their data differs. Both results are nil if there is no
// such pair.
func (c *Cluster) Diverged() (ahead, behind *Member) {
	for i := range c.Members {
		if behind := c.OutrunBy(&c.Members[i]); behind != nil {
			return &c.Members[i], behind
		}
	}
	return nil, nil
}

// OutrunBy returns a serving member that is more revisions behind member a than replication lag can explain, or nil if there is none.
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
