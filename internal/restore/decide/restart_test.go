package decide

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestEmptyMemberDoesNotElectLaggingOne(t *testing.T) {
	for index, want := range map[int64]int{200: 0, 204: 3} {
		data := []v1alpha1.RestoreData{lost("main-0"), at("main-1", 2, index, index-8), at("main-2", 2, 204, 196)}
		w := newWorld(data...)
		w.StoppedReplicas, w.Data = 3, data
		if got := ReplicasToStart(&w.View); got != want {
			t.Errorf("with main-1 at entry %d, an abort scales to %d, want %d", index, got, want)
		}
	}
}

func TestMinorityWithOtherValuesDoesNotStart(t *testing.T) {
	for hash, want := range map[string]bool{"a": true, "b": false} {
		data := []v1alpha1.RestoreData{at("main-0", 2, 204, 196, hashed("a")), at("main-1", 2, 204, 196, hashed("a")), at("main-2", 2, 202, 194, hashed(hash))}
		w := oneHistory(data...)
		w.Data = []v1alpha1.RestoreData{w.on["main-0"], w.on["main-1"], w.on["main-2"]}
		if restart.IsSufficient(&w.View) != want || loss.IsProvenComplete(&w.View) != want {
			t.Errorf("hash %s: may start %t, nothing lost %t, want %t", hash, restart.IsSufficient(&w.View), loss.IsProvenComplete(&w.View), want)
		}
	}
}

func TestNewQuorumDoesNotStartBesideUnreadData(t *testing.T) {
	day := func(n int) *metav1.Time { return new(metav1.Date(2027, 1, n, 0, 0, 0, 0, time.UTC)) }
	for name, tc := range map[string]struct {
		unreadSince, began int
		want               bool
	}{
		"the quorum has started empty":       {1, 5, false},
		"the quorum's members have rejoined": {1, 1, true},
		"all volumes are equally old":        {5, 5, true},
	} {
		w := oneHistory(bad("main-0", v1alpha1.RestoreDataUnknown), at("main-1", 2, 204, 196), at("main-2", 2, 204, 196))
		w.Data = []v1alpha1.RestoreData{w.on["main-0"], w.on["main-1"], w.on["main-2"]}
		w.Data[0].DataSince = day(tc.unreadSince)
		for i := 1; i < 3; i++ {
			w.Data[i].DataSince, w.Data[i].BeganAt = day(5), day(tc.began)
		}
		if got := restart.IsSufficient(&w.View); got != tc.want {
			t.Errorf("if %s, the members may start: %t, want %t", name, got, tc.want)
		}
	}
}
