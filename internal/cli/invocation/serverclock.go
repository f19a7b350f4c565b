package invocation

import (
	"net/http"
	"sync/atomic"
	"time"
)

// serverClock holds how far the API server's clock is ahead of the local one, taken from the dates of its responses.
type serverClock struct{ ahead atomic.Int64 }

// ServerNow returns the current time by the API server's clock, accurate to about a second, because a laptop's clock can be wrong.
// Before the first response it is the local time.
func (f *Factory) ServerNow() time.Time { return f.Now().Add(time.Duration(f.clock.ahead.Load())) }

// watchClock wraps a transport so that each response updates the clock.
func (f *Factory) watchClock(transport http.RoundTripper) http.RoundTripper {
	return &clockWatcher{RoundTripper: transport, factory: f}
}

type clockWatcher struct {
	http.RoundTripper
	factory *Factory
}

func (w *clockWatcher) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := w.RoundTripper.RoundTrip(request)
	if err == nil && response != nil {
		if date, err := http.ParseTime(response.Header.Get("Date")); err == nil {
			w.factory.clock.ahead.Store(int64(date.Sub(w.factory.Now())))
		}
	}
	return response, err
}

// WrappedRoundTripper lets client-go find the inner transport.
func (w *clockWatcher) WrappedRoundTripper() http.RoundTripper { return w.RoundTripper }
