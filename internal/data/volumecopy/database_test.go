package volumecopy

import (
	"errors"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"go.etcd.io/bbolt"
)

// TestCheckInUse runs on a fake clock.
func TestCheckInUse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log, data := newPair(t), newPair(t)
		write(t, data.Source, "earlier/db", nil)
		write(t, data.Source, "snap/db", nil)
		c, noRequest := open(t, log, data), func() string { return "" }
		if err := c.CheckInUse(t.Context(), noRequest); !errors.Is(err, errNoData) || !Failure(err).Final {
			t.Errorf("with stale databases: %v", err)
		}
		if err := c.CheckInUse(t.Context(), func() string { return "uid" }); err != nil {
			t.Errorf("restarted after the member has stopped: %v", err)
		}
		checked := make(chan error, 1)
		go func() { checked <- c.CheckInUse(t.Context(), noRequest) }()
		time.Sleep(lockTimeout / 2)
		db, err := bbolt.Open(filepath.Join(data.Source, "snap/db"), 0o600, &bbolt.Options{Timeout: time.Second})
		must(t, err) // the check keeps no lock
		if err := errors.Join(<-checked, db.Close()); err != nil {
			t.Errorf("with an etcd that starts meanwhile: %v", err)
		}
	})
}
