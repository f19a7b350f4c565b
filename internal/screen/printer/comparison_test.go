package printer

import (
	"fmt"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestComparisonLine(t *testing.T) {
	hashed := func(hash uint32) model.Live { return model.Live{Hash: &model.Hash{Hash: hash, Revision: 9}} }
	failed, learner := model.Live{HashErr: "denied"}, model.Live{Learner: true}
	for want, members := range map[string][]model.Live{
		"": {{}, learner},
		"Data: equal on m0, m1 and m2 up to revision 9.":                                       {hashed(1), hashed(1), hashed(1)},
		"Data: differs among m0 and m1 up to revision 9.":                                      {hashed(1), hashed(2)},
		"Data: equal on m0 and m2 up to revision 9. Not compared: m1 and m3.":                  {hashed(1), failed, hashed(1), learner},
		"Data: m0 was hashed up to revision 9, but no other member was there to compare with.": {hashed(1)},
		"Data: no members were compared.":                                                      {failed, failed},
	} {
		var r health.Report
		for i, live := range members {
			r.Members = append(r.Members, health.MemberReport{Name: fmt.Sprint("m", i), Live: model.Fact[model.Live]{Value: live}})
			r.HashesCompared = r.HashesCompared || live.Hash != nil
		}
		if got := comparisonLine(r); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
