package agent

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// statusOf tries each client URL of a candidate for leadership, until a response has the candidate's ID.
func (a *actor) statusOf(ctx context.Context, m etcd.Member) (*etcd.Status, error) {
	why := []error{fmt.Errorf("member %s does not respond", m.ID)}
	for _, u := range m.ClientURLs {
		answer := a.finder.query(ctx, u)
		if answer.err == nil && answer.status.MemberID == m.ID {
			return answer.status, nil
		}
		why = append(why, answer.err)
	}
	return nil, errors.Join(why...)
}
