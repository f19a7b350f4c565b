package datasource

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// Only one worker reads the source, and the other workers fetch its result, so that all members start with the same data. That worker must
// mount the source's volumes, which may be tied to a node or zone. The member that has those volumes is therefore preferred as the sender.

// Sender returns the member whose worker builds the new data and sends the data to the other workers. If the source is a surplus member, the first
// member is the sender.
func Sender(v *restore.View) restore.Member {
	if IsExternal(v) {
		return ExternalSender(v)
	}
	return v.Members[max(0, slices.IndexFunc(v.Members, func(m restore.Member) bool { return m.Name == MemberData(v).Member }))]
}

// ExternalSender returns the sender for an external source. That is the member whose WAL is applied to the snapshot, the member whose archive is
// restored, or else the first member.
func ExternalSender(v *restore.View) restore.Member {
	log := WALForSnapshot(v)
	if a := RequestedArchive(v); a != nil {
		log = &a.Data
	}
	return v.Members[max(0, slices.IndexFunc(v.Members, func(m restore.Member) bool { return log != nil && m.Name == log.Member }))]
}
