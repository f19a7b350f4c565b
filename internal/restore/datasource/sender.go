package datasource

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// Only one worker reads the source, and the other workers fetch its result, so that all members start with the same data. That worker must
// mount the source's volumes, which may be tied to a node or zone. The member that has those volumes is therefore preferred as the sender.

// Sender returns the member whose worker builds the new data and sends the data to the other workers. That is the member whose data, archive or
// WAL is restored. If there is no such member, or that member is surplus, the first member is the sender.
func Sender(v *restore.View) restore.Member {
	log := WALForSnapshot(v)
	if a := RequestedArchive(v); a != nil {
		log = &a.Data
	} else if !IsExternal(v) {
		log = MemberData(v)
	}
	return v.Members[max(0, slices.IndexFunc(v.Members, func(m restore.Member) bool { return log != nil && m.Name == log.Member }))]
}
