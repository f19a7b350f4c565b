package sharedflags

import (
	"errors"
	"fmt"
	"time"

	prometheus "github.com/prometheus/common/model"
	"github.com/spf13/pflag"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
)

// Before is the flag --before.
type Before struct {
	// Text is what the user has typed. Time is zero without the flag.
	Text string
	Time time.Time
	now  func() time.Time
}

func (b *Before) Add(fs *pflag.FlagSet, f *invocation.Factory) {
	b.now = f.ServerNow
	fs.Var(b, "before", "Choose among the snapshots from before this `TIME`, such as 2026-12-21T14:30:00Z, or of more than this age, such as 90m or 2d. "+
		"The times in the file names count. Requires a directory in a bucket or on a PVC.")
}

// String returns the time even for an age, so that a printed command chooses the same snapshot later.
func (b *Before) String() string {
	if b.Time.IsZero() {
		return ""
	}
	return b.Time.UTC().Format(time.RFC3339)
}

func (b *Before) Type() string { return "time" }

func (b *Before) Set(text string) error {
	now := b.now()
	at, err := time.Parse(time.RFC3339, text)
	if err != nil {
		age, err := prometheus.ParseDuration(text)
		if err != nil || age <= 0 {
			return errors.New("use a time with its zone, such as 2026-12-21T14:30:00Z, or an age, such as 90m or 2d")
		}
		at = now.Add(-time.Duration(age))
	}
	switch {
	case at.After(now.Add(time.Minute)): // A wrong zone would select the very snapshot that the user wants to avoid.
		return fmt.Errorf("that time is in the future. The time now is %s", now.UTC().Format(time.RFC3339))
	case at.Unix() <= 0:
		return errors.New("that time is before 1970")
	}
	b.Text, b.Time = text, at.UTC().Truncate(time.Second)
	return nil
}

// Check refuses the flag for a location without snapshots to choose from. Whether a local path is a file is checked when it is read.
func (b *Before) Check(at location.Location) error {
	switch _, file := at.Split(); {
	case b.Time.IsZero():
	case at.Kind == location.Backup:
		return errors.New("--before does not work with the backup store of etcd-druid, from which only the latest backup can be read")
	case at.Kind != location.Bucket && at.Kind != location.Claim && at.Kind != location.File:
		return fmt.Errorf("--before needs a directory with snapshots in --from: %s or %s", location.Bucket, location.Claim)
	case file != "":
		return snapshots.ErrBeforeFile
	}
	return nil
}
