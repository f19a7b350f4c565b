package rebuild

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ErrFinal says that another attempt would fail in the same way.
var ErrFinal = errors.New("the data cannot be restored")

// workDir is the subdirectory of the new data directory that contains a copy or a snapshot. etcd ignores names that begin with a dot.
const workDir = ".restore"

// tokenFile is next to workDir. The file names the restore that has begun to write the data. When the data is complete, the file has
// the exact token and the report.
const tokenFile = ".restored"

// ReportedFile is next to tokenFile. The file names the pod that has exited once to report the data.
const ReportedFile = ".reported"

// Programs has the paths of etcd and etcdutl of the member's minor version.
type Programs struct{ Etcd, Etcdutl string }

// Pod is the configuration of a restore's pod: the mount points of the old and new volumes, the certificate, and the job.
type Pod struct {
	Job      restore.Job
	Programs Programs
	// Old and New have the volumes of the source and of the new member, each below the name of its claim template.
	Old, New string
	// Certificate is the directory that contains the certificate for the transfer.
	Certificate string
	// Upload is the address at which a snapshot file is received.
	Upload string
}

// BuildSource creates the data of the sender's member, and offers the database on the server. prepare is called with the data directory before
// other pods can fetch the database.
func (p *Pod) BuildSource(ctx context.Context, server *transfer.Server, prepare func(dir string) error) (made restore.Made, err error) {
	made, dir, err := p.buildFromSource(p.withPace(ctx))
	if err != nil {
		return made, p.markFinal(err)
	}
	_ = os.Remove(p.receivedFile())
	if err := prepare(dir); err != nil || p.Job.Rehearse {
		return made, err
	}
	made.Digest, err = server.Offer(ctx, databaseIn(dir))
	return made, err
}

// withPace returns the context for writing large files.
func (p *Pod) withPace(ctx context.Context) context.Context {
	if p.Job.Paced {
		return disk.WithPace(ctx)
	}
	return ctx
}

func (p *Pod) buildFromSource(ctx context.Context) (made restore.Made, dir string, err error) {
	return p.buildOnce(ctx, func(work string, report *restore.Made) error {
		if err := p.Programs.check(ctx, p.Job.Version); err != nil {
			return err
		}
		from, err := p.database(ctx, work)
		if err != nil {
			return err
		}
		if err := p.Programs.checkVersion(ctx, from.File); err != nil {
			return err
		}
		report.Snapshot, report.Choice = from.Snapshot, from.Choice
		if p.Job.AddLog {
			if report.Log, report.LogEnd, err = p.addLog(ctx, &from, work); err != nil {
				return err
			}
		}
		target, err := p.target(from.File)
		if err != nil {
			return err
		}
		report.Source, report.Bare = true, from.Bare
		if report.From, err = originalOf(from.File); err != nil {
			return err
		}
		if p.Job.Checkpoints {
			if report.From.Checksums, err = checksumsOf(ctx, from.File, p.Job.Ends); err != nil {
				return err
			}
		}
		addAuth(ctx, from.File, &report.From.Checksums)
		if report.Keys, err = datadir.CountKeys(ctx, from.File); err != nil {
			return err
		}
		if report.Alarms, err = keptAlarms(from); err != nil {
			return err
		}
		if err := Restore(ctx, from, target); err != nil || !p.Job.Rehearse {
			return err
		}
		return p.rehearse(ctx, target, work, report)
	})
}

// rehearse starts etcd on the new data, which must then have the keys of the source.
func (p *Pod) rehearse(ctx context.Context, t Target, work string, report *restore.Made) error {
	// A replay of the source has left its own files in the work directory.
	file, err := rescue.TryStart(ctx, p.Programs.Etcd, databaseIn(t.Data), filepath.Join(work, "rehearsal"))
	if err != nil {
		return fmt.Errorf("starting etcd on the restored data: %w", err)
	}
	started, err := originalOf(file)
	if err != nil {
		return err
	}
	keys, err := datadir.CountKeys(ctx, file)
	if err != nil {
		return err
	}
	if keys != report.Keys || started.Revision < report.From.Revision+restore.Bump {
		return fmt.Errorf("%w: etcd has started with %d keys at revision %d, but the backup has %d keys at revision %d",
			ErrFinal, keys, started.Revision-restore.Bump, report.Keys, report.From.Revision)
	}
	report.Rehearsed, report.EtcdVersion = true, p.Programs.etcdVersion(ctx)
	return nil
}

// BuildTarget creates the data of a new member from the database at the sender's address, and returns the data directory.
func (p *Pod) BuildTarget(ctx context.Context, address string) (made restore.Made, dir string, err error) {
	config, err := transfer.Config(p.Certificate)
	if err != nil {
		return made, "", err
	}
	made, dir, err = p.buildOnce(ctx, func(work string, report *restore.Made) (err error) {
		file := filepath.Join(work, "db")
		_ = os.Rename(p.draft(), file) // Without a draft, every block is fetched.
		if report.Digest, err = transfer.Fetch(p.withPace(ctx), address, config, file); err != nil {
			return err
		}
		target, err := p.target(file)
		if err != nil {
			return err
		}
		return Replicate(ctx, file, target)
	})
	if err == nil && made.Digest == "" { // This pod has not fetched the data.
		made.Digest, err = transfer.Digest(ctx, databaseIn(dir))
	}
	return made, dir, err
}

// buildOnce builds the member's data in an empty work directory, checks the data, and returns the data directory. Data that an earlier attempt
// has completed is kept, because other members may already have a copy.
func (p *Pod) buildOnce(ctx context.Context, build func(work string, report *restore.Made) error) (made restore.Made, dir string, err error) {
	to := pathsOf(p.New, p.Job.Layout)
	if err := p.checkUnused(to); err != nil {
		return made, "", err
	}
	work := filepath.Join(to.Data, workDir)
	defer os.RemoveAll(work)
	defer p.RemoveDraft()
	if err := errors.Join(os.RemoveAll(work), os.RemoveAll(filepath.Join(to.Data, stagingDir)), os.MkdirAll(work, 0o700)); err != nil {
		return made, "", fmt.Errorf("making a work directory on the new volume: %w", err)
	}
	marked, _ := os.ReadFile(filepath.Join(to.Data, tokenFile))
	if token, report, _ := strings.Cut(string(marked), "\n"); token == p.Job.Token {
		_ = json.Unmarshal([]byte(report), &made) // earlier releases wrote only the token
	} else if err := mark(to.Data, p.Job.Token+" is incomplete", made); err != nil {
		return made, "", fmt.Errorf("marking the new volume: %w", err)
	} else if err := build(work, &made); errors.Is(err, syscall.ENOSPC) {
		return made, "", fmt.Errorf("%w: %w: %w. %s", ErrFinal, ErrNoRoom, err, requestMore)
	} else if err != nil {
		return made, "", err
	}
	if made.Rehearsed { // etcd has used up the data.
		return made, to.Data, mark(to.Data, p.Job.Token, made)
	}
	s, err := datadir.Sanity(ctx, to) // every page of the source was checked before it was used
	if err != nil {
		return made, "", fmt.Errorf("checking the restored data: %w", err)
	}
	if !slices.ContainsFunc(s.Members, func(m etcd.Member) bool { return m.ID == s.MemberID }) {
		return made, "", fmt.Errorf("%w: the restored database does not list member %s", ErrFinal, s.MemberID)
	}
	made.ClusterID, made.MemberID, made.Revision = s.ClusterID.String(), s.MemberID.String(), s.Revision
	if err := writeIDFile(p.New, model.DataLayout{IDFile: p.Job.Layout.IDFile}, made.MemberID); err != nil {
		return made, "", err
	}
	if err := mark(to.Data, p.Job.Token, made); err != nil {
		return made, "", fmt.Errorf("marking the restored data as complete: %w", err)
	}
	return made, to.Data, nil
}

// mark writes the token and the report so that they survive a power failure.
func mark(dir, token string, made restore.Made) error {
	report, err := json.Marshal(made)
	if err != nil {
		return err
	}
	part := filepath.Join(dir, workDir, tokenFile)
	if err := errors.Join(os.WriteFile(part, fmt.Appendf(nil, "%s\n%s", token, report), 0o600), disk.Sync(part)); err != nil {
		return err
	}
	return errors.Join(os.Rename(part, filepath.Join(dir, tokenFile)), disk.Sync(dir))
}

// database copies the source to the work directory.
func (p *Pod) database(ctx context.Context, work string) (Database, error) {
	if p.Job.Upload || p.Job.Uploaded || p.Job.Snapshot {
		return p.snapshot(ctx, work)
	}
	from := pathsOf(p.Old, cmp.Or(p.Job.From, p.Job.Layout))
	if p.Job.Archive {
		found := Survey(ctx, p.Old, restore.Job{})
		if found.Recovery.Suffices() {
			return p.recoverDamaged(ctx, pathsOf(p.Old, found.Layout), work)
		}
		if !found.Sound {
			return Database{}, fmt.Errorf("%w: the volume has no usable data: %s", ErrFinal, cmp.Or(found.Corrupt, found.Err, "the volume is empty"))
		}
		from = pathsOf(p.Old, found.Layout)
	}
	if p.Job.Damaged {
		p.RemoveDraft()
		return p.recoverDamaged(ctx, from, work)
	}
	received, _ := filepath.Glob(filepath.Join(from.Data, "member", "snap", "*.snap.db"))
	if err := p.checkFilesFit(append(received, databaseIn(from.Data))...); err != nil {
		return Database{}, err
	}
	return Replay(ctx, Source{Paths: from, Etcd: p.Programs.Etcd, Work: work, Draft: p.draft()})
}

// target describes the member that this pod creates. If the job has no peer URLs, they are derived from the membership in the database.
func (p *Pod) target(database string) (Target, error) {
	if len(p.Job.Member.PeerURLs) == 0 {
		if err := p.addURLs(database); err != nil {
			return Target{}, err
		}
	}
	t := Target{Paths: pathsOf(p.New, p.Job.Layout), Token: p.Job.Token, Etcdutl: p.Programs.Etcdutl, Published: p.Job.Published,
		BootstrapToken: p.Job.BootstrapToken, Member: Member{p.Job.Member.Name, p.Job.Member.PeerURLs}}
	for _, m := range p.Job.Members {
		t.Members = append(t.Members, Member{m.Name, m.PeerURLs})
	}
	return t, nil
}

// etcdVersion returns the whole version of the etcd program, or an empty string if the program does not print a version.
func (p Programs) etcdVersion(ctx context.Context) string {
	out, _ := exec.CommandContext(ctx, p.Etcd, "--version").Output()
	first, _, _ := strings.Cut(string(out), "\n")
	_, version, _ := strings.Cut(first, "Version: ")
	return strings.TrimSpace(version)
}
