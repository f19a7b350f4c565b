package etcdproc

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"
	"strconv"
	"time"
)

// Version is the version of an etcd binary.
type Version struct{ Major, Minor, Patch int }

func (v Version) String() string { return fmt.Sprintf("%d.%d.%d", v.Major, v.Minor, v.Patch) }

// Before reports whether v is older than the first release of the given minor version.
func (v Version) Before(major, minor int) bool {
	return v.Major < major || (v.Major == major && v.Minor < minor)
}

var versionLine = regexp.MustCompile(`(?m)^etcd Version: v?(\d+)\.(\d+)\.(\d+)`)

// VersionOf runs the binary with --version. It refuses versions that the agent does not support.
func VersionOf(ctx context.Context, binary string) (Version, error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	out, err := exec.CommandContext(ctx, binary, "--version").CombinedOutput()
	if err != nil {
		return Version{}, fmt.Errorf("reading the version of %s: %w: %s", binary, err, out)
	}
	m := versionLine.FindSubmatch(out)
	if m == nil {
		return Version{}, fmt.Errorf("reading the version of %s: the output %q contains no version. Make sure that this program is etcd", binary, out)
	}
	var v Version
	for i, n := range []*int{&v.Major, &v.Minor, &v.Patch} {
		if *n, err = strconv.Atoi(string(m[i+1])); err != nil {
			return v, fmt.Errorf("reading the version of %s: %w", binary, err)
		}
	}
	if v.Before(3, 5) {
		return v, fmt.Errorf("the agent runs etcd 3.5 or newer, not %s. Start etcd directly, and run the agent in sidecar mode", v)
	}
	return v, nil
}
