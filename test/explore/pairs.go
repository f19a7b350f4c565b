package explore

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"strings"
)

// This file draws an incident for each pair of lasting faults.

// stages order the faults of a pair, because causing one fault can need what another fault takes away. For example, filling the quota
// needs a quorum. Faults of one stage are caused in any order.
var stages = [][]string{
	{"all-pvcs-lost"}, {"backups-stopped"}, {"damage-found"}, {"volume-full"}, {"quota-full"}, {"alarm-of-removed-member"},
	{"scale-in", "scale-in-pruned"},
	{"member-crashed", "member-hung", "member-disconnected", "pvc-lost", "wrong-certificate", "quorum-lost"},
}

// repeatable are the faults that form a pair with themselves, on two members. Two crashed members are the fault quorum-lost.
var repeatable = []string{"member-hung", "member-disconnected", "pvc-lost"}

func stageOf(fault string) int {
	return slices.IndexFunc(stages, func(stage []string) bool { return slices.Contains(stage, fault) })
}

// Pairs returns the names of all pairs of faults that can occur together, in the form FAULT+FAULT.
func Pairs() (all []string) {
	faults := slices.Concat(stages...)
	for i, first := range faults {
		for _, second := range faults[i:] {
			isOneFault := first == second && !slices.Contains(repeatable, first)
			if scalesTwice := isScaleIn(first) && isScaleIn(second); !isOneFault && !scalesTwice {
				all = append(all, first+"+"+second)
			}
		}
	}
	return all
}

func isScaleIn(fault string) bool { return strings.HasPrefix(fault, "scale-in") }

// DrawPair draws the members of a pair, the order of the faults, whether EtcdMembers exist, and the initial cluster state. The result
// depends only on the name and the seed.
func DrawPair(name string, seed uint64) Incident {
	hash := fnv.New64a()
	hash.Write([]byte(name))
	random := rand.New(rand.NewPCG(seed, hash.Sum64()))
	faults := strings.Split(name, "+")
	random.Shuffle(len(faults), func(i, j int) { faults[i], faults[j] = faults[j], faults[i] })
	slices.SortStableFunc(faults, func(a, b string) int { return cmp.Compare(stageOf(a), stageOf(b)) })

	in := Incident{isAdopted: random.IntN(2) == 0, isExisting: random.IntN(2) == 0}
	victims := random.Perm(startedMembers)
	if at := slices.Index(faults, "quorum-lost"); at >= 0 {
		victims[at] = (victims[1-at] + 1) % startedMembers // This fault also hits the next member.
	}
	in.faults = fmt.Sprintf("%s:%d %s:%d", faults[0], victims[0], faults[1], victims[1])
	in.leader = random.IntN(startedMembers)
	if slices.Contains(faults, "all-pvcs-lost") {
		// Under the state existing, no member would start again, and no second fault could follow.
		in.losesData, in.isExisting = true, false
	}
	if slices.Contains(faults, "volume-full") {
		in.with = append(in.with, "expandable")
	}
	if slices.Contains(faults, "wrong-certificate") {
		in.with = append(in.with, "tls", "peer-tls")
	}
	return in
}
