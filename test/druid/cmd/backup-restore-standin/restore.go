package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// loopback is the client URL of the temporary etcd to which delta snapshots are applied.
const loopback = "http://127.0.0.1:2379"

// restorer makes a data directory of the last full snapshot and all later deltas.
type restorer struct {
	store
	dataDir, temp        string
	name, initialCluster string
	peerURLs             []string
}

func restoreCommand() *cobra.Command {
	r := &restorer{}
	command := &cobra.Command{
		Use:   "restore",
		Short: "Restore the latest backup to a data directory",
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			if err := r.run(command.Context()); err != nil {
				// Use the wording and format of the real sidecar, because the caller parses the reason from this line.
				fmt.Fprintf(os.Stderr, "time=%q level=fatal msg=%q\n", time.Now().UTC().Format(time.RFC3339), "Failed to restore snapshot: "+err.Error())
				os.Exit(1)
			}
			return nil
		},
	}
	r.store.flags(command)
	f := command.Flags()
	f.StringVar(&r.dataDir, "data-dir", "default.etcd", "etcd's data directory, which must not exist")
	f.StringVar(&r.temp, "restoration-temp-snapshots-dir", "default.restoration.tmp", "directory for snapshots")
	f.StringVar(&r.name, "name", "default", "name of the member")
	f.StringVar(&r.initialCluster, "initial-cluster", "default=http://localhost:2380", "the members")
	f.StringArrayVar(&r.peerURLs, "initial-advertise-peer-urls", []string{"http://localhost:2380"}, "peer URLs of the member")
	f.String("snapstore-temp-directory", "", "not used")
	f.Int64("embedded-etcd-quota-bytes", 0, "not used")
	return command
}

func (r *restorer) run(ctx context.Context) error {
	all, err := r.list()
	if err != nil {
		return err
	}
	if len(all) == 0 {
		fmt.Fprintln(os.Stderr, `level=info msg="No base snapshot found. Will do nothing."`)
		return nil
	}
	if err := os.MkdirAll(r.temp, 0o700); err != nil {
		return err
	}
	defer os.RemoveAll(r.temp)
	full := filepath.Join(r.temp, "full.db")
	content, err := readSnapshot(all[0].path)
	if err == nil {
		err = os.WriteFile(full, content, 0o600)
	}
	if err != nil {
		return fmt.Errorf("failed to fetch the base snapshot: %w", err)
	}
	out, err := exec.CommandContext(ctx, "etcdutl", "snapshot", "restore", full, "--data-dir="+r.dataDir, "--name="+r.name, "--initial-cluster="+r.initialCluster,
		"--initial-advertise-peer-urls="+strings.Join(r.peerURLs, ",")).CombinedOutput()
	if err != nil {
		lines := strings.Split(strings.TrimSpace(string(out)), "\n")
		return fmt.Errorf("failed to restore from the base snapshot: %w: %s", err, lines[len(lines)-1])
	}
	if len(all) == 1 {
		return nil
	}
	return r.apply(ctx, all[1:])
}

// apply writes deltas to an etcd on loopback.
func (r *restorer) apply(ctx context.Context, deltas []snapshot) (err error) {
	etcd := exec.CommandContext(ctx, "etcd", "--data-dir="+r.dataDir, "--listen-client-urls="+loopback, "--advertise-client-urls="+loopback,
		"--listen-peer-urls=http://127.0.0.1:0", "--unsafe-no-fsync", "--log-level=error")
	etcd.Stdout, etcd.Stderr = os.Stderr, os.Stderr
	if err := etcd.Start(); err != nil {
		return err
	}
	defer func() {
		if stopped := errors.Join(etcd.Process.Signal(syscall.SIGTERM), etcd.Wait()); err == nil && etcd.ProcessState.ExitCode() > 0 {
			err = stopped
		}
	}()
	c, err := clientv3.New(clientv3.Config{Endpoints: []string{loopback}})
	if err != nil {
		return err
	}
	defer c.Close()
	for _, delta := range deltas {
		if err := applyDelta(ctx, c, delta); err != nil {
			return err
		}
	}
	return nil
}

func applyDelta(ctx context.Context, c *clientv3.Client, delta snapshot) error {
	name := filepath.Base(delta.path)
	events, err := readDelta(delta.path)
	if err != nil {
		return fmt.Errorf("failed to read events data from delta snapshot %s : %w", name, err)
	}
	now, err := c.Get(ctx, "foo")
	if err != nil {
		return err
	}
	if now.Header.GetRevision() >= delta.last {
		return nil // the full snapshot was taken a little later than its name says
	}
	var writes []clientv3.Op
	for i, e := range events {
		kv := e.Event.Kv
		if kv.GetModRevision() <= now.Header.GetRevision() {
			continue // the full snapshot has it
		}
		if e.Event.Type == clientv3.EventTypeDelete {
			writes = append(writes, clientv3.OpDelete(string(kv.GetKey())))
		} else {
			writes = append(writes, clientv3.OpPut(string(kv.GetKey()), string(kv.GetValue())))
		}
		if i+1 == len(events) || events[i+1].Event.Kv.GetModRevision() != kv.GetModRevision() {
			if _, err := c.Txn(ctx).Then(writes...).Commit(); err != nil {
				return fmt.Errorf("failed to apply events to etcd for delta snapshot %s : %w", name, err)
			}
			writes = nil
		}
	}
	if now, err = c.Get(ctx, "foo"); err != nil {
		return err
	}
	if got := now.Header.GetRevision(); got != delta.last {
		return fmt.Errorf("snapshot revision verification failed for delta snapshot %s : mismatched event revision while applying delta snapshot, expected %d but applied %d ", name, delta.last, got)
	}
	return nil
}
