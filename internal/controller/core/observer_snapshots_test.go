package core

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// snapshotter is a sidecar with its store, and the API server that serves the sidecar's log.
type snapshotter struct {
	*testing.T
	// counting provides the metrics, which always suggest a new snapshot.
	*counting
	observer *ObserverReconciler
	leader   *reading
	now      time.Time
	suffix   string
	full     map[string]any
	deltas   []map[string]any
	log      []string
	// members has all leaders so far, and formerLogs has the logs of the former leaders by pod.
	members    []*reading
	formerLogs map[string][]string
	// denied is true if the permission for logs is missing. reads counts the requests for the log.
	denied bool
	reads  int
}

func newSnapshotter(t *testing.T) *snapshotter {
	s := &snapshotter{T: t, now: time.Date(2026, 12, 29, 6, 0, 0, 0, time.UTC), suffix: ".gz", formerLogs: map[string][]string{}}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	s.counting = &counting{started: s.now, requests: map[string]int{}}
	s.observer = &ObserverReconciler{Asker: s, pods: corev1client.NewForConfigOrDie(&rest.Config{Host: server.URL, QPS: -1})}
	s.elect()
	return s
}

// elect makes a member with an empty log the leader.
func (s *snapshotter) elect() {
	former, formerLog := s.leader, s.log
	s.leader, s.log = &reading{object: &v1alpha1.EtcdMember{}, facts: &model.Member{}}, nil
	s.leader.object.Namespace, s.leader.object.Spec.PodName = "ns", fmt.Sprint("main-", len(s.members))
	s.members = append(s.members, s.leader)
	if former != nil {
		s.formerLogs[former.object.Spec.PodName] = formerLog
		s.leader.sample.Others = []observe.Other{{Status: &former.object.Status}}
	}
}

func (s *snapshotter) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if s.reads++; s.denied {
		w.WriteHeader(http.StatusForbidden)
		return
	}
	var text strings.Builder
	lines, isFormer := s.formerLogs[path.Base(path.Dir(r.URL.Path))]
	if !isFormer {
		lines = s.log
	}
	for _, line := range lines {
		if line >= r.FormValue("sinceTime") {
			text.WriteString(line + "\n")
		}
	}
	limit, _ := strconv.Atoi(r.FormValue("limitBytes"))
	fmt.Fprint(w, text.String()[:min(limit, text.Len())])
}

func (s *snapshotter) SidecarSnapshots(context.Context, *model.Cluster, *model.Member, live.Sidecar) ([]byte, error) {
	return json.Marshal(map[string]any{"fullSnapshot": s.full, "deltaSnapshots": s.deltas})
}

// say logs a line in the format of etcd-backup-restore.
func (s *snapshotter) say(actor, message string) {
	at := s.now.Format(time.RFC3339)
	s.log = append(s.log, fmt.Sprintf("%s time=%q level=info msg=%q actor=%s", at, at, message, actor))
}

// take saves a snapshot of the kind full or delta.
func (s *snapshotter) take(kind string, size int) {
	s.now = s.now.Add(time.Minute)
	name := fmt.Sprint(kind, "-", s.now.Unix(), s.suffix)
	if listed := (map[string]any{"snapName": name, "lastRevision": s.now.Unix(), "createdOn": s.now}); kind == "full" {
		s.full, s.deltas = listed, nil
	} else {
		s.deltas = append(s.deltas, listed)
	}
	if s.suffix != "" {
		s.say("compressor", fmt.Sprint("Total written bytes: ", size))
	}
	s.say("snapshotter", "Successfully saved "+kind+" snapshot at: "+name)
}

// want lists the snapshots, and checks the sizes of the full snapshot, the last delta and all deltas, and the number of requests for the log.
func (s *snapshotter) want(sizes string, reads int) {
	s.Helper()
	m := s.leader
	s.reads, s.now = 0, s.now.Add(snapshotsEvery)
	m.sample = observe.Sample{At: s.now, Stage: lifecycle.Leader, HasSidecar: true, Others: m.sample.Others}
	addFormerLeaders(s.members)
	s.observer.readMetrics(s.Context(), &ClusterSpec{Object: &unstructured.Unstructured{}}, nil, m)
	m.finish()
	got := cmp.Or(m.sample.Snapshots, m.object.Status.Snapshots)
	m.object.Status.Snapshots = got
	all := []*resource.Quantity{got.LastFull.Size, nil, got.AccumulatedDeltaSize}
	if got.LastDelta != nil {
		all[1] = got.LastDelta.Size
	}
	texts := []string{"-", "-", "-"}
	for i, size := range all {
		if size != nil {
			texts[i] = fmt.Sprint(size.Value())
		}
	}
	if text := strings.Join(texts, " "); text != sizes || s.reads != reads {
		s.Errorf("got the sizes %s with %d requests, want %s with %d", text, s.reads, sizes, reads)
	}
}

func TestSnapshotSizes(t *testing.T) {
	for name, story := range map[string]func(s *snapshotter){
		"deltas add up until the next full snapshot": func(s *snapshotter) {
			s.want("1000 - 0", 1)
			s.take("delta", 1)
			s.take("delta", 20)
			s.want("1000 20 21", 1)
			s.want("1000 20 21", 0)
			s.log = nil // The log is rotated.
			s.take("delta", 300)
			s.want("1000 300 321", 1)
			s.take("full", 2000)
			s.take("delta", 4)
			s.want("2000 4 4", 1)
		},
		"the controller restarts": func(s *snapshotter) {
			s.take("delta", 1)
			s.want("1000 1 1", 1)
			s.leader.read, s.log = sourcesRead{}, nil
			s.want("1000 1 1", 0)
			s.take("delta", 20)
			s.want("1000 20 21", 1)
		},
		"a delta is missed": func(s *snapshotter) {
			s.want("1000 - 0", 1)
			s.take("delta", 1)
			s.log = nil
			s.take("delta", 20)
			s.want("1000 20 -", 1)
			s.take("delta", 300)
			s.want("1000 300 -", 1)
			s.take("full", 2000)
			s.want("2000 - 0", 1)
		},
		"another member leads": func(s *snapshotter) {
			s.take("delta", 1)
			s.want("1000 1 1", 1)
			s.elect()
			s.take("delta", 20)
			s.want("1000 20 21", 1)
		},
		"the former leader has saved a delta that is not published": func(s *snapshotter) {
			s.take("delta", 1)
			s.want("1000 1 1", 1)
			s.log = nil // The log is rotated.
			s.take("delta", 20)
			s.leader.object.Status.Snapshots = nil // A follower publishes no snapshots.
			s.elect()
			s.take("delta", 300)
			s.want("1000 300 321", 2)
			s.take("delta", 4000)
			s.want("1000 4000 4321", 1)
		},
		"the controller restarts during a change of leader": func(s *snapshotter) {
			s.take("delta", 1)
			s.elect()
			s.take("delta", 20)
			s.want("1000 20 21", 2)
		},
		"the former leader's log is gone": func(s *snapshotter) {
			s.want("1000 - 0", 1)
			s.take("delta", 1)
			s.log = nil
			s.elect()
			s.take("delta", 20)
			s.want("1000 20 -", 2)
			s.take("delta", 300)
			s.want("1000 300 -", 1)
		},
		"a compaction job saves the full snapshot": func(s *snapshotter) {
			s.want("1000 - 0", 1)
			s.take("full", 2000)
			s.log = nil
			s.take("delta", 1)
			s.want("- 1 1", 1)
		},
		"the size of a failed upload is not used twice": func(s *snapshotter) {
			s.say("compressor", "Total written bytes: 77")
			s.take("delta", 1)
			s.take("delta", 20)
			s.log = append(s.log[:len(s.log)-2], s.log[len(s.log)-1])
			s.want("1000 - -", 1)
		},
		"the log is too long": func(s *snapshotter) {
			s.take("delta", 1)
			s.say("snapshotter", strings.Repeat("x", maxLog))
			s.take("delta", 20)
			s.take("delta", 300)
			s.want("1000 300 -", 2)
			s.take("delta", 4)
			s.want("1000 4 -", 1)
		},
		"the permission comes later": func(s *snapshotter) {
			s.denied = true
			s.want("- - -", 1)
			s.take("delta", 1)
			s.want("- - -", 1)
			s.want("- - -", 0)
			s.denied = false
			s.take("delta", 20)
			s.want("1000 20 21", 1)
		},
		"without compression": func(s *snapshotter) {
			s.suffix = ""
			s.take("full", 2000)
			s.take("delta", 1)
			s.want("- - -", 0)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSnapshotter(t)
			s.take("full", 1000)
			story(s)
		})
	}
}
