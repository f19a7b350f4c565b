package diagnosis

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A finding quotes the clue behind its diagnosis, so that the user can check the diagnosis. The words before the quote show how much the clue
// proves. For example, "the log says" introduces a known cause or an error, but "the last warning in the log is" introduces a mere hint.

// DescribeEvidence returns the text to append to a finding's message, which quotes the clue. It does not repeat a clue that the message has
// already.
func (d Diagnosis) DescribeEvidence(message string) string {
	text := ""
	if d.KilledBy != "" && d.Name != ProbeKills {
		text = "; the kubelet kills the container because the " + d.KilledBy + " probe fails"
	}
	from := d.Quote.From
	if from == FromLog && d.Container.Name != d.Member.PodState.Value.Etcd.Name && !strings.Contains(message, d.Container.Name) {
		from = "the log of container " + d.Container.Name
	}
	switch {
	case d.Quote.From == fromState || strings.Contains(message, d.Quote.Text):
		// The finding's message already has the container's state or the quote.
	case d.Name == "" && d.Quote.isFinal && d.hasExitedWithError() && d.Quote.Level < model.LogError:
		// An empty Name means that no known cause matches. The quote may then be unrelated, so it is not presented as the reason.
		text += fmt.Sprintf("; %s ends with: %s", from, d.Quote.Text)
	case d.Name == "" && d.Quote.Level == model.LogInfo:
		text += fmt.Sprintf("; %s has no error, and ends with: %s", from, d.Quote.Text)
	case d.Name == "" && d.Quote.Level == model.LogWarning:
		text += fmt.Sprintf("; the last warning in %s is: %s", from, d.Quote.Text)
	default:
		text += fmt.Sprintf("; %s says: %s", from, d.Quote.Text)
	}
	// The unread log may contain a better explanation, unless a fatal error or a root cause is known already.
	if d.unread != "" && d.Weight() < WeightFatal {
		text += "; the log could not be read: " + d.unread
	}
	return text
}

// DescribeCause returns the meaning of a known cause, with the name of the affected probe or container.
func (d Diagnosis) DescribeCause() string {
	text := d.Meaning
	if d.Name == ProbeKills {
		text = strings.Replace(text, "a probe", "the "+d.Detail+" probe", 1)
	}
	switch rest, isAboutEtcd := strings.CutPrefix(text, "etcd "); {
	case d.Container.Name == d.Member.PodState.Value.Etcd.Name:
		return text
	case isAboutEtcd:
		return "container " + d.Container.Name + " " + rest
	default:
		return text + " (container " + d.Container.Name + ")"
	}
}
