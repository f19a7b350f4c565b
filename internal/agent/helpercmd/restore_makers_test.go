package helpercmd

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// runningTarget is a target's Maker, and the port of its sender.
type runningTarget struct {
	t        *testing.T
	dir      string
	listener net.Listener
	ended    chan error
}

func startTarget(t *testing.T, within string) *runningTarget {
	r := &runningTarget{t: t, dir: t.TempDir(), ended: make(chan error, 1)}
	cert, key, certErr := transfer.NewCertificate(time.Now())
	var err error
	r.listener, err = net.Listen("tcp", "127.0.0.1:0")
	err = errors.Join(err, certErr, os.WriteFile(r.file(transfer.CertFile), cert, 0o600), os.WriteFile(r.file(transfer.KeyFile), key, 0o600))
	if err := errors.Join(err, os.Mkdir(r.file("data"), 0o700)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = r.listener.Close() })
	t.Setenv(restore.RequestVariable, r.file("request"))
	_, port, _ := net.SplitHostPort(r.listener.Addr().String())
	cmd := newRestoreCommand()
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetArgs([]string{"target", "--new", r.dir, "--certificate", r.dir, "--result", r.file("result"), "--port", port, "--within", within})
	go func() { r.ended <- cmd.ExecuteContext(t.Context()) }()
	return r
}

func (r *runningTarget) file(name string) string { return filepath.Join(r.dir, name) }

func (r *runningTarget) request(request restore.Request) {
	request.Job = restore.Job{Token: "task", Layout: restore.Layout{Data: "data/etcd"}}
	text, _ := json.Marshal(request)
	if err := os.WriteFile(r.file("request"), text, 0o600); err != nil {
		r.t.Fatal(err)
	}
}

func (r *runningTarget) wantFailure(isFinal bool, words string) {
	r.t.Helper()
	err := <-r.ended
	text, _ := os.ReadFile(r.file("result"))
	var made restore.Made
	if json.Unmarshal(text, &made) != nil || err == nil || made.Final != isFinal || !strings.Contains(made.Err, words) {
		r.t.Errorf("want %q: %v; the result is %s", words, err, text)
	}
}

// TestBlockedTransfer has a sender that never responds. The failure names the label that a network policy must allow.
func TestBlockedTransfer(t *testing.T) {
	r := startTarget(t, "100ms")
	r.request(restore.Request{Number: 1, Work: restore.Try, Sender: "127.0.0.1"})
	r.wantFailure(true, "allow this port between pods with the label app.kubernetes.io/component=etcd-restore")
}

// TestTargetTakesRequests lets one pod wait for its sender, copy a draft, and begin the build.
func TestTargetTakesRequests(t *testing.T) {
	r, server := startTarget(t, "1m"), &transfer.Server{}
	config, err := transfer.Config(r.dir)
	if err := errors.Join(err, os.WriteFile(r.file("source"), []byte("no database"), 0o600)); err != nil {
		t.Fatal(err)
	}
	go func() { _ = server.Serve(t.Context(), r.listener, config) }()
	server.OfferDraft(r.file("source"))
	r.request(restore.Request{Number: 1, Work: restore.Try})
	time.Sleep(100 * time.Millisecond)
	r.request(restore.Request{Number: 2, Work: restore.Try, Sender: "127.0.0.1", Draft: true})
	for draft := []byte{}; string(draft) != "no database"; draft, _ = os.ReadFile(r.file("data/.etcdmember-draft")) {
		select {
		case err := <-r.ended:
			t.Fatalf("the pod has ended without a draft: %v", err)
		case <-time.After(50 * time.Millisecond):
		}
	}
	if _, err := server.Offer(t.Context(), r.file("source")); err != nil {
		t.Fatal(err)
	}
	r.request(restore.Request{Number: 3, Work: restore.Build, Sender: "127.0.0.1"})
	r.wantFailure(true, "invalid database")
	if _, err := os.Stat(r.file("data/.etcdmember-draft")); err == nil {
		t.Error("the draft is left on the new volume")
	}
}

// TestNewSenderInterruptsWork checks that a pod does not keep waiting for a sender that is gone.
func TestNewSenderInterruptsWork(t *testing.T) {
	r := &runningTarget{t: t, dir: t.TempDir()}
	t.Setenv(restore.RequestVariable, r.file("request"))
	r.request(restore.Request{Number: 1, Sender: "lost"})
	err := serveRequests(t.Context(), func(ctx context.Context, request restore.Request) (bool, error) {
		if request.Sender == "lost" {
			r.request(restore.Request{Number: 2, Sender: "new"})
			<-ctx.Done()
		}
		return true, ctx.Err()
	})
	if err != nil {
		t.Errorf("got %v, want the result of the second request", err)
	}
}
