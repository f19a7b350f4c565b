package etcd

import (
	"context"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// Compact deletes the versions of keys that are superseded at a revision, and returns after this member has removed those versions from its
// database. The other members compact asynchronously, so call Compact on each member to know that all are done. Compacting to the same
// revision again is not an error. Afterwards, the member reports the pages as free, unless a long read still needs them.
func (c *Client) Compact(ctx context.Context, revision int64, timeout time.Duration) error {
	// Freed pages count as in use until their last reader is gone, which takes two commits. A full cluster commits nothing automatically,
	// but each request forces a commit. Three requests are enough unless the member is slow.
	for range 5 {
		_, err := callWithin(ctx, c, timeout, "a compaction", c.kv.Compact, &pb.CompactionRequest{Revision: revision, Physical: true})
		if err != nil && !IsCompacted(err) {
			return err
		}
	}
	return nil
}

// DisarmNoSpace disarms the alarm NOSPACE of each member, former ones included, and returns the alarms that remain. An alarm is disarmed by
// member ID, because a request without one would disarm CORRUPT as well.
func (c *Client) DisarmNoSpace(ctx context.Context) ([]Alarm, error) {
	all := &pb.AlarmRequest{Action: pb.AlarmRequest_GET}
	r, err := call(ctx, c, "its alarms", c.maintenance.Alarm, all)
	if err != nil {
		return nil, err
	}
	for _, a := range r.GetAlarms() {
		if a.GetAlarm() != pb.AlarmType_NOSPACE || a.GetMemberID() == 0 {
			continue
		}
		disarm := &pb.AlarmRequest{Action: pb.AlarmRequest_DEACTIVATE, MemberID: a.GetMemberID(), Alarm: pb.AlarmType_NOSPACE}
		if _, err := call(ctx, c, "disarming NOSPACE", c.maintenance.Alarm, disarm); err != nil {
			return nil, err
		}
	}
	if r, err = call(ctx, c, "its alarms", c.maintenance.Alarm, all); err != nil {
		return nil, err
	}
	var left []Alarm
	for _, a := range r.GetAlarms() {
		left = append(left, Alarm{Member: ID(a.GetMemberID()), Type: a.GetAlarm().String()})
	}
	return left, nil
}

// DisarmCorrupt disarms the alarm CORRUPT of a current or former member. Do not call DisarmCorrupt unless the members' data is known to be
// equal.
func (c *Client) DisarmCorrupt(ctx context.Context, member ID) error {
	disarm := &pb.AlarmRequest{Action: pb.AlarmRequest_DEACTIVATE, MemberID: uint64(member), Alarm: pb.AlarmType_CORRUPT}
	_, err := call(ctx, c, "disarming CORRUPT", c.maintenance.Alarm, disarm)
	return err
}

// ProbeWrite writes a key through the member and deletes it again.
func (c *Client) ProbeWrite(ctx context.Context, key string) error {
	if _, err := call(ctx, c, "writing a test key", c.kv.Put, &pb.PutRequest{Key: []byte(key), Value: []byte("probe")}); err != nil {
		return err
	}
	_, err := call(ctx, c, "deleting a test key", c.kv.DeleteRange, &pb.DeleteRangeRequest{Key: []byte(key)})
	return err
}
