package executor

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestElectionsExpire checks that only a recent, complete query without a serving member lets the task shorten its query before the stop.
func TestElectionsExpire(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var e elections
		key := model.Key{Name: "main"}
		query := func(serves bool, err error) {
			e.await(t.Context(), key, func(context.Context) (*model.Cluster, error) {
				time.Sleep(2 * time.Second)
				return &model.Cluster{Members: []model.Member{{Live: known(model.Live{Serves: serves})}}}, err
			})
		}
		want := func(after time.Duration, hasFailed bool, when string) {
			time.Sleep(after)
			if synctest.Wait(); e.hasFailed(key) != hasFailed {
				t.Errorf("%s: the election has failed: %t", when, !hasFailed)
			}
		}
		query(false, nil)
		want(time.Second, false, "during the query")
		want(time.Second, true, "after the query")
		query(true, nil)
		want(2*time.Second, false, "after a member has served")
		query(false, errForGood)
		want(2*time.Second, false, "after an error")
		query(false, nil)
		want(2*time.Second+electionValidFor, false, "later")
	})
}
