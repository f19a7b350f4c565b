package loss

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file tells the user what is known about a copy that the source is not proven to contain. Nothing here can remove a copy from that list.

// describe returns the omission for a copy. left lists all copies that the source leaves out.
func describe(v *restore.View, source, c history.Copy, left []history.Copy) Omission {
	o := Omission{Copy: c, Short: c.Name, Writes: countWrites(v, source, c, left)}
	if c.Record != nil {
		o.Short = "the data of archive " + c.Record.Name
	}
	than := describeSource(source)
	switch {
	case c.ID == datasource.Unlisted:
		o.What = fmt.Sprintf("some archives were not read, and may have writes that %s lacks: %s", source.Name, c.Message)
		o.Short, o.Remedy = "the archives that were not read", c.Remedy
	case c.IsUnread() && c.Kind == history.Volume:
		o.What = fmt.Sprintf("%s is unknown (%s), and may have later writes than %s", c.Name, c.Message, source.Name)
		o.Short, o.Remedy = "the unread data of "+c.Member, c.Remedy
	case c.IsUnread() && c.WrittenAt == nil && (c.Message != "" || !c.IsBackup()):
		o.What, o.Remedy = fmt.Sprintf("%s was not read (%s), and may have later writes than %s", c.Name, c.Message, source.Name), c.Remedy
	case c.Side != 0 && c.Side != source.Side:
		side := history.Group(v.Data)[c.Side-1]
		o.What = "all writes to the separate cluster of " + datasource.DescribeHistory(v, side) + " would be left out, and remain only on the old volumes"
		o.Short = "the separate cluster of " + side[0].Member
	case c.Kind == history.Volume:
		o.What, o.Short = describeMember(source, c)
	case o.Writes > 0:
		o.What, o.Short = fmt.Sprintf("%s has revision %d, and is newer than %s", c.Name, c.Revision, than), "later writes in "+c.Name
	case c.Kind == history.Scheduled && c.Revision == source.Revision && history.AreDifferent(c.Auth, source.Auth):
		o.What = fmt.Sprintf("%s has other users or roles than %s", c.Name, source.Name)
	case c.Kind == history.Scheduled && c.Revision == source.Revision && c.Auth == "":
		o.What = fmt.Sprintf("%s has the same revision as %s, but its Job has not reported the users and roles, which may differ", c.Name, source.Name)
	default:
		o.What = fmt.Sprintf("%s has revision %d, and may have writes that %s lacks", c.Name, c.Revision, source.Name)
	}
	return o
}

// describeSource names the source and its revision.
func describeSource(source history.Copy) string {
	switch highest := history.MaxRevision(source.RestoreData); {
	case source.Revision == 0:
		return source.Name
	case highest > source.Revision && source.State == v1alpha1.RestoreDataCorrupt:
		return fmt.Sprintf("%s, which has revision %d to %d", source.Name, source.Revision, highest)
	}
	return fmt.Sprintf("%s, which has revision %d", source.Name, source.Revision)
}

// describeMember returns the sentence and the name for a member's data that was read.
func describeMember(source, c history.Copy) (what, short string) {
	highest := history.MaxRevision(c.RestoreData)
	isAhead := c.Revision == 0 || highest == 1 || highest > history.MaxRevision(source.RestoreData)
	has, short := fmt.Sprintf("%s has data of revision %d", c.Member, c.Revision), c.Name
	switch {
	case !isAhead && source.Index > 0 && history.AreSeparate(source, c):
		return c.Member + " has the data of a separate cluster, whose writes remain only on the old volumes", "the separate cluster of " + c.Member
	case c.Recovery == v1alpha1.RecoveryWithSnapshot:
		has, short = fmt.Sprintf("%s has a WAL up to entry %d without a database", c.Member, c.Index), "the WAL of "+c.Member
		if source.Kind == history.Volume && history.IsUsable(source.RestoreData) {
			short += " (to keep its writes, first follow " + advice.Plugin("explain DataCorrupt").Quoted() + ")"
		}
	case restore.IsTrue(c.Inconsistent):
		has = c.Member + " has damaged data in which any key may be missing or old"
	case history.IsRecoverable(c.RestoreData):
		has, short = c.Member+" has damaged data that can be recovered", fmt.Sprintf("%s up to revision %d", short, highest)
	case highest == 1:
		has = c.Member + " has no keys, but its WAL could not be read while etcd is running"
	case c.Revision == 0:
		has = "a running etcd uses the data of " + c.Member
	case restore.IsTrue(c.Alarmed):
		has += " with alarm CORRUPT"
	case c.Revision == source.Revision && history.AreDifferent(c.Auth, source.Auth):
		return has + ", and has other users or roles than " + source.Name, short
	}
	switch {
	case isAhead:
		return has + ", and that member may have later writes than " + describeSource(source), short
	case history.AreSeparate(source, c):
		return has + ", which belongs to another history than " + describeSource(source), short
	}
	return has + ", which could not be compared with " + describeSource(source), short
}
