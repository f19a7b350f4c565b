package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// localWithin is how soon three members on this machine must serve.
const localWithin = time.Minute

// local is an etcd of three members that run as processes on this machine.
type local struct {
	dir       string
	endpoints []string
	members   []*exec.Cmd
}

// showLocal shows the health of an etcd that needs no Kubernetes.
func (d *demo) showLocal(ctx context.Context) error {
	d.say("Build etcd, run three members on this machine, and query them")
	members, err := d.startLocal(ctx)
	defer members.stop()
	if err != nil {
		return err
	}
	return members.show(ctx, d)
}

// startLocal builds an etcd with the flags that the lab uses, so that the lab finds its packages in Go's build cache, and starts three
// members. The caller stops them, also after an error.
func (d *demo) startLocal(ctx context.Context) (*local, error) {
	l := &local{}
	etcd, err := filepath.Abs(filepath.Join("bin", "demo-etcd"))
	if err != nil {
		return l, err
	}
	if err := d.quiet(ctx, nil, "go", "build", "-C", "test/lab/bin/etcd37", "-trimpath", "-ldflags=-s -w", "-o", etcd, "go.etcd.io/etcd/server/v3"); err != nil {
		return l, err
	}
	if l.dir, err = os.MkdirTemp("", "etcdmember-demo-"); err != nil {
		return l, err
	}
	log, err := os.Create(l.log())
	if err != nil {
		return l, err
	}
	defer log.Close()
	addresses, err := freeAddresses(2 * replicas)
	if err != nil {
		return l, err
	}
	var peers []string
	for i, address := range addresses[replicas:] {
		peers = append(peers, fmt.Sprintf("local-%d=http://%s", i, address))
	}
	for i := range replicas {
		name, peer, _ := strings.Cut(peers[i], "=")
		client := "http://" + addresses[i]
		cmd := exec.CommandContext(ctx, etcd, "--name="+name, "--data-dir="+filepath.Join(l.dir, name), "--log-level=warn",
			"--listen-client-urls="+client, "--advertise-client-urls="+client,
			"--listen-peer-urls="+peer, "--initial-advertise-peer-urls="+peer, "--initial-cluster="+strings.Join(peers, ","))
		cmd.Stdout, cmd.Stderr = log, log
		if err := cmd.Start(); err != nil {
			return l, fmt.Errorf("can't start etcd: %w", err)
		}
		l.members, l.endpoints = append(l.members, cmd), append(l.endpoints, client)
	}
	return l, nil
}

func (l *local) log() string { return filepath.Join(l.dir, "etcd.log") }

// show waits until the members serve, and shows their status.
func (l *local) show(ctx context.Context, d *demo) error {
	command := []string{"kubectl-etcdmember", "status", "--endpoints", strings.Join(l.endpoints, ",")}
	healthy := func(s status) bool { return s.Verdict == "Healthy" && len(s.Members) == replicas }
	if _, err := poll(ctx, command, "be healthy", localWithin, healthy); err != nil {
		log, _ := os.ReadFile(l.log())
		return fmt.Errorf("%w\n%s", err, log)
	}
	return d.show(ctx, command[0], command[1:]...)
}

// stop ends the members and deletes their data.
func (l *local) stop() {
	for _, m := range l.members {
		_ = m.Process.Kill()
		_ = m.Wait()
	}
	l.members = nil
	_ = os.RemoveAll(l.dir)
}

// freeAddresses are addresses on this machine where nothing listens.
func freeAddresses(n int) ([]string, error) {
	var free []string
	for range n {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, fmt.Errorf("can't find a free port: %w", err)
		}
		defer l.Close() // when all are found, so that they differ
		free = append(free, l.Addr().String())
	}
	return free, nil
}
