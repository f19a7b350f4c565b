package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/spf13/cobra"
)

// wrapper starts etcd when the sidecar has made its data directory ready.
type wrapper struct {
	client
	sidecar string
	port    int
	binary  string

	ready atomic.Bool
	stop  context.CancelFunc
}

// The intervals between linearizable reads from etcd, and between status queries to the sidecar.
const (
	readEvery = 2 * time.Second
	askEvery  = 500 * time.Millisecond
)

func wrapperCommand() *cobra.Command {
	w := &wrapper{}
	command := &cobra.Command{
		Use:   "start-etcd",
		Short: "Start etcd when the sidecar is ready for it",
		Args:  cobra.NoArgs,
		RunE:  func(command *cobra.Command, _ []string) error { return w.run(command.Context()) },
	}
	w.flags(command)
	f := command.Flags()
	f.StringVar(&w.sidecar, "backup-restore-host-port", "", "where the sidecar serves")
	f.IntVar(&w.port, "etcd-wrapper-port", 9095, "port to serve /readyz and /stop on")
	f.StringVar(&w.binary, "etcd", "/usr/local/bin/etcd", "etcd itself")
	return command
}

func (w *wrapper) run(ctx context.Context) error {
	ctx, w.stop = context.WithCancel(ctx)
	defer w.stop()
	mux := http.NewServeMux()
	mux.HandleFunc("GET /readyz", func(rw http.ResponseWriter, _ *http.Request) {
		if !w.ready.Load() {
			rw.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	mux.HandleFunc("POST /stop", func(http.ResponseWriter, *http.Request) { w.stop() })
	go func() {
		log.Print(http.ListenAndServe(fmt.Sprintf(":%d", w.port), mux))
		w.stop()
	}()
	if err := w.initialize(ctx); err != nil {
		return err
	}
	conf, err := w.ask(ctx, "/config")
	if err != nil {
		return err
	}
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("finding where to write etcd's configuration: %w", err)
	}
	file := filepath.Join(filepath.Dir(self), "etcd.conf.yaml")
	if err := os.WriteFile(file, []byte(conf), 0o600); err != nil {
		return fmt.Errorf("writing etcd's configuration: %w", err)
	}
	go w.read(ctx)
	command := exec.CommandContext(ctx, w.binary, "--config-file="+file)
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	command.SysProcAttr = dieWithParent()
	// On SIGTERM, a leader transfers leadership before exiting.
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGTERM) }
	command.WaitDelay = 25 * time.Second
	log.Printf("starting etcd with %s", file)
	if err := command.Run(); err != nil && ctx.Err() == nil {
		return err
	}
	return nil
}

// initialize requests initialization from the sidecar until the data directory is ready.
func (w *wrapper) initialize(ctx context.Context) error {
	last := ""
	for {
		state, err := w.ask(ctx, "/initialization/status")
		if err != nil {
			state = err.Error()
		}
		if state != last {
			log.Printf("the sidecar says: %s", state)
			last = state
		}
		switch state {
		case initNew, initFailed:
			if _, err := w.ask(ctx, "/initialization/start?mode=full"); err != nil {
				log.Print(err)
			}
		case initSuccessful:
			return nil
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(askEvery):
		}
	}
}

func (w *wrapper) ask(ctx context.Context, path string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+w.sidecar+path, nil)
	if err != nil {
		return "", fmt.Errorf("asking the sidecar: %w", err)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", fmt.Errorf("asking the sidecar: %w", err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return "", fmt.Errorf("asking the sidecar for %s: %w", path, err)
	}
	if response.StatusCode != http.StatusOK {
		return "", errors.New(response.Status + ": " + string(text))
	}
	return strings.TrimSpace(string(text)), nil
}

// read finds out whether etcd is ready.
func (w *wrapper) read(ctx context.Context) {
	c, err := w.connect(w.endpoint)
	if err != nil {
		log.Print(err)
		w.stop()
		return
	}
	for {
		_, err := c.LinearizableRead(ctx)
		if was := w.ready.Swap(err == nil); was != (err == nil) {
			log.Printf("ready: %t: %v", err == nil, err)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(readEvery):
		}
	}
}
