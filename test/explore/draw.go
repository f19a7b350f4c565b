package explore

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
)

func names[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

func pick[T any](r *rand.Rand, from []T) T { return from[r.IntN(len(from))] }

// pairs is a set of value pairs that have occurred together in a scenario.
type pairs map[[2]string]bool

func (s Scenario) pairs() pairs {
	values := append([]string{fmt.Sprint(s.Members, " members")}, s.With...)
	for _, step := range s.Steps {
		values = append(values, step.Do)
		if step.Event != "" {
			values = append(values, step.Event, step.At)
		}
	}
	met := pairs{}
	for _, a := range values {
		for _, b := range values {
			if a < b {
				met[[2]string{a, b}] = true
			}
		}
	}
	return met
}

// coverage returns how many of the possible pairs are in the set, and how many are possible. A large fixed sample determines the possible
// pairs.
func (p pairs) coverage() (met, all int) {
	possible, r := pairs{}, rand.New(rand.NewPCG(0, 0))
	for range 50000 {
		maps.Copy(possible, random(r).pairs())
	}
	for pair := range possible {
		if p[pair] {
			met++
		}
	}
	return met, len(possible)
}

// draws returns a generator for the scenarios of a seed. Each call picks, among a few candidates, the scenario with the most new pairs per
// cost.
func draws(seed uint64) func() Scenario {
	r, met := rand.New(rand.NewPCG(seed, 1)), pairs{}
	return func() (best Scenario) {
		most := -1.0
		for range 10 {
			s := random(r)
			fresh := s.pairs()
			maps.DeleteFunc(fresh, func(pair [2]string, _ bool) bool { return met[pair] })
			if worth := float64(len(fresh)) / s.cost(); worth > most {
				best, most = s, worth
			}
		}
		maps.Copy(met, best.pairs())
		return best
	}
}

// cost estimates the relative CPU time of the commands, the start and the final restart. Most of that time grows with the number of
// members.
func (s Scenario) cost() float64 { return float64((len(s.Steps) + 1) * (s.Members + 3)) }

// Quick returns the first scenario of a seed that has one member and two steps, and disturbs nothing outside its namespace.
func Quick(seed uint64) Scenario {
	for next := draws(seed); ; {
		if s := next(); s.Members == 1 && len(s.Steps) == 2 && !s.alone() {
			return s
		}
	}
}

var traitNames, actionNames, eventNames = names(traits), names(actions), names(events)

// random returns a valid scenario with two to four steps, and at most one event.
func random(r *rand.Rand) Scenario {
	s := Scenario{Members: pick(r, []int{1, 1, 1, 2, 3, 3, 3, 3, 4, 5}), Steps: []Step{{Do: "prune"}}}
	for range 2 + r.IntN(6) {
		// Several actions need on-delete, and most traits exclude druid.
		name := pick(r, append([]string{"on-delete", "on-delete", "druid"}, traitNames...))
		if s.With = append(s.With, name); s.validate() != nil || traits[name].writtenOnly {
			s.With = s.With[:len(s.With)-1]
		}
	}
	slices.Sort(s.With)
	s.Steps = nil
	archived, disturbed := false, false
	for length := 2 + r.IntN(3); len(s.Steps) < length; {
		step := Step{Do: pick(r, actionNames)}
		a := actions[step.Do]
		if a.rolls && !disturbed && r.IntN(2) == 0 {
			step.Event = pick(r, eventNames)
			step.At = pick(r, events[step.Event].at)
		}
		pointless := a.writtenOnly || (a.usesArchives && !archived)
		if pointless || step.validate(s.Cluster) != nil {
			continue
		}
		archived, disturbed = archived || a.archives, disturbed || step.Event != ""
		s.Steps = append(s.Steps, step)
	}
	return s
}

// reduce removes values from a scenario one at a time, as long as the scenario still fails.
func reduce(s Scenario, fails func(Scenario) bool) Scenario {
	for _, simpler := range s.simpler() {
		if simpler.validate() == nil && fails(simpler) {
			return reduce(simpler, fails)
		}
	}
	return s
}

// simpler returns the scenarios that differ by one simplification. The largest time savings come first.
func (s Scenario) simpler() []Scenario {
	var all []Scenario
	add := func(change func(*Scenario)) {
		c := Scenario{Cluster{s.Members, slices.Clone(s.With)}, slices.Clone(s.Steps)}
		change(&c)
		all = append(all, c)
	}
	for i := range s.Steps {
		add(func(c *Scenario) { c.Steps = slices.Delete(c.Steps, i, i+1) })
	}
	for _, members := range []int{1, 3} {
		if members < s.Members {
			add(func(c *Scenario) { c.Members = members })
		}
	}
	for i, step := range s.Steps {
		if step.Event != "" {
			add(func(c *Scenario) { c.Steps[i].Event, c.Steps[i].At = "", "" })
		}
	}
	for i := range s.With {
		add(func(c *Scenario) { c.With = slices.Delete(c.With, i, i+1) })
	}
	return all
}
