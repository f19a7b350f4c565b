package snapshots

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Job says what to save, and where.
type Job struct {
	// RetryFor is how long to try again while no member serves a snapshot.
	RetryFor time.Duration
	// Cluster is the prefix of the file names.
	Cluster string
	// Endpoints are the members' client URLs.
	Endpoints []string
	TLS       etcd.TLSSource
	// Session logs in if etcd requires a password. Session may be nil.
	Session *etcd.Session
	// Dir is created if missing. If Bucket is set, the snapshot stays in Dir only until the upload is complete.
	Dir    string
	Bucket *bucket.Bucket
	// Keep is the number of the cluster's snapshots to keep. Zero keeps all.
	Keep int
	// Name is the snapshot's name in the Bucket, and must not exist yet. If Name is empty, a name is built from the cluster, the time and
	// the revision.
	Name string
	// Origin tells this cluster from others of the same name, whose snapshots in the Bucket are never deleted.
	Origin string
	// Differences is what the last comparison of the members' data has found.
	Differences snapshotreport.Differences

	// damaged has the members whose last snapshots were damaged, by ID.
	damaged map[string]snapshotreport.Damage
}

// Saved is a snapshot that was read back.
type Saved struct {
	// File is the snapshot's path, or its name in the bucket.
	File     string   `json:"file"`
	Endpoint string   `json:"endpoint"`
	Revision int64    `json:"revision"`
	Size     int64    `json:"size"`
	Deleted  []string `json:"deleted,omitempty"`
	// Auth is a checksum of the users and the roles, by which a restore compares the snapshot with data of the same revision.
	Auth string `json:"auth,omitempty"`
	// MoreDeleted counts the deleted snapshots whose names do not fit into a container's termination message.
	MoreDeleted int `json:"moreDeleted,omitempty"`
	// Warnings name members whose snapshots were damaged, and older snapshots that are kept beyond Keep.
	Warnings []string `json:"warnings,omitempty"`
	snapshotreport.Report
}

func (j *Job) store() store {
	if j.Bucket != nil {
		return newInBucket(j.Bucket, j.Dir, j.Origin)
	}
	return directory(j.Dir)
}

// Save saves a snapshot of an up-to-date member, reads the snapshot back, and then deletes old snapshots. If saving fails, the old
// snapshots are kept.
func (j *Job) Save(ctx context.Context) (*Saved, error) {
	if err := j.makeDir(); err != nil {
		return nil, err
	}
	if err := j.readDamage(ctx); err != nil {
		return nil, err
	}
	for began := time.Now(); ; time.Sleep(time.Second) {
		saved, err := j.saveFromAny(ctx)
		if !errors.Is(err, errNoMember) || time.Since(began) >= j.RetryFor || ctx.Err() != nil {
			return saved, err
		}
	}
}

func (j *Job) makeDir() error {
	if err := os.MkdirAll(j.Dir, 0o700); err != nil {
		return fmt.Errorf("making a directory for the snapshot: %w", err)
	}
	return nil
}

var errNoMember = errors.New("no member serves a snapshot")

func (j *Job) saveFromAny(ctx context.Context) (*Saved, error) {
	var warnings []string
	members, failures := j.members(ctx)
	for _, m := range members {
		defer m.Close()
	}
	// This failure is retried, because an election can look the same.
	if i := slices.IndexFunc(members, func(m member) bool { return m.side != members[0].side }); i >= 0 {
		return nil, fmt.Errorf("%w: %s and %s have different leaders or cluster IDs, so the cluster may be split. See finding ClusterSplit",
			errNoMember, members[0].Endpoint(), members[i].Endpoint())
	}
	for _, m := range members {
		if i := slices.IndexFunc(members, m.hasDivergedFrom); i >= 0 {
			return nil, fmt.Errorf("%s and %s serve different data, so neither is saved: see finding RevisionsDiffer", m.Endpoint(), members[i].Endpoint())
		}
	}
	if len(failures) == 0 { // All members have responded, so any other ID belongs to a member that was replaced.
		warnings = j.forgetDamage(ctx, func(id string) bool {
			return !slices.ContainsFunc(members, func(m member) bool { return m.id() == id })
		})
	}
	isDisputed := slices.ContainsFunc(members, func(m member) bool { return j.Differences[m.id()] == model.ComparisonDisputed })
	members = slices.DeleteFunc(members, func(m member) bool {
		differs := j.Differences[m.id()] == model.ComparisonDiffers
		if differs {
			failures = append(failures, m.Endpoint()+" has other data than the majority: see finding HashesDiffer")
		}
		return differs
	})
	suspects := slices.DeleteFunc(slices.Clone(members), func(m member) bool { return !j.wasDamaged(m) })
	for _, m := range append(suspects, slices.DeleteFunc(slices.Clone(members), j.wasDamaged)...) {
		switch done, err := j.SaveFrom(ctx, m.Client, isDisputed); {
		case done != nil:
			done.Warnings = slices.Concat(warnings, j.forgetDamage(ctx, func(id string) bool { return id == m.id() }), done.Warnings)
			done.Report = j.Report()
			return done, err
		case Damaged(err):
			warnings = append(warnings, j.recordDamage(ctx, m, err)...)
		case j.wasDamaged(m): // This member is always tried first, and must not prevent every snapshot.
			failures = append(failures, err.Error())
		default:
			return nil, err
		}
	}
	return nil, fmt.Errorf("%w: %s", errNoMember, strings.Join(append(warnings, failures...), "; "))
}

// SaveFrom is like Save, for a member that the caller has chosen. The snapshot gets its name only after all pages were checked. If the
// snapshot was saved but old snapshots could not be deleted, both results are set. isDisputed marks the snapshot as possibly wrong.
func (j *Job) SaveFrom(ctx context.Context, client *etcd.Client, isDisputed bool) (*Saved, error) {
	to := j.store()
	if err := j.makeDir(); err != nil {
		return nil, err
	}
	if err := deletePartial(j.Dir, j.Cluster); err != nil {
		return nil, err
	}
	// Wrong credentials fail here, before the member has sent its database.
	before, err := to.list(ctx)
	if err != nil {
		return nil, err
	}
	if hasFile(before, j.Name) {
		return nil, fmt.Errorf("%s exists: name another file", j.Bucket.Dir.Join(j.Name))
	}
	if err := CheckFreeSpace(ctx, client, j.Dir); err != nil {
		return nil, err
	}
	file, err := os.CreateTemp(j.Dir, j.Cluster+"-*"+partial)
	if err != nil {
		return nil, fmt.Errorf("saving a snapshot: %w", err)
	}
	defer os.Remove(file.Name())
	size, err := client.Snapshot(ctx, file)
	if err := errors.Join(err, file.Close()); err != nil {
		return nil, fmt.Errorf("saving a snapshot: %w", err)
	}
	has, err := check(ctx, file.Name())
	if err != nil {
		return nil, err
	}
	name := cmp.Or(j.Name, fileName(j.Cluster, time.Now(), has.revision))
	done := &Saved{Endpoint: client.Endpoint(), Revision: has.revision, Size: size, Auth: has.auth}
	if isDisputed {
		err = markDisputed(ctx, to, name)
	} else if hasFile(before, name+disputedSuffix) { // The mark belongs to a deleted snapshot of the same name.
		err = to.remove(ctx, name+disputedSuffix)
	}
	if err != nil {
		return nil, err
	}
	if done.File, err = to.publish(ctx, file.Name(), name, has); err != nil {
		return nil, err
	}
	if j.Name == "" {
		done.Deleted, done.Warnings, err = deleteOld(ctx, to, name, j.Keep, has)
	}
	if isDisputed {
		done.Warnings = append(done.Warnings, DisputeWarning)
	}
	return done, err
}

// member is a connection to a member that serves requests.
type member struct {
	*etcd.Client
	side   side
	status *etcd.Status
}

func (m member) id() string { return m.status.MemberID.String() }

func (m member) hasDivergedFrom(o member) bool {
	return model.Outruns(m.status.Revision-o.status.Revision, int64(m.status.RaftAppliedIndex)-int64(o.status.RaftAppliedIndex))
}

// side tells the sides of a split apart, which can have the same cluster ID.
type side struct{ cluster, leader etcd.ID }

// members connects to the members that serve, the leader last. A member without a quorum may lack the last writes, and is a failure.
func (j *Job) members(ctx context.Context) (all []member, failures []string) {
	var leaders []member
	for _, endpoint := range j.Endpoints {
		client, status, err := j.connectIfUsable(ctx, endpoint)
		if err != nil {
			failures = append(failures, err.Error())
		} else if m := (member{client, side{status.ClusterID, status.Leader}, status}); status.IsLeader() {
			leaders = append(leaders, m)
		} else {
			all = append(all, m)
		}
	}
	// A value can change unnoticed on one disk, so take the snapshots from varying members. Querying hashes instead would crash a member
	// with a damaged page.
	rand.Shuffle(len(all), func(a, b int) { all[a], all[b] = all[b], all[a] })
	return append(all, leaders...), failures
}

// connectIfUsable connects to a member that has applied everything, votes, and is not corrupt.
func (j *Job) connectIfUsable(ctx context.Context, endpoint string) (*etcd.Client, *etcd.Status, error) {
	client, err := etcd.New(etcd.Config{Endpoint: endpoint, TLS: j.TLS, Session: j.Session})
	if err != nil {
		return nil, nil, err
	}
	var status *etcd.Status
	if _, err = client.LinearizableRead(ctx); err == nil {
		status, err = client.Status(ctx)
	}
	if err == nil && status.Learner {
		err = fmt.Errorf("%s is a learner", endpoint)
	}
	if err == nil && slices.Contains(etcd.OwnAlarms(status.Alarms, status.MemberID), etcd.AlarmCorrupt) {
		err = fmt.Errorf("alarm CORRUPT is raised for %s", endpoint)
	}
	if err != nil {
		_ = client.Close()
		return nil, nil, err
	}
	return client, status, nil
}
