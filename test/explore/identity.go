package explore

import (
	"context"
	"fmt"
	"slices"
)

// identity is what a member reports about the cluster. No command may change the identity, except that a restore creates a new cluster ID.
type identity struct {
	cluster uint64
	version string
	voters  []string
}

func (r *run) identityOf(ctx context.Context, ordinal int) (identity, error) {
	member := r.members[ordinal]
	status, err := member.Status(ctx, member.Endpoints()[0])
	if err != nil {
		return identity{}, err
	}
	list, err := member.MemberList(ctx)
	if err != nil {
		return identity{}, err
	}
	is := identity{cluster: status.Header.ClusterId, version: status.Version}
	for _, m := range list.Members {
		if !m.IsLearner {
			is.voters = append(is.voters, m.Name)
		}
	}
	slices.Sort(is.voters)
	return is, nil
}

func (r *run) noteIdentity() {
	r.await("the cluster says what it is", func(ctx context.Context) (err error) {
		r.was, err = r.identityOf(ctx, 0)
		return err
	})
}

// judgeIdentity compares what each member says with what the cluster was before the step.
func (r *run) judgeIdentity() {
	r.require(Changed, func(ctx context.Context) error {
		want := r.was
		for i := range r.members {
			is, err := r.identityOf(ctx, i)
			if err != nil {
				return fmt.Errorf("asking %s: %w", podName(i), err)
			}
			if i == 0 && r.action.restores {
				want.cluster = is.cluster
			}
			if is.cluster != want.cluster || is.version != want.version || !slices.Equal(is.voters, want.voters) {
				return fmt.Errorf("%s says %+v, want %+v", podName(i), is, want)
			}
		}
		return nil
	})
}
