package explore

import (
	"io"
	"net"
	"net/url"
	"sync"
	"testing"
	"time"
)

// slowRoundTrip is the time that a slow route adds to each round trip, as between continents or through a VPN.
const slowRoundTrip = 400 * time.Millisecond

// startSlowRoute starts a proxy on loopback for a server, and returns the URL through that proxy. The proxy ends with the test.
func startSlowRoute(t *testing.T, server string) string {
	t.Helper()
	target, err := url.Parse(server)
	if err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go forwardSlowly(client, target.Host)
		}
	}()
	return target.Scheme + "://" + listener.Addr().String()
}

func forwardSlowly(client net.Conn, address string) {
	defer client.Close()
	time.Sleep(slowRoundTrip) // TCP's handshake takes one round trip.
	server, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	var wg sync.WaitGroup
	wg.Go(func() { copyLate(server, client) })
	wg.Go(func() { copyLate(client, server) })
	wg.Wait()
}

// copyLate delays each piece of data by half a round trip, without limiting the bandwidth. It closes the destination at the end.
func copyLate(to io.WriteCloser, from io.Reader) {
	type piece struct {
		data []byte
		due  time.Time
	}
	pieces := make(chan piece, 1024)
	go func() {
		defer close(pieces)
		for {
			buffer := make([]byte, 32<<10)
			n, err := from.Read(buffer)
			if pieces <- (piece{buffer[:n], time.Now().Add(slowRoundTrip / 2)}); err != nil {
				return
			}
		}
	}()
	for p := range pieces {
		time.Sleep(time.Until(p.due))
		_, _ = to.Write(p.data) // After an error, the other direction ends the connection.
	}
	_ = to.Close()
}
