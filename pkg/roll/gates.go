package roll

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The gates of internal/safety (rules 15 to 18, 22 and 23), with the facts of a View. No procedure lists them: they follow from the effects of its steps.

// withGates replaces a step by the objection of a gate.
func (s *state) withGates(d *Decision) *Decision {
	if d.Kind != Act {
		return d
	}
	m := s.member(d.Step.Member)
	var instead *Decision
	stops := d.Step.Effects.Has(safety.StopsMember) || (d.Step.Name == BeginMember && s.proc.evicts)
	if stops {
		if instead = mayStop(s, m); instead == nil && s.mustFindData(m) {
			return s.findData(m)
		}
	}
	if d.Step.Effects.Has(safety.MakesVolume) && (m == nil || !s.pastPointOfNoReturn(m)) {
		instead = cmp.Or(instead, volumesCanBeMade(s, m))
	}
	instead = cmp.Or(instead, s.mayChange(d.Step.Effects))
	if s.Task.Begun {
		instead = asWait(instead)
	}
	if instead == nil && stops {
		instead = filesExist(s, m)
	}
	if instead == nil && s.leadsToDiscard(d.Step, m) {
		instead = s.beforeDiscard(m)
	}
	if instead == nil && d.Step.Name == BeginMember && s.proc.catchesUp {
		instead = s.beforeCatchingUp(m)
	}
	if d.Step.Name.Disrupts() && !s.Task.Created.IsZero() { // a plan says it in its notes
		d = act(d.Step, "%s%s", d.Message, safety.Unchecked(m.Restart.Next))
	}
	return cmp.Or(instead, d)
}

// membersMayStop asks the gate ahead, for each member that is still to be stopped. An upgrade finds none due before it has changed the template.
func membersMayStop(s *state, _ *Member) *Decision {
	willStop := func(m, _ *Member) bool {
		unfinished := m.pending() || m.Record.Phase == v1alpha1.TaskMemberInProgress
		due := unfinished && (s.due(m) || s.willChangeImage())
		// One that has come back without a claim shows what the others would get.
		return s.proc.evicts && (due || (m.Task && m.lacksClaims()))
	}
	return among(mayStop, willStop)(s, nil)
}

// setMayChange asks the gate ahead, if the StatefulSet is still to be changed.
func setMayChange(s *state, _ *Member) *Decision {
	switch w := &s.Workload; {
	case s.willChangeImage() && w.Template.State != model.TemplateNew:
		return s.mayChange(safety.ChangesPods)
	case w.Set == SetPresent && !w.Right && !s.Task.Begun:
		return s.mayChange(safety.DeletesSet)
	}
	return nil
}

func (s *state) willChangeImage() bool { return s.proc.changesImage && !s.Task.Image.Recorded }

func (s *state) mayChange(effect safety.Effect) *Decision {
	change := safety.Change{Effect: effect, Owner: s.Workload.Owner}
	if s.Task.Type == RollVolumes && !s.Task.Begun {
		change.Instead = "use --keep-template"
	}
	return refusal(change.Check())
}

// mayStop leaves unknown data to findData, where a pod can look for it.
func mayStop(s *state, m *Member) *Decision {
	stop := s.stopOf(m)
	if s.mustFindData(m) {
		stop.Data.Unknown = ""
	}
	return refusal(stop.Check())
}

// stopOf has the facts that matter for stopping a member in this procedure.
func (s *state) stopOf(m *Member) safety.Stop {
	stop, keepsData := safety.Stop{Member: m.Name}, !s.proc.replacesData
	down := s.asleep() || m.Copy.Pod.Deleting || m.stopped()
	if heldDown := m.Copy.Pod.Deleting || m.stopped() || (m.Copy.Guarded && !m.Pod.Exists); !heldDown {
		stop.Next = s.startOf(m)
	}
	if down || (!keepsData && m.dying()) {
		return stop // it is too late, and waiting would only keep it down
	}
	stop.Hooks = m.Pod.Hooks
	if keepsData && m.Pod.Exists {
		stop.NoClaim = m.lacksClaims()
		// Of a member that is down in a cluster that serves, the others have all data.
		if (m.Answers || !s.Membership.Known) && !s.aboutToGoBack() {
			stop.Data = m.Restart.Data
		}
	}
	// A keeper adds the member again with the URLs of its new pod.
	if s.Wanted > 1 && (keepsData || s.proc.joins) && !s.addressesLast() {
		stop.PodURL, _ = safety.AddressURL(m.Join.PeerURLs)
	}
	if m.Answers {
		stop.NoNode = m.Restart.NoNodeForNew
		if keepsData { // also for a copy, which may have to go back
			stop.NoNode = cmp.Or(m.Restart.NoNodeForOld, stop.NoNode)
		}
	}
	return stop
}

// addressesLast reports whether addresses in peer URLs are those of Services or nodes. One member's may be that of a former pod, so all are asked.
func (v *View) addressesLast() bool {
	namesOwnPod := func(m *Member) bool {
		_, address := safety.AddressURL(m.Join.PeerURLs)
		return slices.Contains(strings.Fields(m.Restart.Addresses), address)
	}
	return v.find(func(m *Member) bool { return m.Restart.AddressKnown }) != nil && v.find(namesOwnPod) == nil
}

// mustFindData reports whether the settings don't say where the member's data is, and a second pod can look.
func (s *state) mustFindData(m *Member) bool {
	return s.stopOf(m).Data.Unknown != "" && m.Answers && m.Measurement.Impossible == ""
}

// databaseInUse is the argument of the step EndMeasurement if its pod has found etcd's lock.
const databaseInUse = "database-in-use"

// findData is the next step until a pod has found the locked database on the member's claim.
func (s *state) findData(m *Member) *Decision {
	p, stop := m.Measurement, s.stopOf(m)
	switch late := s.Now.Sub(p.Created) > measuredWithin; {
	case p.State == model.MeasurementNone:
		return act(Step{Name: MeasureVolume, Member: m.Name}, "check with a short-lived pod that the database of %s is on its claim", m.Name)
	case p.State == model.MeasurementDone && p.DatabaseInUse:
		return act(Step{Name: EndMeasurement, Member: m.Name, Argument: databaseInUse}, "delete the pod that has found the database of %s", m.Name)
	case p.State == model.MeasurementDone && p.Message == "":
		stop.Data.Unknown = "a pod has found no database in use where the next one would look, so a restart probably loses it: save a snapshot. " +
			"Only if pods can't see each other's locks there: " + stop.Data.Unknown
	case p.State == model.MeasurementDone, p.State == model.MeasurementFailed, late:
		stop.Data.Unknown = "a pod could not confirm it (" + p.Message + "), and " + stop.Data.Unknown
	default:
		return wait(0, v1alpha1.TaskReasonMeasuring, "a pod looks for the database of %s on its claim%s", m.Name, advice.Prefixed(": ", p.Message))
	}
	o := stop.Check()
	if s.proc.settle != nil && m.Record.Phase == v1alpha1.TaskMemberInProgress {
		return abandon(m, o.Message)
	}
	return giveUp(Obstacle{o.Reason, o.Message})
}

// findAllData does that for every member. An upgrade can't give up once it has changed the template.
func (s *state) findAllData() *Decision {
	if m := s.find(s.mustFindData); m != nil {
		return s.findData(m)
	}
	return inTask(filesExist)(s, nil)
}

func refusal(o *safety.Objection) *Decision {
	if o == nil {
		return nil
	}
	return refuse(o.Rule, o.Reason, "%s", o.Message)
}
