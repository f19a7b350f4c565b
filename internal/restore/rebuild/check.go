package rebuild

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// ErrNoRoom means that the new volume is too small. A retry would not help.
var ErrNoRoom = errors.New("there is not enough free space")

const requestMore = `Request a larger volume in annotation etcdmember.github.io/claims of the StatefulSet or Etcd, such as {"size":"25Gi"}`

// Check fails if the source's pod would lack its programs or enough free space. Check needs no old data, so it can run while the members
// are running.
func (p *Pod) Check(ctx context.Context) error {
	if err := p.Programs.check(ctx, p.Job.Version); err != nil {
		return err
	}
	size := p.Job.Size
	// A pod that starts during the survey gets no size, but has the old volumes.
	if old, err := Find(p.Old); err == nil && size == 0 {
		if info, err := os.Stat(databaseIn(old.Data)); err == nil {
			size = info.Size()
		}
	}
	return cmp.Or(p.CheckNewVolumes(), p.checkFreeSpace(restore.Room(size)))
}

// CheckNewVolumes fails if the new volumes have a member's data that this task has not written.
func (p *Pod) CheckNewVolumes() error {
	if found, err := Find(p.New); err == nil {
		return p.checkUnused(found)
	}
	return nil
}

// checkUnused protects the data on a volume that existed before the task. Kubernetes binds a new PVC to any available volume.
func (p *Pod) checkUnused(paths datadir.Paths) error {
	const uidLength = 36 // A token begins with the task's UID.
	marked, _ := os.ReadFile(filepath.Join(paths.Data, tokenFile))
	isOwn := len(marked) > 0 && strings.HasPrefix(string(marked), p.Job.Token[:min(len(p.Job.Token), uidLength)])
	if isOwn || checkUnused(p.New, paths) == nil {
		return nil
	}
	return fmt.Errorf("%w: a new PVC was bound to an existing volume that has etcd's data. That volume is kept unchanged. "+
		"Run the command again, which uses other volumes", ErrFinal)
}

// check fails unless both programs run and have the given minor version. An empty version accepts any. Members cannot start with data that
// a newer etcd has written.
func (p Programs) check(ctx context.Context, minor string) error {
	// Without a required version, the pod uses the members' own image, whose programs have the cluster's version.
	clusterMinor := minor
	for _, command := range [][]string{{p.Etcd, "--version"}, {p.Etcdutl, "version"}} {
		out, err := exec.CommandContext(ctx, command[0], command[1:]...).Output()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			return fmt.Errorf("%w: %w. %s", ErrFinal, err, adviseImage(clusterMinor))
		}
		has := restore.Minor(string(out))
		if minor != "" && has != minor {
			return fmt.Errorf("%w: the image has %s %s, but the cluster uses etcd %s. %s", ErrFinal, filepath.Base(command[0]), has, minor, adviseImage(minor))
		}
		clusterMinor = cmp.Or(clusterMinor, has)
	}
	if err := exec.CommandContext(ctx, p.Etcdutl, "snapshot", "restore", "--bump-revision=1", "--help").Run(); err != nil && ctx.Err() == nil {
		return fmt.Errorf("%w: the image's etcdutl has no --bump-revision, which was added in etcd %s. %s", ErrFinal, bumpRevisionSince, adviseImage(clusterMinor))
	}
	return ctx.Err()
}

// bumpRevisionSince is the first release whose etcdutl can raise revisions.
const bumpRevisionSince = "3.5.10"

// adviseImage tells the user which image can restore a cluster of a minor version. The version is empty if it is unknown.
func adviseImage(minor string) string {
	if image := restore.UpstreamImage(minor); image != "" {
		return fmt.Sprintf("Run the command again with --image %s, or with another image that has etcd and etcdutl %s. The members keep their own image", image, minor)
	}
	return "Use --image to name an image that has etcd and etcdutl of the cluster's minor version, " + bumpRevisionSince + " or later"
}

// checkVersion fails if etcd would refuse to start with a database that a newer etcd has written. etcdutl does not check this.
func (p Programs) checkVersion(ctx context.Context, database string) error {
	stored, err := valueOf(database, "meta", "storageVersion")
	if err != nil {
		return err
	}
	out, err := exec.CommandContext(ctx, p.Etcd, "--version").Output()
	if err != nil {
		return fmt.Errorf("reading the version of %s: %w", p.Etcd, err)
	}
	data, program := restore.Minor(string(stored)), restore.Minor(string(out))
	// 3.5 does not know storage versions, and reads the data of 3.6.
	if semver.Compare("v"+data, "v"+program) > 0 && data != "3.6" {
		return fmt.Errorf("%w: the data was written by etcd %s, and etcd %s cannot start with such data. First give the members an image of etcd %[2]s", ErrFinal, data, program)
	}
	return nil
}

// checkFilesFit fails unless copies of the files, and a log, fit on the new volume.
func (p *Pod) checkFilesFit(files ...string) error {
	var size int64
	for _, file := range files {
		info, err := os.Stat(file)
		if err != nil {
			return fmt.Errorf("reading the size of the data: %w", err)
		}
		size += info.Size()
	}
	return p.checkFreeSpace(restore.Room(size))
}

// checkFreeSpace fails if the new volume has too little space.
func (p *Pod) checkFreeSpace(needed int64) error {
	dir := pathsOf(p.New, p.Job.Layout).Data
	for ; dir != p.New && dir != "/"; dir = filepath.Dir(dir) {
		if _, err := os.Stat(dir); err == nil {
			break
		}
	}
	free, err := disk.FreeSpace(dir)
	if err != nil {
		return fmt.Errorf("reading the free space of the new volume: %w", err)
	}
	if info, err := os.Stat(p.draft()); err == nil {
		free += info.Size() // The draft becomes the database.
	}
	if free < needed {
		return fmt.Errorf("%w: %w. The new volume has %d MiB free, and the restore needs %d MiB. %s", ErrFinal, ErrNoRoom, free>>20, needed>>20, requestMore)
	}
	return nil
}
