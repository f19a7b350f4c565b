package agent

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

// TestTrial: a pod listens only if it has reached its peer. Otherwise it fails for good, and names the label that a network policy must allow.
func TestTrial(t *testing.T) {
	dir := t.TempDir()
	cert, key, err := transfer.NewCertificate(time.Now())
	err = errors.Join(err, os.WriteFile(filepath.Join(dir, transfer.CertFile), cert, 0o600), os.WriteFile(filepath.Join(dir, transfer.KeyFile), key, 0o600))
	config, configErr := transfer.Config(dir)
	if err := errors.Join(err, configErr); err != nil {
		t.Fatal(err)
	}
	listen := func() net.Listener {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = l.Close() })
		return l
	}
	// own is taken, so that the command ends when it tries to listen there.
	silent, serving, own := listen(), listen(), listen()
	go func() { _ = transfer.Serve(t.Context(), serving, config, os.DevNull) }()
	for _, c := range []struct {
		peer          net.Listener
		within, words string
		final         bool
	}{
		{silent, "100ms", "allow this port between pods with the label app.kubernetes.io/component=etcd-restore", true},
		{serving, "1m", "address already in use", false},
	} {
		result, cmd := filepath.Join(t.TempDir(), "result"), newRestoreCommand()
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetArgs([]string{"trial", "--job={}", "--new", dir, "--certificate", dir, "--result", result, "--address", own.Addr().String(), "--peer", c.peer.Addr().String(), "--within", c.within})
		err := cmd.ExecuteContext(context.WithoutCancel(t.Context()))
		text, _ := os.ReadFile(result)
		var made restore.Made
		if json.Unmarshal(text, &made) != nil || err == nil || made.Final != c.final || !strings.Contains(made.Err, c.words) {
			t.Errorf("want %q: %v; the result is %s", c.words, err, text)
		}
	}
}

// TestTrialTakesRequest checks that a waiting pod stops listening, and fetches the database from the address in the request.
func TestTrialTakesRequest(t *testing.T) {
	dir := t.TempDir()
	cert, key, err := transfer.NewCertificate(time.Now())
	err = errors.Join(err, os.WriteFile(filepath.Join(dir, transfer.CertFile), cert, 0o600), os.WriteFile(filepath.Join(dir, transfer.KeyFile), key, 0o600))
	peer, listenErr := net.Listen("tcp", "127.0.0.1:0")
	config, configErr := transfer.Config(dir)
	if err := errors.Join(err, listenErr, configErr); err != nil {
		t.Fatal(err)
	}
	go func() { _ = transfer.Serve(t.Context(), peer, config, filepath.Join(dir, "missing")) }()
	file, result := filepath.Join(dir, "request"), filepath.Join(dir, "result")
	t.Setenv(restore.RequestVariable, file)
	request, _ := json.Marshal(restore.TargetRequest{Job: restore.Job{Token: "task", Layout: restore.Layout{Data: "data"}}, Address: peer.Addr().String()})
	time.AfterFunc(200*time.Millisecond, func() { _ = os.WriteFile(file, request, 0o600) })

	// The second run is a restarted container, whose peer is gone.
	for _, first := range []string{peer.Addr().String(), "127.0.0.1:0"} {
		cmd := newRestoreCommand()
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetArgs([]string{"trial", "--job={}", "--certificate", dir, "--new", dir, "--result", result, "--address", "127.0.0.1:0", "--peer", first})
		if err := cmd.ExecuteContext(t.Context()); err == nil || !strings.Contains(err.Error(), "fetching the snapshot from "+peer.Addr().String()) {
			t.Errorf("got %v, want the failure of the download", err)
		}
	}
}
