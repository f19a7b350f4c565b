package agent

import (
	"context"
	"encoding/json"
	"os"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

// requestInterval is the time between two reads of the file with the controller's request.
const requestInterval = 50 * time.Millisecond

// serveRequests does the work of one request after the other, until the work is done or fails, or until ctx ends. A request that names another
// sender interrupts the work, because the previous sender is gone.
func serveRequests(ctx context.Context, work func(context.Context, restore.Request) (isDone bool, _ error)) error {
	for last := 0; ; {
		request, ok := awaitRequest(ctx, func(next restore.Request) bool { return next.Number > last })
		if !ok {
			return context.Cause(ctx)
		}
		working, stop := context.WithCancel(ctx)
		go func() {
			defer stop()
			awaitRequest(working, func(next restore.Request) bool { return next.Sender != request.Sender })
		}()
		isDone, err := work(working, request)
		isInterrupted := working.Err() != nil
		if stop(); !isInterrupted && (isDone || err != nil) {
			return err
		}
		last = request.Number
	}
}

// awaitRequest returns the controller's request as soon as the request is wanted. ok is false if ctx ends first.
func awaitRequest(ctx context.Context, isWanted func(restore.Request) bool) (_ restore.Request, ok bool) {
	for ; ctx.Err() == nil; sleep.For(ctx, requestInterval) {
		var request restore.Request
		text, err := os.ReadFile(os.Getenv(restore.RequestVariable))
		if err == nil && json.Unmarshal(text, &request) == nil && isWanted(request) {
			return request, true
		}
	}
	return restore.Request{}, false
}
