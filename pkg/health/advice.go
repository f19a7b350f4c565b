package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// possible leaves out the steps that can't be taken: files have no members that could be asked, and where members were asked at their URLs there may be
// no API server.
func (rec *recorder) possible(steps advice.Steps) (left advice.Steps) {
	numbered := slices.ContainsFunc(steps, func(s advice.Step) bool { return s.Numbered })
	byEndpoints := rec.report.Unmanaged == model.ByEndpoints
	asked := rec.anyMember(func(m model.Member) bool { return m.Live.Known() })
	for _, s := range steps {
		s.Text = rec.inShape(s.Text)
		justDone := asked && len(s.Commands) == 0
		switch {
		case numbered: // a procedure is written for the cluster
			left = append(left, s)
		case s.Effect&advice.AsksMembers != 0 && (rec.Offline || byEndpoints || justDone):
		case s.Effect&advice.UsesAPIServer == 0 || !byEndpoints:
			left = append(left, s)
		case s.Effect&advice.ReadsLog != 0 && !rec.Offline:
			left = left.Do("read etcd's log on its node, with 'crictl logs' or 'journalctl -u etcd'")
		}
	}
	return left
}

// inShape corrects a text for data that is not even on an emptyDir. The same is forbidden then, and a restart of the container too.
func (rec *recorder) inShape(text string) string {
	if !rec.onNoVolume() {
		return text
	}
	return strings.ReplaceAll(text, "on an emptyDir", "on no volume")
}

func (f Finding) steps() advice.Steps {
	if f.Steps == nil {
		return nil
	}
	return *f.Steps
}

// render gives the commands the user's route to the cluster, and writes each finding's Advice.
func (r *Report) render() {
	for i := range r.Findings {
		f := &r.Findings[i]
		steps := f.steps().Via(r.route)
		if f.Steps, f.Advice = &steps, steps.String(); len(steps) == 0 {
			f.Steps = nil
		}
	}
}

// procedure numbers steps that were worded as parts of a sentence. A procedure is never shortened.
func procedure(steps advice.Steps) advice.Steps {
	steps = slices.Clone(steps)
	for i, s := range steps {
		if s.Numbered {
			continue
		}
		text, end := cmp.Or(strings.TrimLeft(s.Text, ",;. "), "then"), "."
		if len(s.Commands) > 0 {
			end = ":"
		}
		steps[i].Text = strings.ToUpper(text[:1]) + text[1:] + end
	}
	return steps.Numbered()
}
