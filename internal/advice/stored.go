package advice

import (
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Earlier releases stored some facts only as message text, in objects and in reports. This file is the only place that parses that text.

// WritesLost reports whether a restoration is proven to have lost writes.
func WritesLost(r *model.Restoration) bool {
	if r.WritesLost != nil {
		return *r.WritesLost
	}
	return strings.HasSuffix(r.Message, " are lost")
}

// FailedAt reports whether the task failed to replace the given member.
func FailedAt(t *model.MemberTask, member string) bool {
	if t.FailedMember != "" {
		return t.FailedMember == member
	}
	return strings.Contains(t.Message, member+" was not replaced")
}

// RequestsNoPods ends the message of the condition Ready if the workload is gone or scaled to zero. It is part of the stored format.
const RequestsNoPods = " requests no pods"

// NoPodsRequested reports whether the controller has published that the member's workload is gone or scaled to zero.
func NoPodsRequested(m model.Member) bool {
	return strings.HasSuffix(m.Ready.Value.Message, RequestsNoPods)
}

// WithoutLastStep removes the last sentence of a message if that sentence contains a command. The number of a safety rule may follow the
// command.
func WithoutLastStep(message string) string {
	all := Find(message)
	if len(all) == 0 || strings.Contains(message[all[len(all)-1].End:], ". ") {
		return message
	}
	if at := strings.LastIndex(message[:all[len(all)-1].Start], ". "); at >= 0 {
		return message[:at]
	}
	return message
}

// storedRule matches the end of a running task's message.
var storedRule = regexp.MustCompile(` \(safety rule \d+\)$`)

// OutlineOf returns the outline of a task's message. A running task has no stored outline, and neither has a task of schema 8 or earlier.
func OutlineOf(st *v1alpha1.EtcdMemberTaskStatus) v1alpha1.TaskOutline {
	if st.Outline != nil {
		return *st.Outline
	}
	return v1alpha1.TaskOutline{Summary: storedRule.ReplaceAllString(st.Message, "")}
}
