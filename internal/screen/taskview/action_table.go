package taskview

import (
	"fmt"
	"io"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// ActionRow is the status of one member's action.
type ActionRow struct {
	Member string
	Status v1alpha1.MemberActionStatus
}

// WriteActionTable prints a row for each member, and then the messages. Members with the same message share a line.
func WriteActionTable(w io.Writer, results []ActionRow) error {
	table := &printer.Table{Header: []string{"MEMBER", "ACTION", "STATE", "REASON", "RESULT"}}
	var messages []string
	members := map[string][]string{}
	for _, r := range results {
		s, result := r.Status, "-"
		switch {
		case s.Location != "":
			result = s.Location
		case s.Hash != "" && s.CompactRevision != nil:
			result = fmt.Sprintf("hash %s (revision %d, compactRevision %d)", s.Hash, s.Revision, *s.CompactRevision)
		}
		table.Rows = append(table.Rows, []string{r.Member, string(s.Type), string(s.State), s.Reason, result})
		if s.Message != "" && !slices.Contains(messages, s.Message) {
			messages = append(messages, s.Message)
		}
		members[s.Message] = append(members[s.Message], r.Member)
	}
	if err := table.Write(w); err != nil {
		return err
	}
	for _, message := range messages {
		if _, err := fmt.Fprintln(w, screen.Sanitize(plural.Enumerate(members[message])+": "+message)); err != nil {
			return err
		}
	}
	return nil
}
