package decide

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// scripted is oneSurvivor with settings that can't be read, and the survivor's data in that directory.
func scripted(dir string) *world {
	w := oneSurvivor()
	for i := range w.Members {
		w.Members[i].Declared = model.DeclaredLayout{Why: "a script has it"}
	}
	survivor := w.on["main-2"]
	survivor.DataPath = dir
	w.on["main-2"] = survivor
	return w
}

func TestDirectoryOfEachMember(t *testing.T) {
	w := scripted("data/main-2.etcd")
	if _, d := w.run(t); d.Reason != v1alpha1.TaskReasonSucceeded {
		t.Fatalf("%s: %s", d.Reason, d.Message)
	}
	for _, m := range w.Members {
		if l, err := newcluster.LayoutOf(&w.View, m.Name); err != nil || l.Data != "data/"+m.Name+".etcd" {
			t.Errorf("%s: %+v, %v", m.Name, l, err)
		}
	}
}

// TestDirectoriesUnknown: the task refuses before it stops a member.
func TestDirectoriesUnknown(t *testing.T) {
	for name, change := range map[string]func(*world){
		"the survivor's may have its ordinal": func(*world) {},
		"no volume has data": func(w *world) {
			w.Request.Source, w.on["main-2"] = v1alpha1.RestoreFromFile, bad("main-2", v1alpha1.RestoreDataLost)
		},
		"the log may belong on a second claim": func(w *world) {
			corrupt := bad("main-2", v1alpha1.RestoreDataCorrupt)
			corrupt.DataPath = "data/etcd"
			w.Request.Source, w.on["main-2"] = v1alpha1.RestoreFromFile, corrupt
			w.Members[2].Claims = append(w.Members[2].Claims, restore.Claim{Name: "log-main-2", Volume: "old-log"})
		},
	} {
		w := scripted("data/member2")
		change(w)
		_, d := w.run(t)
		if d.Kind != decision.KindRefuse || d.Reason != v1alpha1.TaskReasonDataDirNotKnown || !strings.Contains(d.Message, v1alpha1.AnnotationEtcdFlags) || w.StoppedReplicas > 0 {
			t.Errorf("%s: %s: %s, with %d members stopped", name, d.Reason, d.Message, w.StoppedReplicas)
		}
	}
}

// TestRunningMemberIsLocated: a member's answer does not say where it has its data.
func TestRunningMemberIsLocated(t *testing.T) {
	w := scripted("data/etcd")
	w.Live["main-2"] = restore.Live{Answers: true}
	if d := Next(&w.View); d.Step.Name != restore.SurveyData || !strings.Contains(d.Step.Argument, "main-2") {
		t.Errorf("%s: %s", d.Reason, d.Message)
	}
}

// TestPeerURLsOfSettings: the pods have changed to TLS since the membership was stored.
func TestPeerURLsOfSettings(t *testing.T) {
	w, source := oneSurvivor(), sound("main-2", 7, 100)
	for format, want := range map[string]string{"tls://%s:1": "tls://main-0:1", "tls://localhost:1%.0s": "https://main-0.peer:2380"} {
		for i := range w.Members {
			w.Members[i].PeerURLs = []string{fmt.Sprintf(format, w.Members[i].Name)}
		}
		if peers, ok := newcluster.Peers(&w.View, &source); !ok || !slices.Equal(peers[0].PeerURLs, []string{want}) {
			t.Errorf("%s: %v", format, peers)
		}
		if first := newcluster.PeersForExternalSource(&w.View)[0]; len(first.PeerURLs) > 0 || slices.Contains(first.Advertised, want) != (format == "tls://%s:1") {
			t.Errorf("%s, from a snapshot: %+v", format, first)
		}
	}
}

// TestURLsWithPrefix: the backup of etcd-druid lists one member, whose URL has the name of its pod.
func TestURLsWithPrefix(t *testing.T) {
	w := newWorld(bad("seed-main-0", v1alpha1.RestoreDataLost), bad("seed-main-1", v1alpha1.RestoreDataLost))
	w.Members[0].PodName, w.Members[1].PodName = "main-0", "main-1"
	stored := []restore.Peer{{Name: "seed-main-0", PeerURLs: []string{"https://main-0.main-peer.etcd.svc:2380"}}}
	if got := restore.URLsOf("seed-main-1", newcluster.PeersForExternalSource(&w.View), stored); !slices.Equal(got, []string{"https://main-1.main-peer.etcd.svc:2380"}) {
		t.Error(got)
	}
}

func fromFile(source restore.Worker) *world {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost))
	w.Request.Source, w.failing = v1alpha1.RestoreFromFile, map[step.Name]restore.Worker{restore.RebuildSource: source}
	return w
}

func TestAlarmsAreNamed(t *testing.T) {
	w := fromFile(restore.Worker{Exists: true, Ready: true, Made: restore.Made{Source: true, ClusterID: "c2", Revision: 9, Alarms: "CORRUPT of main-1,NOSPACE"}})
	if _, d := w.run(t); d.Reason != v1alpha1.TaskReasonFinishNotConfirmed || !strings.Contains(d.Message, "alarm CORRUPT of main-1, NOSPACE") {
		t.Errorf("%s: %s", d.Reason, d.Message)
	}
}

func TestPodsMakeTwoClusters(t *testing.T) {
	w := fromFile(restore.Worker{Exists: true, Ready: true, Address: "10.0.0.1", Made: restore.Made{Source: true, ClusterID: "c2", Revision: 9}})
	w.run(t)
	w.Confirmed, w.Members[1].Maker = true, restore.Worker{Exists: true, Done: true, Work: restore.Build, Made: restore.Made{ClusterID: "c3", Revision: 9}}
	if _, d := w.run(t); d.Reason != v1alpha1.TaskReasonDataDiffers || w.VolumesRecorded {
		t.Errorf("%s: %s", d.Reason, d.Message)
	}
}

func TestSnapshotOfAnotherUser(t *testing.T) {
	d := handleWorkerFailure("main-0", restore.Worker{Exists: true, Failures: restore.MaxFailures, Made: restore.Made{Owner: 65532}})
	if d.Step.Name != restore.ReadAsOwner || d.Step.Argument != "65532" {
		t.Errorf("%s: %s", d.Reason, d.Message)
	}
}

func TestFilesOfStartScript(t *testing.T) {
	w := scripted("data/etcd")
	for i := range w.Members {
		w.Members[i].Declared.MayNeedFiles = true
	}
	w.Data = []v1alpha1.RestoreData{w.on["main-2"]}
	w.Archives = []v1alpha1.RestoreArchive{{Name: "pv", Data: v1alpha1.RestoreData{DataPath: "archive/etcd", IDFile: "archive/member_id"}}}
	if l, err := newcluster.LayoutOf(&w.View, "main-0"); err != nil || l.IDFile != "data/member_id" {
		t.Errorf("the ID file of an archive gives %+v, %v", l, err)
	}
	w.Data[0].IDFile, w.Data[0].OtherFiles = "data/id", "data/joined"
	if l, err := newcluster.LayoutOf(&w.View, "main-0"); err != nil || l.IDFile != "data/id" {
		t.Errorf("the ID file of a member gives %+v, %v", l, err)
	}
	if text := statement.DescribeRestore(&w.View); !strings.Contains(text, "will lack data/joined") || !strings.Contains(text, "needs a quorum") {
		t.Errorf("the confirmation lacks a warning: %s", text)
	}
}
