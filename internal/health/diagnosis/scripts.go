package diagnosis

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Scripts run before etcd and beside etcd. This file recognizes a start script that keeps etcd from starting, and finds known causes in
// the logs of completed init containers and of snapshot Jobs. Those logs can have passwords in any form, so only the words that match
// a known cause are quoted from them.

// noResponsePattern matches the last line of etcdctl if no member with a quorum has responded.
const noResponsePattern = `^Error: +(?:rpc error: code = \w+ desc = )?(?:context deadline exceeded|unhealthy cluster|` +
	`etcdserver: (?:no leader|request timed out)|client: etcd cluster is unavailable)`

// IsScriptError reports whether the container has exited with an error of a script, and not of etcd.
func (d Diagnosis) IsScriptError() bool {
	isOfScript := d.Quote.From != fromEvent && phrase.Regexp(toolPattern).MatchString(d.Quote.Text)
	return isOfScript && d.hasExitedWithError()
}

// blameScript changes the cause to ScriptNeedsQuorum if a member with data cannot start, because a script first sends a request that
// needs the quorum which this member would bring back.
func (dg *Diagnoser) blameScript(d Diagnosis) Diagnosis {
	m, p := d.Member, d.Member.PodState.Value
	precedesEtcd := d.Container.Name == p.Etcd.Name || d.Container.Name == p.Init.Name
	isUnanswered := d.IsScriptError() && phrase.Regexp(noResponsePattern).MatchString(d.Quote.Text)
	// A member without data must join before it starts. Without that request, the member could start a second cluster.
	keepsData := m.Claim.Known() && !dg.HasNewClaim(m) && (facts.WasClaimUsedBefore(m) || facts.HasBeenReady(p))
	isUnexplained := d.Name == "" || d.Name == NoQuorum
	needsMember := dg.HasWorkload() && !dg.CanServeWithout(m)
	if isCircular := isUnanswered && needsMember; isCircular && precedesEtcd && keepsData && isUnexplained {
		d.Cause = Cause{Name: ScriptNeedsQuorum, Meaning: "the start script needs a quorum before it starts etcd"}
	}
	return d
}

// ScriptCause is a known cause in the log of a script. Name is empty if the log shows none.
type ScriptCause struct {
	Cause
	Container string
	// Text is the part of the message that shows the cause.
	Text string
}

// These causes are known only in the log of a script.
const (
	ScriptRemovesMember = "ScriptRemovesMember"
	ScriptUnanswered    = "ScriptUnanswered"
)

// findScriptCause returns the first of the causes that one of the logs shows.
func findScriptCause(all []model.Log, causes ...Cause) ScriptCause {
	for _, c := range causes {
		for _, l := range all {
			for _, e := range slices.Backward(l.Entries) {
				// A shell's trace shows a command with its arguments, and not a result.
				if text := matchKnownWords(c, e.Text); text != "" && !strings.HasPrefix(e.Text, "+") {
					return ScriptCause{Cause: c, Container: l.Container, Text: text}
				}
			}
		}
	}
	return ScriptCause{}
}

// matchKnownWords returns the words of a message that match a cause, or an empty string. If the pattern skips text, that text is omitted.
func matchKnownWords(c Cause, message string) string {
	match := phrase.Regexp(c.pattern).FindString(message)
	if match == "" {
		return ""
	}
	// Each gap of the pattern becomes a group with a name, so that the skipped text can be located.
	gaps := phrase.Regexp(strings.NewReplacer(`.*`, `(?P<gap>.*)`, `[^/]*`, `(?P<gap>[^/]*)`).Replace(c.pattern))
	at := gaps.FindStringSubmatchIndex(match)
	for i, name := range slices.Backward(gaps.SubexpNames()) {
		if name == "gap" && at != nil && at[2*i] >= 0 && strings.TrimSpace(match[at[2*i]:at[2*i+1]]) != "" {
			match = match[:at[2*i]] + " … " + match[at[2*i+1]:]
		}
	}
	return strings.Join(strings.Fields(match), " ")
}

// listScriptCauses returns the known causes that can make a script fail. The causes about a member's data or state are left out.
func listScriptCauses() []Cause {
	causes := slices.DeleteFunc(KnownCauses(), func(c Cause) bool {
		isAboutConnection := slices.Contains([]string{TLSOnOneSide, CertificateRefused, NamesUnresolved}, c.Name)
		return c.Traits&(Unusable|Symptom) != 0 && !isAboutConnection
	})
	return append(causes, Cause{Name: ScriptUnanswered, pattern: noResponsePattern, Meaning: "etcdctl gets no response from the cluster"})
}

// DiagnoseJob returns why a snapshot Job has failed.
func DiagnoseJob(job model.FailedJob) ScriptCause {
	return findScriptCause(job.Logs, listScriptCauses()...)
}

// FindRemovalByInit returns the init container that has removed a member whose etcd then started on the old data. To remove and add a
// member is correct only for an empty volume, so etcd's own error must confirm the mistake.
func (d Diagnosis) FindRemovalByInit() ScriptCause {
	if d.Name != MemberRemoved && !matchesAnyCause(d.Quote.Text, MemberRemoved) {
		return ScriptCause{}
	}
	return findScriptCause(d.Member.InitLogs, Cause{Name: ScriptRemovesMember, pattern: `Member +[0-9a-f]+ removed from cluster +[0-9a-f]+`})
}

// FindInitError returns a known error after which an init container has still succeeded. Scripts often ignore harmless errors, so the
// error counts only if etcd fails for an unknown reason, or lacks the data or membership that such a script prepares.
func (d Diagnosis) FindInitError() ScriptCause {
	if d.Weight() == WeightRootCause && !d.Has(Unusable) {
		return ScriptCause{}
	}
	// A script that looks for a cluster to join gets no response at every first start.
	causes := slices.DeleteFunc(listScriptCauses(), func(c Cause) bool { return c.Name == ScriptUnanswered || c.Name == NamesUnresolved })
	return findScriptCause(d.Member.InitLogs, causes...)
}

// DescribeInit continues a message with what the logs of the completed init containers add to the diagnosis.
func (d Diagnosis) DescribeInit() Description {
	found := cmp.Or(d.FindRemovalByInit(), d.FindInitError())
	if found.Name == "" {
		return Description{}
	}
	lead := "the log of init container " + found.Container + " also says"
	if found.Name == ScriptRemovesMember {
		lead = "init container " + found.Container + " has removed the member although the volume has data"
	}
	return Description{}.Quote(Quotation{Lead: lead, Text: found.Text, Kind: OtherError})
}
