// Command measure runs commands in turn, and prints the duration and peak memory of each as JSON.
//
// This is a separate program for two reasons. First, a benchmark can run commands in another environment without measuring the time to
// enter that environment. Second, the kernel includes the parent's memory at the time of the fork in a command's peak. The parent must
// therefore be smaller than the commands, and a benchmark with 10,000 objects is not.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"time"
)

// turn is the result of one run of a command.
type turn struct {
	Command         []string
	Seconds, MiB    float64
	ExitCode        int
	Standard, Error string
}

func main() {
	n := flag.Int("n", 1, "how many times each command gets its turn")
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), `usage: echo '[["COMMAND", "ARGUMENT"], ["COMMAND"]]' | measure [-n TIMES]`)
		flag.PrintDefaults()
	}
	flag.Parse()
	if err := measure(os.Stdin, *n, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "measure:", err)
		os.Exit(1)
	}
}

func measure(in io.Reader, n int, out io.Writer) error {
	var commands [][]string
	if err := json.NewDecoder(in).Decode(&commands); err != nil {
		return fmt.Errorf("reading the commands, a list of lists of strings as JSON: %w", err)
	}
	turns := []turn{}
	for range n {
		for _, c := range commands {
			t, err := run(c)
			if err != nil {
				return err
			}
			turns = append(turns, t)
		}
	}
	return json.NewEncoder(out).Encode(turns)
}

func run(command []string) (turn, error) {
	if len(command) == 0 {
		return turn{}, errors.New("a command is empty")
	}
	var out, complaint bytes.Buffer
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stdout, cmd.Stderr = &out, &complaint
	start := time.Now()
	err := cmd.Run()
	took := time.Since(start)
	if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
		return turn{}, fmt.Errorf("running %v: %w", command, err)
	}
	usage, ok := cmd.ProcessState.SysUsage().(*syscall.Rusage)
	if !ok {
		return turn{}, errors.New("this system does not tell how much memory a process had")
	}
	return turn{
		Command: command, Seconds: took.Seconds(), MiB: float64(usage.Maxrss) / 1024,
		ExitCode: cmd.ProcessState.ExitCode(), Standard: out.String(), Error: complaint.String(),
	}, nil
}
