package snapshots

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
)

// Kubernetes keeps only the last Job of a CronJob, and the next Job may choose another member. So a Job records each damaged member in a
// file beside the snapshots. Later Jobs try that member first, and report the damage until the member is intact or gone.

// damageFile matches the name of such a file. The groups are the cluster and the member's ID.
var damageFile = regexp.MustCompile(`^(.+)-([0-9a-f]+)\.damaged$`)

// damageRecord is the content of such a file. Clusters of the same name can have the same member IDs, so the record has the origin.
type damageRecord struct {
	snapshotreport.Damage
	Origin string `json:"origin,omitempty"`
}

func (j *Job) damageFileName(memberID string) string { return j.Cluster + "-" + memberID + ".damaged" }

// Report returns the members that Save has found damaged, and those that an earlier Job has found damaged and Save could not check again.
func (j *Job) Report() (r snapshotreport.Report) {
	for _, id := range slices.Sorted(maps.Keys(j.damaged)) {
		r.Damaged = append(r.Damaged, j.damaged[id])
	}
	return r
}

// readDamage reads what earlier Jobs have recorded.
func (j *Job) readDamage(ctx context.Context) error {
	j.damaged = map[string]snapshotreport.Damage{}
	in := j.store()
	files, err := in.list(ctx)
	if err != nil {
		return err
	}
	for _, f := range files {
		if name := damageFile.FindStringSubmatch(f.Name); name == nil || name[1] != j.Cluster {
			continue
		}
		file, err := in.fetch(ctx, f.Name)
		if err != nil {
			return err
		}
		// A file that was cut off, or that belongs to another user, must not stop the snapshots.
		var record damageRecord
		if text, err := os.ReadFile(file); err == nil && json.Unmarshal(text, &record) == nil && record.Origin == j.Origin {
			j.damaged[record.MemberID] = record.Damage
		}
	}
	return nil
}

// wasDamaged reports whether the member's last snapshot was damaged.
func (j *Job) wasDamaged(m member) bool {
	_, was := j.damaged[m.id()]
	return was
}

// recordDamage records that the member's snapshot is damaged, and returns the warnings about that.
func (j *Job) recordDamage(ctx context.Context, m member, cause error) []string {
	d := snapshotreport.Damage{Endpoint: m.Endpoint(), MemberID: m.id(), At: time.Now().UTC(), Message: fmt.Sprintf("%.200s", cause)}
	j.damaged[d.MemberID] = d
	warnings := []string{fmt.Sprintf("the snapshot of %s is damaged, so that member's database is probably damaged too: %s", d.Endpoint, d.Message)}
	text, _ := json.Marshal(damageRecord{d, j.Origin}) // The record has only strings and a time.
	if err := j.store().write(ctx, j.damageFileName(d.MemberID), string(text)); err != nil {
		warnings = append(warnings, fmt.Sprintf("the next snapshot may not report that damage: %v", err))
	}
	return warnings
}

// forgetDamage deletes the records of the members that isOver selects, and returns a warning for each record that stays.
func (j *Job) forgetDamage(ctx context.Context, isOver func(memberID string) bool) (warnings []string) {
	for id := range j.damaged {
		if !isOver(id) {
			continue
		}
		delete(j.damaged, id)
		if err := j.store().remove(ctx, j.damageFileName(id)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			warnings = append(warnings, fmt.Sprintf("delete the outdated file %s yourself: %v", j.damageFileName(id), err))
		}
	}
	return warnings
}
