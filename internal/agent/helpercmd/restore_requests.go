package helpercmd

import (
	"context"
	"os"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// serveRequests does the work of one request after the other, until the work is done or fails, or until ctx ends. A request that names another
// sender interrupts the work, because the previous sender is gone.
func serveRequests(ctx context.Context, work func(context.Context, restore.Request) (isDone bool, _ error)) error {
	for last := 0; ; {
		request, err := awaitRequest(ctx, func(next restore.Request) bool { return next.Number > last })
		if err != nil {
			return err
		}
		working, stop := context.WithCancel(ctx)
		go func() {
			defer stop()
			_, _ = awaitRequest(working, func(next restore.Request) bool { return next.Number > 0 && next.Sender != request.Sender })
		}()
		isDone, err := work(working, request)
		isInterrupted := working.Err() != nil
		if stop(); !isInterrupted && (isDone || err != nil) {
			return err
		}
		last = request.Number
	}
}

// awaitRequest returns the controller's request as soon as the request is wanted.
func awaitRequest(ctx context.Context, isWanted func(restore.Request) bool) (restore.Request, error) {
	return helperpod.Await(ctx, helperpod.Inbox(os.Getenv(restore.RequestVariable)), helperpod.Decode[restore.Request], isWanted)
}
