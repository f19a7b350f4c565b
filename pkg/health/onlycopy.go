package health

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members that start together without data can form a second, empty cluster, and serve. The member that fails then has the only copy of the data, whatever
// its log says, and the usual cure would give it the data of the empty cluster.

// otherCluster finds a message about a peer of another cluster. Its age does not matter: such messages end when that peer stops.
func otherCluster(members []model.Member) (of, text string) {
	for _, m := range members {
		for _, log := range m.Logs {
			for _, e := range log.Entries {
				if strings.Contains(e.Text, "cluster ID mismatch") {
					return m.Name, e.Text
				}
			}
		}
	}
	return "", ""
}

// keepOnlyCopy is the advice instead of new data for a member that may have the only copy. Empty: it has not.
func (rv *recovery) keepOnlyCopy(m model.Member) advice.Steps {
	younger := rv.ages.newcomers(m)
	if len(younger) == 0 {
		return nil
	}
	return advice.Do("delete nothing, and stop the clients: " + names(younger) + " may serve a new, empty cluster while " + m.Name + " has the real data").Then(rv.advisor.compareMembers())
}

// secondCluster reports members with newer volumes that serve, and have logged that a member which fails belongs to another cluster.
func (j *membershipJudge) secondCluster() {
	for _, m := range j.report.Members {
		if j.splitFound || !m.PodState.Known() || m.PodState.Value.Etcd.Ready || m.ClusterID.Known() {
			continue
		}
		younger := j.ages.newcomers(m.Member)
		if of, text := otherCluster(younger); text != "" {
			j.splitFound = true
			j.find(ClusterSplit, Critical, "", names(younger)+" have formed a second cluster on newer volumes, and the old data is on "+m.Name+": the log of "+of+" says: "+text, j.recovery.keepOnlyCopy(m.Member))
			j.brief(names(younger) + " have formed a second cluster")
		}
	}
}
