package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These tests cover the advice after an operator's mistake or a sudden failure.

func updatedOnDelete(c *model.Cluster) {
	c.Set.Value.UpdateStrategy, c.Set.Value.UpdateRevision = "OnDelete", "r2"
}

func TestAllClaimsTerminating(t *testing.T) {
	c := druid(3, plain(""), updatedOnDelete, all(func(m *model.Member) {
		m.Claim.Value.Deleting, m.Claim.Value.Volume = now.Add(-time.Second), "pv"+strings.TrimPrefix(m.Name, "etcd-main")
	}))
	wantAdvice(t, Judge(c, Options{Now: now}), "roll-pods", "do not delete or restart any pod", "explain ClaimTerminating", "patch pv pv-0 pv-1 pv-2 ")
}
