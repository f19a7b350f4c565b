package roll

// procedure is how a task changes its members. It is chosen once for each decision: rules and steps ask for its traits, and never for
// the type of the task.
type procedure struct {
	// replacesData: each member gets an empty volume and copies its data from the others.
	replacesData bool
	// evicts: it stops pods. Such a procedure gets a missing PodDisruptionBudget before its first change (budget.go), and is refused
	// if a member could not come back (gates.go). Its before must have disruptionBudget.
	evicts bool
	// copies: each member gets new volumes with a copy of its old ones, and keeps its ID.
	copies bool
	// holds: the task creates the empty volumes of a member while it holds it down. joins: it also removes, adds and promotes the member.
	holds, joins bool
	// newTemplate: pods are replaced because the workload's template changed.
	newTemplate bool
	// changesImage: the task itself changes the pod template. undoes: it takes that back, because it was aborted.
	changesImage, undoes bool
	// catchesUp: a member keeps its data while it is stopped, but gets the leader's database if it misses too much.
	catchesUp bool
	// compares: the members' data are compared at the end.
	compares bool
	// disruptsNone: members can be begun with while others are in trouble.
	disruptsNone bool
	// remakesSet: the StatefulSet must have other claim templates.
	remakesSet bool
	// asksMember: the member itself does the work, so it must be healthy.
	asksMember bool
	// needsSizes: the size of a member's database and the free space of its volume must be known.
	needsSizes bool
	// before are the rules that are asked before a task begins and before each further member.
	before []rule
	// once is the only step of a task that has no members in progress.
	once func(s *state) *Decision
	// skips says why nothing is done to a member that is not due. Nil: it is as requested.
	skips func(m *Member) string
	// prepare is the next step before the first member, and conclude after the last one. Nil: none is left.
	prepare, conclude func(s *state) *Decision
	// due reports whether a member is not as the task requests.
	due func(s *state, m *Member) bool
	// pastPointOfNoReturn reports whether a member is past its point of no return: what it was is being deleted, or is gone (rule 6).
	pastPointOfNoReturn func(s *state, m *Member) bool
	// settle is the next step of a member that the task holds down. It comes before all other rules. Nil: the task holds none.
	settle rule
	// advance is the next step of the member that the task is at.
	advance rule
}

// state is the View that is decided on, and the procedure that applies to it.
type state struct {
	*View
	proc *procedure
	// yields: nobody has aborted the task, but it ends as if, because the cluster is hibernated.
	yields bool
	// isPlanned is true if the task does not exist yet, or has not begun, and a plan has simulated its steps so far.
	isPlanned bool
}

func (s *state) pastPointOfNoReturn(m *Member) bool { return s.proc.pastPointOfNoReturn(s, m) }
func (s *state) due(m *Member) bool                 { return s.proc.due(s, m) }

// advance is the next step of the member that the task is at.
func (s *state) advance(m *Member) *Decision {
	if d := observed(s, m); d != nil {
		return d
	}
	return s.proc.advance(s, m)
}
