package source

import (
	"cmp"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// deduplicate removes duplicates. Files can have the same object from several dumps, and two lists of a server can overlap.
func (s *Set) deduplicate() {
	s.pods = deduplicateKind(s, "Pod", s.pods, func(o *podObject) (*objectMeta, time.Time) { return &o.Metadata, time.Time{} })
	if !s.at.IsZero() {
		return // lists of other kinds do not overlap
	}
	s.members = deduplicateKind(s, "EtcdMember", s.members, func(o *memberObject) (*objectMeta, time.Time) {
		return &o.Metadata, time.Time(o.Status.Value.PublishedAt.Value)
	})
	s.leases = deduplicateKind(s, "Lease", s.leases, func(o *leaseObject) (*objectMeta, time.Time) {
		return &o.Metadata, time.Time(o.Spec.Value.RenewTime.Value)
	})
	s.etcds = deduplicateKind(s, "Etcd", s.etcds, func(o *etcdObject) (*objectMeta, time.Time) { return &o.Metadata, time.Time{} })
	s.etcdClusters = deduplicateKind(s, kindEtcdCluster, s.etcdClusters,
		func(o *etcdClusterObject) (*objectMeta, time.Time) { return &o.Metadata, time.Time{} })
	s.tasks = deduplicateKind(s, "EtcdOpsTask", s.tasks, func(o *taskObject) (*objectMeta, time.Time) { return &o.Metadata, time.Time{} })
	s.memberTasks = deduplicateKind(s, kindEtcdMemberTask, s.memberTasks, func(o *memberTaskObject) (*objectMeta, time.Time) { return &o.Metadata.objectMeta, time.Time{} })
	s.statefulSets = deduplicateKind(s, "StatefulSet", s.statefulSets, func(o *statefulSetObject) (*objectMeta, time.Time) { return &o.Metadata.objectMeta, time.Time{} })
	s.claims = deduplicateKind(s, "PersistentVolumeClaim", s.claims, func(o *claimObject) (*objectMeta, time.Time) { return &o.Metadata, time.Time{} })
	s.budgets = deduplicateKind(s, "PodDisruptionBudget", s.budgets, func(o *budgetObject) (*objectMeta, time.Time) { return &o.Metadata, time.Time{} })
	s.cronJobs = deduplicateKind(s, "CronJob", s.cronJobs, func(o *cronJobObject) (*objectMeta, time.Time) {
		return &o.Metadata, time.Time(o.Status.Value.LastSuccessfulTime.Value)
	})
	s.volumes = deduplicateKind(s, "PersistentVolume", s.volumes, func(o *volumeObject) (*objectMeta, time.Time) { return &o.Metadata, time.Time{} })
}

// deduplicateKind removes duplicate objects of one kind. Among copies of the same object, the newest copy is kept. Among different objects with
// the same name, the object that was created last is kept. meta returns an object's metadata, and the time of the last write if known.
func deduplicateKind[T any](s *Set, kind string, objects []T, meta func(*T) (*objectMeta, time.Time)) []T {
	at := make(map[string]int, len(objects))
	kept := objects[:0]
	var copies, alike, different repeated
	for i := range objects {
		m, written := meta(&objects[i])
		if m.Namespace.Value == "" && kind != "PersistentVolume" {
			m.Namespace.Value = s.namespace
		}
		key := m.key()
		j, again := at[key]
		if !again || !m.Name.OK {
			at[key] = len(kept)
			kept = append(kept, objects[i])
			continue
		}
		old, oldWritten := meta(&kept[j])
		newer := false
		switch {
		case m.isStored() != old.isStored(): // Prefer the stored object to its manifest.
			newer = m.isStored()
		case m.UID.OK && old.UID.OK && m.UID.Value != old.UID.Value:
			different.add(key)
			newer = time.Time(m.CreationTimestamp.Value).After(time.Time(old.CreationTimestamp.Value))
		default:
			order := cmp.Or(m.compare(old), written.Compare(oldWritten))
			newer = order > 0
			if order == 0 && !reflect.DeepEqual(objects[i], kept[j]) {
				alike.add(key)
			} else {
				copies.add(key)
			}
		}
		if newer {
			kept[j] = objects[i]
		}
	}
	if !s.at.IsZero() {
		return kept
	}
	if copies.n > 0 && !s.bundle {
		s.problem(copies.subject(kind), fmt.Errorf("%s. The newest copy is used", copies.either("the object is in the files more than once", "each object is in the files more than once")))
	}
	if alike.n > 0 && !s.bundle {
		s.problem(alike.subject(kind), fmt.Errorf("%s. The first copy is used, because no metadata.resourceVersion shows which copy is the newest", alike.either("the object is in the files more than once", "each object is in the files more than once")))
	}
	if different.n > 0 {
		s.problem(different.subject(kind), fmt.Errorf("%s. The object that was created last is used. Either the object was recreated between two dumps, or "+
			"the dumps come from different clusters. Read dumps of different clusters separately",
			different.either("there are different objects of this name", "each of these names is used by different objects")))
	}
	return kept
}

// compare compares two copies of an object by resource version. The result is 1 if m is newer, -1 if m is older, and 0 if the versions are
// equal or unknown.
func (m *objectMeta) compare(old *objectMeta) int {
	version, err := strconv.ParseUint(m.ResourceVersion.Value, 10, 64)
	oldVersion, oldErr := strconv.ParseUint(old.ResourceVersion.Value, 10, 64)
	if err != nil || oldErr != nil {
		return 0
	}
	return cmp.Compare(version, oldVersion)
}

// repeated counts duplicate objects, and remembers the first one.
type repeated struct {
	n     int
	first string
	seen  map[string]bool
}

func (r *repeated) add(key string) {
	if r.seen == nil {
		r.first, r.seen = strings.TrimPrefix(key, "/"), map[string]bool{}
	}
	if !r.seen[key] {
		r.seen[key] = true
		r.n++
	}
}

// either chooses the text for one object or for several.
func (r *repeated) either(one, several string) string {
	if r.n == 1 {
		return one
	}
	return several
}

// subject names the first object, and counts the others.
func (r *repeated) subject(kind string) string {
	if r.n == 1 {
		return kind + " " + r.first
	}
	return fmt.Sprintf("%s %s and %s", kind, r.first, plural.Of(r.n-1, "other"))
}
