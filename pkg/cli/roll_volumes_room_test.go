package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestLittleRoom: 160Mi holds a database of 10Mi and its log, and is full after ten more.
func TestLittleRoom(t *testing.T) {
	c := &model.Cluster{Members: []model.Member{{DBSize: model.Known[int64](10<<20, model.SourceLive, time.Time{})}}}
	if got := lowSpaceWarning(c, 160<<20); !strings.HasSuffix(got, "Use at least 449Mi") {
		t.Errorf("for 160Mi: %q", got)
	}
	if got := lowSpaceWarning(c, 449<<20); got != "" {
		t.Errorf("for the size that it recommends: %q", got)
	}
}
