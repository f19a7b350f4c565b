package volumerecord

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestRecordFile(t *testing.T) {
	dir := t.TempDir()
	f := NewFile(filepath.Join(dir, "data"))
	if r, err := f.Read(); err != nil || r.Marker != nil {
		t.Fatalf("a record that is not there is %+v, %v", r, err)
	}
	at := v1alpha1.NewMicroTime(time.Date(2026, 1, 2, 3, 4, 5, 6000, time.UTC))
	want := &Record{
		Marker: &Marker{Namespace: "ns", Cluster: "StatefulSet/main", Member: "main-0", ClusterID: "c1", VolumeID: "vol-1"},
		Clean:  &Fingerprint{Files: map[string]FileMark{"db": {Size: 1, Modified: at.Time}}}, Accepted: "v", Bootstrap: &Bootstrap{"p", []string{"main-0"}}, Joining: "a1",
		Members: map[string][]string{"main-1": {"https://x"}}, Held: "h", Action: &v1alpha1.MemberActionStatus{ID: "h", Type: v1alpha1.MemberActionHold},
		Transitions: []v1alpha1.Transition{{State: v1alpha1.StateNew, Reason: "Held", TransitionTime: at}},
	}
	if err := f.Write(want); err != nil {
		t.Fatal(err)
	}
	got, err := f.Read()
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("what is read back differs: %s", diff)
	}
	// A crash while writing leaves the old record, and no matter what else.
	if err := os.WriteFile(f.path()+".tmp", []byte(`{"marker":`), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := f.Read(); err != nil || got.Marker.Member != "main-0" {
		t.Errorf("after a crash it is %+v, %v", got, err)
	}
	for _, broken := range []string{"", "null", "{", "[]", `{"marker":7}`} {
		if err := os.WriteFile(f.path(), []byte(broken), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := f.Read(); !errors.Is(err, ErrBroken) || !strings.Contains(err.Error(), f.path()) {
			t.Errorf("%q: got %v", broken, err)
		}
	}
}

func TestMarkerDiffers(t *testing.T) {
	full := Marker{Namespace: "ns", Cluster: "StatefulSet/main", Member: "main-0", ClusterID: "c1", VolumeID: "vol-1"}
	for _, test := range []struct {
		name string
		was  *Marker
		now  Marker
		want string
	}{
		{"no marker", nil, full, ""},
		{"the same", &full, full, ""},
		{"nothing is known now", &full, Marker{}, ""},
		{"nothing was known then", &Marker{}, full, ""},
		{"another member", &full, Marker{Member: "main-1"}, "member main-0, not main-1"},
		{"another namespace and cluster", &full, Marker{Namespace: "other", Cluster: "StatefulSet/x"}, "namespace ns, not other, cluster StatefulSet/main, not StatefulSet/x"},
		{"another cluster ID", &full, Marker{ClusterID: "c2"}, "cluster ID c1, not c2"},
		{"restored", &Marker{Member: "main-0", ClusterID: "c2", FormerClusterID: "c1"}, full, ""},
		{"restored, and in a third cluster", &Marker{ClusterID: "c2", FormerClusterID: "c1"}, Marker{ClusterID: "c3"}, "cluster ID c2, not c3"},
		{"a clone", &full, Marker{Member: "main-0", VolumeID: "vol-2"}, "volume vol-1, not vol-2"},
	} {
		if got := test.was.Differs(test.now); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
	m := Marker{Member: "main-0"}
	if !m.fill(full) || m != full {
		t.Errorf("filled it is %+v", m)
	}
	if m.fill(Marker{Member: "main-9", VolumeID: "vol-9"}) || m != full {
		t.Errorf("what is known is written over: %+v", m)
	}
}

func TestFingerprint(t *testing.T) {
	dir := t.TempDir()
	db := filepath.Join(dir, "member", "snap", "db")
	if err := os.MkdirAll(filepath.Dir(db), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(db, []byte("abc"), 0o600); err != nil {
		t.Fatal(err)
	}
	before, err := FingerprintOf(dir, "")
	if err != nil {
		t.Fatal(err)
	}
	same := func(what string, want bool) {
		t.Helper()
		now, err := FingerprintOf(dir, "")
		if err != nil {
			t.Fatal(err)
		}
		if got := before.Differs(now) == ""; got != want {
			t.Errorf("%s: %v", what, got)
		}
	}
	same("untouched", true)
	if err := NewFile(dir).Write(&Record{Held: "x"}); err != nil {
		t.Fatal(err)
	}
	same("the agent's record can't be parsed", true)
	if err := os.WriteFile(db, []byte("abd"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Chtimes(db, time.Time{}, time.Now().Add(time.Second)); err != nil {
		t.Fatal(err)
	}
	same("a byte has changed", false)
	before, err = FingerprintOf(dir, "")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(db+".tmp", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	same("a file more", false)
	if err := errors.Join(os.Remove(db+".tmp"), os.Remove(db)); err != nil {
		t.Fatal(err)
	}
	same("a file less", false)
	if none, err := FingerprintOf(filepath.Join(dir, "none"), dir); err != nil || len(none.Files) != 0 {
		t.Errorf("without a directory there are %+v, %v", none, err)
	}
}

// TestRecordOfFirstRelease: a volume keeps its marker through an upgrade. The file was written by that release's code, with all fields of its record.
func TestRecordOfFirstRelease(t *testing.T) {
	f := NewFile(t.TempDir())
	before, err := os.ReadFile("testdata/first-release-state.json")
	path := filepath.Join(filepath.Dir(f.Dir), ".etcdmember", "state.json")
	if err := errors.Join(err, os.Mkdir(filepath.Dir(path), 0o700), os.WriteFile(path, before, 0o600)); err != nil {
		t.Fatal(err)
	}
	r, err := f.Read()
	if err != nil {
		t.Fatal(err)
	}
	own := Marker{Namespace: "shop", Cluster: "StatefulSet/main", Member: "main-0", ClusterID: "ef37ad9dc622a7c4", VolumeID: "volume:pvc-1"}
	if r.Marker.Differs(own) != "" || r.Stamp(own) || r.Marker.Differs(Marker{ClusterID: "1"}) == "" {
		t.Errorf("the marker is %+v, want %+v", r.Marker, own)
	}
	if err := f.Write(r); err != nil {
		t.Fatal(err)
	}
	after, err := os.ReadFile(path)
	if d := cmp.Diff(string(before), string(after)); err != nil || d != "" {
		t.Errorf("written again it differs: %v\n%s", err, d)
	}
}
