package reading

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/suggest"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// KnownNames returns the names of the clusters or the members that the last read has seen.
func (o *Reader) KnownNames(noun failure.Noun) (names []string) {
	if noun == failure.Member {
		return slices.Collect(maps.Keys(o.Members))
	}
	for _, key := range o.Members {
		names = append(names, key.Name)
	}
	return names
}

// memberForClusterError is for a member's name in the place of a cluster's.
func memberForClusterError(member string, cluster model.Key) error {
	err := fmt.Errorf("%s is a member of %s, not a cluster", member, cluster.Argument())
	return suggest.With(err, func(l suggest.Line) []suggest.Hint {
		const whole = "For the whole cluster:"
		renamed := l.Rename(member, cluster.Name)
		switch {
		case strings.HasSuffix(l.Command.Use, "[MEMBER...]"):
			named := l.WithArgs(slices.Concat([]string{cluster.Name}, l.Args)...)
			return []suggest.Hint{l.WithArgs(cluster.Name).Hint(whole), named.Hint("For only " + strings.Join(l.Args, ", ") + ":")}
		case l.Command.Name() == "move-leader":
			return []suggest.Hint{
				renamed.WithFlag("to", member).Hint("To make " + member + " the leader:"),
				renamed.Hint("To move leadership away from the current leader:"),
			}
		case l.Command.Name() == "status":
			return []suggest.Hint{renamed.Hint(whole), l.To("describe", member).Hint("For the details of " + member + ":")}
		}
		return []suggest.Hint{renamed.Hint(whole)}
	})
}

// clusterForMemberError is for a cluster's name in the place of a member's.
func clusterForMemberError(cluster string) error {
	return suggest.With(fmt.Errorf("%s is a cluster, not a member", cluster), func(l suggest.Line) []suggest.Hint {
		return []suggest.Hint{l.To("status", cluster).Hint("To see the cluster and the names of its members:")}
	})
}
