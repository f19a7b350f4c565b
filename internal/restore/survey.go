package restore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// survey decides the steps that read each member's data. With stopped, it ignores what was read before all members were stopped.
func (v *View) survey(stopped bool) *roll.Decision {
	var missing, done []string
	complete := true
	for _, m := range v.All() {
		if d := DataOf(v.Data, m.Name); d != nil && (!stopped || isTrue(d.Stopped)) {
			continue
		}
		complete = false
		nothingToRead := !m.HasVolume() || m.Unreadable != ""
		switch {
		case nothingToRead || (!stopped && v.Live[m.Name].Answers && !v.mustRead(&m)):
			done = append(done, m.Name) // there is nothing to read, or the member reports its data itself
		case !m.Reader.Exists:
			missing = append(missing, m.Name)
		default:
			done = append(done, m.Name)
		}
	}
	switch {
	case complete:
		if v.readers() {
			return act(RemoveWorkers, "", "", "delete the pods that have read the data")
		}
		return nil
	case len(missing) > 0:
		return actWith(SurveyData, strings.Join(missing, ","), "read the data of %s", strings.Join(missing, ", "))
	}
	return cmp.Or(v.reading(), actWith(RecordSurvey, fmt.Sprintf("stopped=%t", stopped), "record the state of the data of %s", strings.Join(done, ", ")))
}

// mustRead says that a running member's answer is not enough. Only its volumes show where its data is, which members were removed, and whether its
// WAL has the published revisions that it has not applied.
func (v *View) mustRead(m *Member) bool {
	l := v.Live[m.Name]
	return !m.Declared.Certain || v.Request.Source != v1alpha1.RestoreFromSurvivor || (!l.Serves && v.Published > l.Revision)
}

// reading waits for the pods that read the members' data, whatever the members answer. Nil: none is at work.
func (v *View) reading() *roll.Decision {
	var waiting []string
	for _, m := range v.All() {
		works := m.Reader.Exists && !m.Reader.Done && !v.overdue(m.Reader, m.Pod)
		if works && m.HasVolume() && m.Unreadable == "" {
			waiting = append(waiting, strings.TrimSuffix(m.Name+": "+m.Reader.Message, ": "))
		}
	}
	if len(waiting) == 0 {
		return nil
	}
	return wait(0, v1alpha1.TaskReasonSurveying, "reading the members' data: %s", strings.Join(waiting, "; "))
}

// overdue says that the task no longer waits for a pod that reads data. One that runs has more time: a large database on a slow volume takes
// minutes.
func (v *View) overdue(reader Worker, pod Pod) bool {
	age := v.Now.Sub(reader.Created)
	if reader.Attaching && !pod.Lost { // a pod on a lost node keeps its volume until it is deleted
		return age > attachWithin
	}
	return (age > readWithin && !reader.Ready) || age > 10*readWithin
}

func (v *View) readers() bool {
	return slices.ContainsFunc(v.All(), func(m Member) bool { return m.Reader.Exists })
}

// HasVolume says that there is something to read: the database or the WAL may be left without the other.
func (m *Member) HasVolume() bool {
	return slices.ContainsFunc(m.Claims, func(c Claim) bool { return c.Volume != "" })
}
