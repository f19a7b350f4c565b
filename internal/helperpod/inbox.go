package helperpod

import (
	"context"
	"encoding/json"
	"os"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

// inboxInterval is the time between two reads of an Inbox.
const inboxInterval = 20 * time.Millisecond

// Inbox is the file in which the agent finds the controller's latest request.
type Inbox string

// Text returns the request. An unreadable file counts as no request.
func (i Inbox) Text() string {
	text, _ := os.ReadFile(string(i))
	return strings.TrimSpace(string(text))
}

// Decode returns a request in JSON. It returns the zero value if there is no such request.
func Decode[T any](text string) (request T) {
	if json.Unmarshal([]byte(text), &request) != nil {
		return *new(T)
	}
	return request
}

// Await returns the first request that is wanted. parse turns the text into a request.
func Await[T any](ctx context.Context, i Inbox, parse func(string) T, isWanted func(T) bool) (T, error) {
	for ; ctx.Err() == nil; sleep.For(ctx, inboxInterval) {
		if request := parse(i.Text()); isWanted(request) {
			return request, nil
		}
	}
	return *new(T), context.Cause(ctx)
}
