package agent

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// statusOf asks a candidate for leadership at each of its client URLs, until it answers itself.
func (a *actor) statusOf(ctx context.Context, m etcd.Member) (*etcd.Status, error) {
	why := []error{fmt.Errorf("member %s does not answer", m.ID)}
	for _, u := range m.ClientURLs {
		answer := a.finder.ask(ctx, u)
		if answer.err == nil && answer.status.MemberID == m.ID {
			return answer.status, nil
		}
		why = append(why, answer.err)
	}
	return nil, errors.Join(why...)
}
