package advice

import (
	"slices"
	"strings"
)

// A repair that is right for one fault can fail, or do harm, beside another fault. Repairs and faults therefore meet in a few conditions,
// and need not know each other (safety rule 19).

// Need is a set of conditions that a step needs, or that a fault breaks.
type Need uint

const (
	// KeptData means that the members which the quorum needs keep their data when their pods end.
	KeptData Need = 1 << iota
	// LeftAlone means that no task is working on the subject of the step.
	LeftAlone
	// NoOtherTask means that the cluster has no unfinished task.
	NoOtherTask
	// FreeLock means that every unfinished task would make way for a replacement or a restore.
	FreeLock
	// PodsStart means that a new pod can start.
	PodsStart
	// Peers means that a member which starts can find its peers.
	Peers
	// Login means that a task can log in to etcd.
	Login
	// Quorum means that the members which the step leaves running have a quorum.
	Quorum
	// NoQuorum means that the other members have no quorum, from which a member could get the data.
	NoQuorum
	// MembersUp means that every member responds.
	MembersUp
	// NoAlarm means that no alarm stops writes.
	NoAlarm
)

const (
	// Nothing is the empty set.
	Nothing Need = 0
	// Restart is what any step needs that stops a member, and lets it start again.
	Restart = PodsStart | Peers
)

// Needing declares what the last step needs beyond its commands and effects, for example because it refers to the steps on a page.
func (s Steps) Needing(n Need) Steps {
	if s = slices.Clone(s); len(s) > 0 {
		s[len(s)-1].Needs |= n
	}
	return s
}

// After continues a sentence with what the user must prepare, and with the steps. A preparation, such as stopping all members, is withheld
// together with its step.
func (s Steps) After(preparation string) Steps {
	s = Lead(preparation, s.Later())
	s[0].preparation = preparation
	return s
}

// Lacks returns the broken conditions that keep the user from beginning with the steps.
func (s Steps) Lacks() (n Need) {
	for _, step := range s {
		if step.Effect&Waits != 0 {
			n |= step.Lacks
		}
	}
	return n
}

// Withhold removes the commands of a step that lacks some conditions, and all later steps. first says how to mend these conditions. members
// names the members that must return first. The result has the effect Waits, unless the user has something else to do before that step.
func (s Steps) Withhold(at int, lacks Need, first string, members ...string) Steps {
	// Half of a procedure can be worse than none, so only the steps that save or compare data remain.
	for s[at].Numbered && at > 0 && s[at-1].Numbered && !s[at-1].onlyReads() {
		at--
	}
	before, step := s[:at:at], s[at].withoutPreparation()
	if step.Commands = nil; step.Needs != 0 { // The text refers to commands elsewhere.
		step.Text = "The next step is on this finding's page"
	}
	wait := Step{Text: first + ", and run doctor again for the commands", Lacks: lacks, Pods: members}
	hasCommands, followsText := func(s Step) bool { return len(s.Commands) > 0 }, func(s Step) bool { return s.later != "" }
	if !slices.ContainsFunc(before, hasCommands) && !slices.ContainsFunc(s[:at+1], followsText) {
		wait.Effect = Waits
		for _, withheld := range s[at:] { // The repair keeps its urgency.
			wait.Effect |= withheld.Effect & (DiscardsData | StartsCluster | FollowsCheck)
		}
	}
	switch protection := before.Protection(); {
	case step.Numbered:
		wait.Text, wait.Numbered = "The other steps have to wait, so "+first+", and run doctor again.", true
		return append(before, wait)
	case wait.Effect == 0:
		wait.Text = "That has to wait, so " + wait.Text
		return append(before, step, wait)
	default:
		return slices.Concat(protection, Steps{wait}, append(before[len(protection):], step).Later())
	}
}

func (s Step) withoutPreparation() Step {
	s.Text, s.preparation = strings.Replace(s.Text, s.preparation, "", 1), ""
	return s
}

// PreparedOnce leaves out each preparation that the previous step has too.
func (s Steps) PreparedOnce() Steps {
	once := slices.Clone(s)
	for i := 1; i < len(s); i++ {
		if s[i].preparation == s[i-1].preparation {
			once[i] = s[i].withoutPreparation()
		}
	}
	return once
}

// onlyReads reports whether a step has commands, which only save or compare data.
func (s Step) onlyReads() bool {
	return len(s.Commands) > 0 && !slices.ContainsFunc(s.Commands, func(c Command) bool { return c.Verb() != "snapshot" && c.Verb() != "plan" })
}

// Verb returns the first word of a command of this plugin. It returns an empty string for other programs.
func (c Command) Verb() string {
	if c.program != plugin || len(c.args) == 0 {
		return ""
	}
	verb, _, _ := strings.Cut(c.args[0], " ")
	return verb
}

// HasFlag reports whether a command has a flag.
func (c Command) HasFlag(name string) bool {
	return slices.Contains(strings.Fields(strings.Join(c.args, " ")), name)
}

// ChangeTemplate reports whether a text or a command of the steps changes the pod template.
func (s Steps) ChangeTemplate() bool {
	return s.Has(ChangesTemplate) || slices.ContainsFunc(s, func(step Step) bool {
		return slices.ContainsFunc(step.Commands, func(c Command) bool { return c.Change().Template })
	})
}

// AddsPods reports whether a command of the step scales a workload beyond a number of pods.
func (s Step) AddsPods(replicas int) bool {
	return slices.ContainsFunc(s.Commands, func(c Command) bool { return c.Change().Replicas != nil && *c.Change().Replicas > replicas })
}
