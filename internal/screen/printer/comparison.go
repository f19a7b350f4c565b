package printer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// comparisonLine says which members --hash has compared, and up to which revision. It returns an empty string if no comparison was requested.
func comparisonLine(r health.Report) string {
	var hashed, missing, sentences []string
	var revision int64
	hashes := map[uint32]bool{}
	for _, m := range r.Members {
		switch l := m.Live.Value; {
		case l.Hash != nil:
			hashed, revision, hashes[l.Hash.Hash] = append(hashed, m.Name), l.Hash.Revision, true
		case l.HashErr != "", l.Learner:
			missing = append(missing, m.Name)
		}
	}
	switch {
	case !isHashRequested(r):
		return ""
	case len(hashed) == 0, !r.HashesCompared:
		return "Data: no members were compared."
	case len(hashed) == 1:
		sentences = append(sentences, fmt.Sprintf("%s was hashed up to revision %d, but no other member was there to compare with.", hashed[0], revision))
	case len(hashes) == 1:
		sentences = append(sentences, fmt.Sprintf("equal on %s up to revision %d.", plural.Enumerate(hashed), revision))
	default:
		sentences = append(sentences, fmt.Sprintf("differs among %s up to revision %d.", plural.Enumerate(hashed), revision))
	}
	if len(missing) > 0 {
		sentences = append(sentences, "Not compared: "+plural.Enumerate(missing)+".")
	}
	return screen.Sanitize("Data: " + strings.Join(sentences, " "))
}

func isHashRequested(r health.Report) bool {
	return slices.ContainsFunc(r.Members, func(m health.MemberReport) bool { return m.Live.Value.Hash != nil || m.Live.Value.HashErr != "" })
}
