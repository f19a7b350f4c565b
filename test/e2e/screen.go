package e2e

import (
	"io"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// OnTerminal returns what a function writes to a terminal with that many columns, without colours.
func OnTerminal(t *testing.T, columns uint16, write func(terminal io.Writer)) string {
	t.Helper()
	user, program := OpenTerminal(t)
	defer user.Close()
	if err := setColumns(program, columns); err != nil {
		t.Fatal(err)
	}
	shown := make(chan []byte)
	go func() {
		text, _ := io.ReadAll(user) // Reading ends with an error when the other end is closed.
		shown <- text
	}()
	write(program)
	program.Close()
	return screen.Plain(strings.ReplaceAll(string(<-shown), "\r", ""))
}
