package diagnosis

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A finding quotes the clue behind its diagnosis, so that the user can check the diagnosis. The words before the quote show how much the clue
// proves. For example, "the log says" introduces a known cause or an error, but "the last warning in the log is" introduces a mere hint.

// Quotation is a part of a finding's message that quotes another program.
type Quotation struct {
	// Lead is the words before the quoted text, such as "the log says".
	Lead, Text string
	Kind       QuotationKind
	// IsFromLog is true if the text is from a container's log.
	IsFromLog bool
}

// QuotationKind says how much a quotation proves.
type QuotationKind int

const (
	// Evidence shows a known cause, or is an error.
	Evidence QuotationKind = iota
	// Hint may be unrelated to the failure.
	Hint
	// OtherError is an error that the diagnosed cause does not explain.
	OtherError
)

// String returns the quotation as it appears in a message, after a semicolon.
func (q Quotation) String() string { return q.Lead + advice.Prefixed(": ", q.Text) }

// QuoteLog returns the quotation of a line that supports a finding.
func QuoteLog(line string) Quotation {
	return Quotation{Lead: FromLog + " says", Text: line, IsFromLog: true}
}

// Description is text to append to a finding's message, and the quotations in that text.
type Description struct {
	Text       string
	Quotations []Quotation
}

// Quote appends a quotation.
func (d Description) Quote(q Quotation) Description {
	return Description{d.Text + "; " + q.String(), append(slices.Clone(d.Quotations), q)}
}

// DescribeEvidence quotes the clue. It does not repeat a clue that the message has already.
func (d Diagnosis) DescribeEvidence(message string) (more Description) {
	if d.KilledBy != "" && d.Name != ProbeKills {
		more.Text = "; the kubelet kills the container because the " + d.KilledBy + " probe fails"
	}
	quote := func(lead string, kind QuotationKind) {
		more = more.Quote(Quotation{Lead: lead, Text: d.Quote.Text, Kind: kind, IsFromLog: d.Quote.From == FromLog})
	}
	switch from := d.nameSource(d.Quote, message); {
	case d.Quote.From == fromState || strings.Contains(message, d.Quote.Text):
		// The finding's message already has the container's state or the quote.
	case d.Name == "" && d.Quote.isFinal && d.hasExitedWithError() && d.Quote.Level < model.LogError:
		// An empty Name means that no known cause matches. The quote may then be unrelated, so it is not presented as the reason.
		quote(from+" ends with", Hint)
	case d.Name == "" && d.Quote.Level == model.LogInfo:
		quote(from+" has no error, and ends with", Hint)
	case d.Name == "" && d.Quote.Level == model.LogWarning:
		quote("the last warning in "+from+" is", Hint)
	default:
		quote(from+" says", Evidence)
	}
	// The unread log may contain a better explanation, unless a fatal error or a root cause is known already.
	if d.unread != "" && d.Weight() < WeightFatal {
		more.Text += "; the log could not be read: " + d.unread
	}
	return more
}

func (d Diagnosis) nameSource(c Clue, message string) string {
	if c.From == FromLog && d.Container.Name != d.Member.PodState.Value.Etcd.Name && !strings.Contains(message, d.Container.Name) {
		return "the log of container " + d.Container.Name
	}
	return c.From
}

// maxOtherErrors is how many further errors a finding quotes.
const maxOtherErrors = 3

// DescribeOtherErrors continues a message with the errors that the message neither quotes nor explains. The diagnosis may have chosen the
// wrong error, and a member can have two faults.
func (d Diagnosis) DescribeOtherErrors(message string) (more Description) {
	shown, omitted := []string{withoutNumbers(d.Quote.Text)}, 0
	for _, c := range d.errors {
		// A crash is often logged twice, with and without details.
		own := withoutNumbers(c.Text)
		repeats := func(other string) bool {
			return other != "" && (strings.Contains(other, own) || strings.Contains(own, other))
		}
		switch {
		case c.From == fromState, strings.Contains(message, c.Text), slices.ContainsFunc(shown, repeats), d.explains(c):
			continue
		case len(shown) > maxOtherErrors:
			omitted++
		default:
			more = more.Quote(Quotation{Lead: d.nameSource(c, message) + " also says", Text: c.Text, Kind: OtherError})
		}
		shown = append(shown, own)
	}
	if omitted > 0 {
		more = more.Quote(Quotation{Lead: "the log has " + plural.Of(omitted, "more error"), Kind: OtherError})
	}
	return more
}

func withoutNumbers(text string) string {
	return phrase.Regexp(`^panic: |\d+`).ReplaceAllString(text, "")
}

// explains reports whether an error shows the diagnosed cause again, or shows only a symptom of that cause.
func (d Diagnosis) explains(c Clue) bool {
	if c.Text == "Error: unhealthy cluster" {
		return true // etcdctl ends with this line after it has printed the real error.
	}
	return d.Name != "" && slices.ContainsFunc(KnownCauses(), func(known Cause) bool {
		isImplied := known.Name == d.Name || (known.Traits&Symptom != 0 && !d.Has(Symptom))
		return isImplied && phrase.Regexp(known.pattern).MatchString(c.Text)
	})
}

// DescribeCause returns the meaning of a known cause, with the name of the affected probe, tool or container.
func (d Diagnosis) DescribeCause() string {
	text := d.Meaning
	if d.Name == ProbeKills {
		text = strings.Replace(text, "a probe", "the "+d.Detail+" probe", 1)
	}
	switch rest, isAboutEtcd := strings.CutPrefix(text, "etcd "); {
	case isAboutEtcd && d.NameTool() != "" && !d.Has(Symptom): // A tool only repeats etcd's symptoms, such as a missing leader.
		return d.NameTool() + " " + rest
	case d.Container.Name == d.Member.PodState.Value.Etcd.Name:
		return text
	case isAboutEtcd:
		return "container " + d.Container.Name + " " + rest
	default:
		return text + " (container " + d.Container.Name + ")"
	}
}
