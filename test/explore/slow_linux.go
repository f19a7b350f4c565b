package explore

import (
	"os"
	"slices"
)

// slowDisks makes a full database take a second to read or write. Only cgroup v1 can do that; elsewhere the value counts as not tried.
func (r *run) slowDisks() {
	if _, err := os.Stat("/sys/fs/cgroup/blkio"); err != nil {
		r.logf("the disks stay fast: %v", err)
		r.Ran.With = slices.DeleteFunc(slices.Clone(r.With), func(name string) bool { return name == "slow-disks" })
		return
	}
	r.lab.SlowDisks(r.t, r.ns, 8<<20, true)
}
