package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// The minimum space for a running lab, and the estimated size of Go's caches after the first build, both in GiB.
const (
	labSpace        = 1
	firstBuildSpace = 10
)

// containerOptions are the options of the job in .github/workflows/ci.yaml, which explains them.
const containerOptions = "--init --privileged --cgroupns=host --volume /dev:/dev"

// Preflight says what this machine lacks for a lab that keeps its files in dirs, and installs the missing packages.
func Preflight(ctx context.Context, log io.Writer, dirs ...string) error {
	if err := Check(); err != nil {
		return err
	}
	if lacksSysAdmin() {
		return fmt.Errorf("%w: root lacks CAP_SYS_ADMIN. If this is a container, start it with %s.\n%s", ErrUnfit, containerOptions, OwnCluster)
	}
	if cgroupOccupied() {
		return fmt.Errorf("%w: /sys/fs/cgroup is a container's own cgroup, below which pods can get no controllers. Start the container with %s.\n%s",
			ErrUnfit, containerOptions, OwnCluster)
	}
	for _, dir := range dirs {
		switch free, err := freeGiB(dir); {
		case err != nil:
			return fmt.Errorf("measuring the free space for %s: %w", dir, err)
		case free < labSpace:
			return fmt.Errorf("%w: %s has %.1f GiB free, and needs at least %d GiB. Free some space, or name another disk in XDG_CACHE_HOME, and in ETCDMEMBER_LAB_DIR if that is set",
				ErrUnfit, dir, free, labSpace)
		case free < firstBuildSpace:
			fmt.Fprintf(log, "warning: %s has %.1f GiB free, and a first build can take %d GiB\n", dir, free, firstBuildSpace)
		}
	}
	if lookPath("apt-get") == "" {
		fmt.Fprintln(log, "warning: there is no apt-get, so the tests that take busybox or a registry from Debian's packages will fail")
	}
	return Install(ctx, log)
}

// lacksSysAdmin reports whether this process is known to lack CAP_SYS_ADMIN, as in an unprivileged container.
func lacksSysAdmin() bool {
	const capSysAdmin = 1 << 21
	status, _ := os.ReadFile("/proc/self/status")
	for line := range strings.Lines(string(status)) {
		if hex, ok := strings.CutPrefix(line, "CapEff:"); ok {
			effective, err := strconv.ParseUint(strings.TrimSpace(hex), 16, 64)
			return err == nil && effective&capSysAdmin == 0
		}
	}
	return false
}

// cgroupOccupied reports whether the topmost visible group of cgroup v2 has processes, and so can't pass controllers on.
// The machine's root group, which has no cgroup.type, is exempt from that rule.
func cgroupOccupied() bool {
	_, err := os.Stat("/sys/fs/cgroup/cgroup.type")
	processes, _ := os.ReadFile("/sys/fs/cgroup/cgroup.procs")
	return err == nil && len(processes) > 0
}

// freeGiB measures the file system on which an absolute path is, or would be created.
func freeGiB(dir string) (float64, error) {
	var fs syscall.Statfs_t
	err := syscall.Statfs(dir, &fs)
	if errors.Is(err, os.ErrNotExist) {
		return freeGiB(filepath.Dir(dir))
	}
	return float64(fs.Bavail) * float64(fs.Bsize) / (1 << 30), err
}
