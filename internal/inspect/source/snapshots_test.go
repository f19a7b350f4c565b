package source

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestSnapshotSchedule: a CronJob belongs to the cluster that its annotation names, and its schedule says when the next snapshot is due.
func TestSnapshotSchedule(t *testing.T) {
	job := func(name, of, last string) object {
		o := object{
			"apiVersion": "batch/v1", "kind": "CronJob",
			"metadata": object{"name": name, "namespace": "ns", "creationTimestamp": "2026-12-01T00:00:00Z", "annotations": object{"etcdmember.github.io/snapshot-of": of}},
			"spec": object{"schedule": "0 2 * * 1-5", "timeZone": "Europe/Berlin", "jobTemplate": object{"spec": object{"template": object{"spec": object{
				"volumes": []object{{"name": "credentials"}, {"name": "snapshots", "persistentVolumeClaim": object{"claimName": "backups"}}},
			}}}}},
		}
		if last != "" {
			o["status"] = object{"lastSuccessfulTime": last}
		}
		return o
	}
	set := object{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": object{"name": "main", "namespace": "ns"}, "spec": object{"replicas": 1}}
	key := model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}
	schedule := func(objects ...any) model.Fact[model.SnapshotSchedule] {
		t.Helper()
		clusters := setOf(t, append(objects, set)...).Clusters(key)
		if len(clusters) != 1 {
			t.Fatalf("%d clusters", len(clusters))
		}
		return clusters[0].Schedule
	}

	const friday = "2026-12-18T01:00:20Z" // 02:00 in Berlin
	got := schedule(job("old", "sts/main", ""), job("new", "sts/main", friday), job("other", "sts/other", "2026-12-19T00:00:00Z")).Value
	want := model.SnapshotSchedule{
		CronJob: "new", Claim: "backups", Cron: "0 2 * * 1-5", Interval: 24 * time.Hour, Created: time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC),
		Last: time.Date(2026, 12, 18, 1, 0, 20, 0, time.UTC), Due: time.Date(2026, 12, 21, 1, 0, 0, 0, time.UTC),
	}
	if !got.Due.Equal(want.Due) {
		t.Errorf("due %s, want %s: no snapshots at weekends", got.Due.UTC(), want.Due)
	}
	if got.Due = want.Due; got != want {
		t.Errorf("%+v\nwant %+v", got, want)
	}
	if s := schedule(job("other", "etcd/main", friday)); s.Known() {
		t.Errorf("the CronJob of another cluster counts: %+v", s)
	}
	invalid := job("new", "sts/main", friday)
	invalid["spec"] = object{"schedule": "often", "suspend": true}
	if s := schedule(invalid).Value; !s.Due.IsZero() || !s.Suspended || s.Last.IsZero() {
		t.Errorf("with a schedule that can't be read: %+v", s)
	}
}
