package cli

import (
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// TestOneConnection: requests that begin together make one handshake, and are still served at the same time.
func TestOneConnection(t *testing.T) {
	const requests = 7
	var connections atomic.Int32
	var arrived, ended sync.WaitGroup
	arrived.Add(requests)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { arrived.Done(); arrived.Wait() }))
	server.EnableHTTP2 = true
	server.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			connections.Add(1)
		}
	}
	server.StartTLS()
	defer server.Close()
	client, start := &http.Client{Transport: new(firstConnection).share(server.Client().Transport)}, time.Now()
	for range requests {
		ended.Go(func() {
			response, err := client.Get(server.URL)
			if err != nil {
				t.Error(err)
				return
			}
			_ = response.Body.Close()
		})
	}
	ended.Wait()
	if n := connections.Load(); n != 1 && time.Since(start) < connectionPatience {
		t.Errorf("%d connections, want 1", n)
	}
}

// dialTimeout is a transport that gets no connection.
type dialTimeout time.Duration

func (d dialTimeout) RoundTrip(*http.Request) (*http.Response, error) {
	time.Sleep(time.Duration(d))
	return nil, errors.New("no connection")
}

func TestNoConnection(t *testing.T) {
	for timeout, want := range map[time.Duration]time.Duration{0: 0, time.Minute: time.Minute + connectionPatience} {
		synctest.Test(t, func(t *testing.T) {
			transport, start := new(firstConnection).share(dialTimeout(timeout)), time.Now()
			var ended sync.WaitGroup
			for range 3 {
				ended.Go(func() {
					if response, err := transport.RoundTrip(new(http.Request)); err == nil {
						_ = response.Body.Close()
						t.Error("no error")
					}
				})
			}
			ended.Wait()
			if took := time.Since(start); took != want {
				t.Errorf("it took %s, want %s", took, want)
			}
		})
	}
}
