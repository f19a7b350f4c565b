package model

import (
	"iter"
	"strconv"
	"strings"
)

// MaxReplicas is the highest supported number of replicas. The limit is far above the size of any real etcd cluster, but low enough that a
// mistyped number does no harm.
const MaxReplicas = 100

// PodName returns the name of a workload's pod.
func PodName(workload string, ordinal int) string { return workload + "-" + strconv.Itoa(ordinal) }

// MemberName returns the name of the member in a pod. prefix is an Etcd's spec.memberNamePrefix, or empty.
func MemberName(prefix, pod string) string {
	if prefix == "" {
		return pod
	}
	return prefix + "-" + pod
}

// ClaimName returns the name of the PVC that a StatefulSet creates for a pod from a volume claim template.
func ClaimName(template, pod string) string { return template + "-" + pod }

// PodNames yields the names of the pods that a workload requests: WORKLOAD-ORDINAL for each replica, from the first
// ordinal on. The names are made one by one, so a mistyped number of replicas costs no memory.
func PodNames(workload string, firstOrdinal, replicas int) iter.Seq[string] {
	return func(yield func(string) bool) {
		for i := range replicas {
			if !yield(PodName(workload, firstOrdinal+i)) {
				return
			}
		}
	}
}

// DesiredPods yields the names of the pods that the cluster's workload requests. The sequence is empty if the number of replicas is
// unknown.
func (c *Cluster) DesiredPods() iter.Seq[string] {
	if len(c.External) > 0 {
		return PodNames("", 0, 0)
	}
	return PodNames(c.Key.Name, c.FirstOrdinal, c.Wanted.Or(0))
}

// IsDesired reports whether the cluster's workload requests a pod of this name.
func (c *Cluster) IsDesired(pod string) bool {
	ordinal, ok := Ordinal(c.Key.Name, pod)
	return ok && len(c.External) == 0 && ordinal >= c.FirstOrdinal && ordinal < c.FirstOrdinal+c.Wanted.Or(0)
}

// Ordinal returns the ordinal in the name of a pod, and whether a workload of this name can have such a pod.
func Ordinal(workload, pod string) (int, bool) {
	number, ok := strings.CutPrefix(pod, workload+"-")
	if !ok {
		return 0, false
	}
	ordinal, err := strconv.Atoi(number)
	return ordinal, err == nil && ordinal >= 0 && strconv.Itoa(ordinal) == number
}

// Member returns the member of that name, or nil.
func (c *Cluster) Member(name string) *Member {
	for i := range c.Members {
		if c.Members[i].Name == name {
			return &c.Members[i]
		}
	}
	return nil
}

// Hibernation has the traces of the members of a cluster that is scaled to zero.
type Hibernation struct {
	// PodsWithClaim names the pods whose data PVC exists.
	PodsWithClaim []string
	// InitialMembers lists the names in the pod template's --initial-cluster.
	InitialMembers []string
	// DeletesClaims is true if the StatefulSet deletes the PVCs whenever it is scaled to zero.
	DeletesClaims bool `json:",omitempty"`
}
