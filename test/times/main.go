// Command times runs a command that prints `go test -json` events, and reports the duration and the CPU load of each test. With -events and
// -cpu, the input comes from files instead.
package main

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"time"
)

func main() {
	events := flag.String("events", "", "a file of `go test -json`, instead of a command to run")
	cpu := flag.String("cpu", "", "a file with a sample a second: Unix time, busy and idle jiffies")
	least := flag.Duration("least", time.Second, "leave out tests that took less")
	flag.Parse()
	if err := run(*events, *cpu, *least, flag.Args()); err != nil {
		fmt.Fprintf(os.Stderr, "times: %v\n", err)
		os.Exit(1)
	}
}

func run(events, cpu string, least time.Duration, command []string) error {
	if events == "" && len(command) == 0 {
		return fmt.Errorf("nothing to measure: give a command such as 'go test -json ./...', or -events")
	}
	t := newTable(least)
	if events == "" {
		failed := t.measure(command)
		fmt.Print(t)
		return failed
	}
	for file, read := range map[string]func(io.Reader) error{events: t.readEvents, cpu: t.readSamples} {
		if file == "" {
			continue
		}
		f, err := os.Open(file)
		if err != nil {
			return err
		}
		err = read(f)
		_ = f.Close()
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
	}
	fmt.Print(t)
	return nil
}

// measure runs the command, prints the test output, and samples the CPU every second.
func (t *table) measure(command []string) error {
	ctx, cancel := context.WithCancel(context.Background())
	var sampling sync.WaitGroup
	sampling.Go(func() {
		for ctx.Err() == nil {
			if s, err := sampleNow(); err == nil {
				t.samples = append(t.samples, s)
			}
			select {
			case <-ctx.Done():
			case <-time.After(time.Second):
			}
		}
	})
	defer func() { cancel(); sampling.Wait() }()
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	t.print = os.Stdout
	read := t.readEvents(bufio.NewReader(out))
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("%s: %w", command[0], err)
	}
	return read
}
