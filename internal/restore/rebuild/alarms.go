package rebuild

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// maxAlarms is the number of alarms that the task's status can list.
const maxAlarms = 8

var alarmBucket = []byte("alarm")

// alarm is an alarm that is stored in a database. ID 0 means that etcd could not determine which member is corrupt.
type alarm struct {
	key  []byte
	kind pb.AlarmType
	id   etcd.ID
	// name is the member's name, if the database lists the member.
	name   string
	listed bool
}

// isAboutOtherMember reports whether the alarm is about another member's data. If the origin of the database is unknown, any listed member may be
// the origin.
func (a alarm) isAboutOtherMember(d Database) bool {
	cannotBeOwn := a.id != d.Of && (d.Of != 0 || d.Unalarmed || !a.listed)
	return a.kind == pb.AlarmType_CORRUPT && a.id != 0 && cannotBeOwn
}

func alarmsOf(tx *bbolt.Tx) (all []alarm, err error) {
	if tx.Bucket(alarmBucket) == nil {
		return nil, nil
	}
	err = tx.Bucket(alarmBucket).ForEach(func(key, _ []byte) error {
		var stored pb.AlarmMember
		if err := proto.Unmarshal(key, &stored); err != nil {
			return err
		}
		a := alarm{key: slices.Clone(key), kind: stored.GetAlarm(), id: etcd.ID(stored.GetMemberID())}
		if members := tx.Bucket([]byte("members")); members != nil {
			var m restore.Peer
			a.listed = json.Unmarshal(members.Get(fmt.Appendf(nil, "%x", uint64(a.id))), &m) == nil
			a.name = m.Name
		}
		all = append(all, a)
		return nil
	})
	return all, err
}

// disarmOthers deletes the CORRUPT alarms of members other than the origin of the database. etcdutl keeps these alarms, so the new cluster
// would refuse writes because of data that it does not have.
func disarmOthers(from Database) error {
	err := backend.Update(from.File, backend.Synced, func(tx *bbolt.Tx) error {
		all, err := alarmsOf(tx)
		for _, a := range all {
			if a.isAboutOtherMember(from) {
				err = errors.Join(err, tx.Bucket(alarmBucket).Delete(a.key))
			}
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("deleting the alarms of former members: %w", err)
	}
	return nil
}

// keptAlarms names the alarms that disarmOthers leaves. The members' names are gone after the restore.
func keptAlarms(from Database) (string, error) {
	var names []string
	err := backend.View(from.File, func(tx *bbolt.Tx) error {
		all, err := alarmsOf(tx)
		for _, a := range all {
			name := a.kind.String()
			if a.kind == pb.AlarmType_CORRUPT && a.id != 0 {
				name += fmt.Sprintf(" of %.63s", cmp.Or(a.name, a.id.String()))
			}
			if !a.isAboutOtherMember(from) && !slices.Contains(names, name) && len(names) < maxAlarms {
				names = append(names, name)
			}
		}
		return err
	})
	if err != nil {
		return "", fmt.Errorf("looking for alarms: %w", err)
	}
	return strings.Join(names, ","), nil
}
