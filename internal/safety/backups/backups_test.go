package backups

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var now = time.Date(2026, 12, 21, 2, 0, 0, 0, time.UTC)

func ago(d time.Duration) time.Time { return now.Add(-d) }

func TestFindDelays(t *testing.T) {
	store := func(full, delta time.Duration) model.Backups {
		return model.Backups{
			Full: model.Snapshot{Time: ago(full)}, Delta: model.Snapshot{Time: ago(delta)}, FullInterval: 24 * time.Hour, DeltaPeriod: 5 * time.Minute,
		}
	}
	hourly := func(overdue time.Duration) *model.SnapshotSchedule {
		return &model.SnapshotSchedule{Due: ago(overdue), Interval: time.Hour}
	}
	const days = 72 * time.Hour
	for name, c := range map[string]struct {
		Timing
		want []Kind
	}{
		"a Job that still runs":       {Timing{Schedule: hourly(9 * time.Minute)}, nil},
		"a missed Job":                {Timing{Schedule: hourly(11 * time.Minute)}, []Kind{Scheduled}},
		"a stopped cluster":           {Timing{Schedule: hourly(days), IsStopped: true}, nil},
		"stopped and suspended":       {Timing{Schedule: &model.SnapshotSchedule{Suspended: true}, IsStopped: true}, []Kind{Suspended}},
		"one missed snapshot":         {Timing{Newest: ago(110 * time.Minute), Interval: time.Hour}, nil},
		"two missed snapshots":        {Timing{Newest: ago(130 * time.Minute), Interval: time.Hour}, []Kind{Regular}},
		"a CronJob with a new rhythm": {Timing{Newest: ago(days), Interval: time.Hour, Schedule: hourly(0)}, nil},
		"an idle store":               {Timing{Store: store(20*time.Hour, 4*time.Minute)}, nil},
		"no more deltas":              {Timing{Store: store(time.Hour, 11*time.Minute)}, []Kind{Delta}},
		"no more uploads":             {Timing{Store: store(days, days)}, []Kind{Full, Delta}},
		"hibernated":                  {Timing{Store: store(days, days), IsStopped: true}, nil},
		"just woken":                  {Timing{Store: store(days, days), PodsCreated: []time.Time{ago(time.Minute)}}, nil},
		"one new pod":                 {Timing{Store: store(time.Hour, time.Hour), PodsCreated: []time.Time{now, ago(days)}}, []Kind{Delta}},
	} {
		var got []Kind
		for _, d := range FindDelays(c.Timing, now) {
			got = append(got, d.Kind)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestJudge(t *testing.T) {
	type snapshot = v1alpha1.RestoreSnapshot
	const sound, day = v1alpha1.RestoreDataSound, 24 * time.Hour
	at := func(age time.Duration) *metav1.Time { return &metav1.Time{Time: ago(age)} }
	fallen := func(age time.Duration) snapshot {
		return snapshot{State: sound, Location: "s3://b/new.db", Doubt: v1alpha1.DoubtFewerKeys, DoubtSince: at(age), Candidates: []string{"old.db"}}
	}
	for name, c := range map[string]struct {
		snapshot
		schedule *model.SnapshotSchedule
		fault    string
		warns    bool
	}{
		"intact":               {snapshot: snapshot{State: sound, Newest: new(true), TakenAt: at(day)}},
		"late":                 {snapshot: snapshot{State: sound, Newest: new(true), TakenAt: at(day), IntervalSeconds: 3600}, fault: "saved every 60m"},
		"named":                {snapshot: snapshot{State: sound, TakenAt: at(day)}, schedule: &model.SnapshotSchedule{Suspended: true}},
		"damaged":              {snapshot: snapshot{State: v1alpha1.RestoreDataCorrupt, Message: "cut off"}, fault: "cut off"},
		"before the first run": {snapshot{State: v1alpha1.RestoreDataLost, Newest: new(true)}, &model.SnapshotSchedule{}, "no snapshot yet", false},
		"a recent fall":        {snapshot: fallen(6 * day), fault: "--from s3://b/old.db"},
		"an old fall":          {snapshot: fallen(8 * day), warns: true},
		"an old dispute":       {snapshot: snapshot{State: sound, TakenAt: at(30 * day), Doubt: v1alpha1.DoubtDisputed, Message: "differ"}, fault: "differ"},
	} {
		Judge(&c.snapshot, Circumstances{Schedule: c.schedule}, now)
		if !strings.Contains(c.Fault, c.fault) || (c.Fault == "") != (c.fault == "") || (c.Warning != "") != c.warns {
			t.Errorf("%s: the fault is %q, and the warning is %q", name, c.Fault, c.Warning)
		}
	}
}
