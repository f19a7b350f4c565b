package model

// revisionSlack covers the writes between the moments at which a member reads its revision and its index.
const revisionSlack = 5000

// Outruns says that a lead in revisions can't come from a lead in applied raft entries, since an entry makes one revision at most.
func Outruns(revisions, entries int64) bool { return revisions > max(entries, 0)+revisionSlack }

// Diverged returns two serving members of one cluster whose revisions prove different data. Nil: there are none.
func (c *Cluster) Diverged() (ahead, behind *Member) {
	var asked []*Member
	for i := range c.Members {
		if m := &c.Members[i]; m.Live.Value.Serves && m.Revision.Source == SourceLive && m.RaftAppliedIndex.Source == SourceLive {
			asked = append(asked, m)
		}
	}
	for _, a := range asked {
		for _, b := range asked {
			if a.ClusterID.Value == b.ClusterID.Value && Outruns(a.Revision.Value-b.Revision.Value, a.RaftAppliedIndex.Value-b.RaftAppliedIndex.Value) {
				return a, b
			}
		}
	}
	return nil, nil
}
