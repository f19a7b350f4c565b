package helperpod

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
)

func TestAwaitSkipsOtherRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		type request struct{ Number int }
		file := filepath.Join(t.TempDir(), "request")
		go func() {
			for _, text := range []string{"turn:disk", `{"Number":1}`, `{"Number":7,`, `{"Number":2}` + "\n"} {
				time.Sleep(time.Second)
				if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
					t.Error(err)
				}
			}
		}()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if got, err := Await(ctx, Inbox(file), Decode[request], func(r request) bool { return r.Number > 1 }); got.Number != 2 || err != nil {
			t.Errorf("got %v and %v, want request 2", got, err)
		}
		if _, err := Await(ctx, Inbox(file), Decode[request], func(r request) bool { return r.Number > 2 }); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("without a wanted request, got %v", err)
		}
	})
}
