package controlplane

import (
	"io"
	"net"
	"strings"
	"testing"
)

// Balance starts a TCP proxy that passes connections to the members in turn, and returns its URL.
func Balance(t testing.TB, members ...*Member) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for turn := 0; ; turn++ {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go relay(client, strings.TrimPrefix(members[turn%len(members)].URL, "https://"))
		}
	}()
	return "https://" + listener.Addr().String()
}

func relay(client net.Conn, address string) {
	defer client.Close()
	member, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	go func() {
		defer member.Close()
		_, _ = io.Copy(member, client)
	}()
	_, _ = io.Copy(client, member)
}
