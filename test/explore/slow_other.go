//go:build !linux

package explore

func (r *run) slowDisks() { r.t.Fatal("slow disks need Linux") }
