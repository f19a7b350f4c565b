package newcluster

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// The task's first list of members comes from leftover PVCs or EtcdMembers, so the list can have gaps or extra members. A StatefulSet runs
// consecutive ordinals. This file derives the names that the restored members must therefore have.

// NeedsOtherMembers reports whether the task's members differ from the members that must come back.
func NeedsOtherMembers(v *restore.View) bool {
	return !slices.EqualFunc(MemberNames(v, Size(v)), v.Members, func(name string, m restore.Member) bool { return m.Name == name })
}

// MemberNames returns the names that the members have with the given number of replicas.
func MemberNames(v *restore.View, replicas int) (all []string) {
	for i := range min(replicas, restore.MaxMembers) {
		all = append(all, NamePrefix(v.Members[0].Name)+strconv.Itoa(v.Set.FirstOrdinal+i))
	}
	return all
}

// NamePrefix returns a member's name without the ordinal.
func NamePrefix(member string) string { return member[:strings.LastIndexByte(member, '-')+1] }

// replicaIndex returns a member's ordinal, counted from the StatefulSet's first ordinal. The result is negative for a name that no replica can have.
func replicaIndex(v *restore.View, member string) int {
	number, ours := strings.CutPrefix(member, NamePrefix(v.Members[0].Name))
	ordinal, err := strconv.Atoi(number)
	if !ours || err != nil {
		return -1
	}
	return ordinal - v.Set.FirstOrdinal
}
