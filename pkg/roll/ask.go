package roll

// ask returns the first objection of the rules.
func (s *state) ask(rules []rule, m *Member) *Decision {
	for _, r := range rules {
		if d := r(s, m); d != nil {
			return d
		}
	}
	return nil
}

// cases is a rule's decision table. Unlike in a switch, all conditions are evaluated, so none may rely on an earlier one being false.
type cases []struct {
	holds bool
	then  rule
}

// decide returns the result of the first case that holds. Nil: none holds.
func (cs cases) decide(s *state, m *Member) *Decision {
	for _, c := range cs {
		if c.holds {
			return c.then(s, m)
		}
	}
	return nil
}

// otherwise is the condition of a last case.
const otherwise = true

// pass ends a table without an objection.
func pass(*state, *Member) *Decision { return nil }

// each asks a rule of every member, inTask of the task's members, and others of all but the member concerned.
func each(r rule) rule   { return among(r, func(_, _ *Member) bool { return true }) }
func inTask(r rule) rule { return among(r, func(o, _ *Member) bool { return o.Task }) }
func others(r rule) rule {
	return among(r, func(o, m *Member) bool { return m == nil || o.Name != m.Name })
}

// among makes a rule that returns the first objection to a selected member.
func among(r rule, selected func(o, concerned *Member) bool) rule {
	return func(s *state, m *Member) *Decision {
		for i := range s.Members {
			if o := &s.Members[i]; selected(o, m) {
				if d := r(s, o); d != nil {
					return d
				}
			}
		}
		return nil
	}
}
