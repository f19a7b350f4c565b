package explore

import (
	"os"
	"slices"
)

// slowDisks throttles the disks so that reading or writing a full database takes a second. Without cgroup v1, the trait is recorded as not
// tested.
func (r *run) slowDisks() {
	if _, err := os.Stat("/sys/fs/cgroup/blkio"); err != nil {
		r.logf("the disks stay fast: %v", err)
		r.Ran.With = slices.DeleteFunc(slices.Clone(r.With), func(name string) bool { return name == "slow-disks" })
		return
	}
	r.lab.SlowDisks(r.t, r.ns, 8<<20, true)
}
