package process

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	etcdclient "github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

const rootPassword = "correct horse"

// lockedCluster is a real etcd whose authentication is on.
type lockedCluster struct {
	*rawCluster
	// logins counts how often session has read the password.
	logins  atomic.Int32
	session *etcdclient.Session
}

func startLockedCluster(t *testing.T, set string, args ...string) *lockedCluster {
	t.Helper()
	c := &lockedCluster{rawCluster: startRawCluster(t, set, append(args, "--bcrypt-cost=4")...)}
	e2e.EnableAuthentication(t, c.client(), rootPassword)
	c.session = etcdclient.NewSession(func(context.Context) (etcdclient.User, error) {
		c.logins.Add(1)
		return etcdclient.User{Password: rootPassword}, nil
	})
	for _, m := range c.members {
		c.ready(m) // so it has applied the change
	}
	return c
}

func (c *lockedCluster) as(m *rawMember, session *etcdclient.Session) *etcdclient.Client {
	c.t.Helper()
	client, err := etcdclient.New(etcdclient.Config{Endpoint: m.client, Session: session, Timeout: 10 * time.Second})
	must(c.t, err)
	c.t.Cleanup(func() { _ = client.Close() })
	return client
}

func (c *lockedCluster) admin() *clientv3.Client {
	c.t.Helper()
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{c.members[0].client}, Username: "root", Password: rootPassword, Logger: zap.NewNop()})
	must(c.t, err)
	c.t.Cleanup(func() { _ = client.Close() })
	return client
}

func passwordFile(t *testing.T, password string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "password")
	must(t, os.WriteFile(path, []byte(password+"\n"), 0o600))
	return "--etcd-password-file=" + path
}

// TestLogin: every kind of request works with a password. etcd 3.5 words its denials differently than later versions.
func TestLogin(t *testing.T) {
	t.Parallel()
	sets := []string{"etcd35", "etcd37"}
	if e2e.Soaking() {
		sets = append(sets, "etcd34", "etcd36")
	}
	for _, set := range sets {
		t.Run(set, func(t *testing.T) {
			t.Parallel()
			c, ctx := startLockedCluster(t, set), t.Context()
			first := c.members[0]
			for name, request := range map[string]func(*etcdclient.Client) error{
				"status":          func(m *etcdclient.Client) error { _, err := m.Status(ctx); return err },
				"member list":     func(m *etcdclient.Client) error { _, _, err := m.MemberList(ctx, etcdclient.Linearizable); return err },
				"hash":            func(m *etcdclient.Client) error { _, err := m.HashKV(ctx, 0); return err },
				"defragmentation": func(m *etcdclient.Client) error { return m.Defragment(ctx, 20*time.Second) },
				"alarms":          func(m *etcdclient.Client) error { _, err := m.DisarmNoSpace(ctx); return err },
				"write":           func(m *etcdclient.Client) error { return m.ProbeWrite(ctx, "probe") },
				"snapshot": func(m *etcdclient.Client) error {
					var b bytes.Buffer
					_, err := m.Snapshot(ctx, &b)
					return errors.Join(err, etcdclient.VerifySnapshot(&b))
				},
			} {
				// A session of its own, so that each request meets its own denial.
				session := etcdclient.NewSession(func(context.Context) (etcdclient.User, error) { return etcdclient.User{Password: rootPassword}, nil })
				if err := request(c.as(first, session)); err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}

			hash := func(when string, logins int32) {
				t.Helper()
				if _, err := c.as(first, c.session).HashKV(ctx, 0); err != nil || c.logins.Load() != logins {
					t.Fatalf("%s: %v, after %d logins, want %d", when, err, c.logins.Load(), logins)
				}
			}
			hash("at first", 1)
			hash("by another client of the session", 1)
			// That revokes the user's tokens.
			_, err := c.admin().UserChangePassword(ctx, "root", rootPassword)
			must(t, err)
			hash("with a token that is no longer valid", 2)

			c.stop(c.members[1], syscall.SIGKILL)
			c.stop(c.members[2], syscall.SIGKILL)
			hash("without a quorum, with a token from before", 2)
		})
	}
}

// TestLoginAfterRestore: a member waits for ever with a token whose raft index its new log has not reached. The session gives that token up.
func TestLoginAfterRestore(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c, ctx := startLockedCluster(t, "etcd37"), t.Context()
	admin := c.admin()
	for i := range 50 {
		_, err := admin.Put(ctx, "key", fmt.Sprint(i))
		must(t, err)
	}
	_, err := c.as(c.members[0], c.session).Status(ctx)
	must(t, err)
	for _, m := range c.members {
		c.stop(m, syscall.SIGKILL)
		must(t, errors.Join(os.RemoveAll(m.paths.Data), os.RemoveAll(m.paths.WAL)))
	}
	c.members = c.members[:1]
	c.start(c.members[0])
	c.ready(c.members[0])
	e2e.EnableAuthentication(t, c.client(), rootPassword)

	client := c.as(c.members[0], c.session)
	short, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	if _, err := client.Status(short); err == nil {
		t.Error("etcd does not wait with such a token: the session need not forget it")
	}
	// If the member notices the deadline first, it rejects the token, and the first request begins a login that it cannot finish.
	before := c.logins.Load()
	if _, err := client.Status(ctx); err != nil || c.logins.Load() != before+1 {
		t.Errorf("the next request: %v, after %d more logins, want 1", err, c.logins.Load()-before)
	}
}

// TestPluginWithPassword: what the plugin says with the password, with a wrong one and without one, of a learner, and without a quorum.
func TestPluginWithPassword(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c, ctx := startLockedCluster(t, "etcd37"), t.Context()
	right, endpoint := passwordFile(t, rootPassword), "--endpoints="+c.members[0].client
	says := func(a e2e.LiveStatus, text string) {
		t.Helper()
		if all := fmt.Sprintf("%+v", a); !strings.Contains(all, text) || strings.Contains(all, "horse") {
			t.Errorf("want %q and no password in %s", text, all)
		}
	}

	if a := c.status(right, "--hash", e2e.Patiently); a.Verdict != "Healthy" || a.Leader == "" || len(a.Findings) > 0 {
		t.Errorf("with the password: %+v", a)
	}
	for args, text := range map[string]string{
		e2e.Patiently:                  "etcd asks for a password, and none is known: give --etcd-user or --etcd-password-file",
		passwordFile(t, "wrong horse"): `etcd does not accept user "root" with the password from file `,
	} {
		a := c.status(args, e2e.Patiently)
		if a.Verdict != "Healthy" || a.Quorum.Healthy != 3 || !strings.Contains(a.Message, "etcd denies access") {
			t.Errorf("%s: %+v", args, a)
		}
		says(a, text)
	}

	e2e.Invocation{}.Run(t, "doctor", endpoint, "--user=root", e2e.Patiently).Contains(t, 0, "Healthy. 1 of 1 endpoints", "member list is unknown", "give etcd's user with --etcd-user")

	file := filepath.Join(t.TempDir(), "a.db")
	e2e.Invocation{}.Run(t, "snapshot", endpoint, "--to", file, e2e.Patiently).Contains(t, 2, "denies access", "none is known")
	e2e.Invocation{}.Run(t, "status", endpoint, "--etcd-user=root").Contains(t, 2, "standard input is not a terminal; give --etcd-password-file")
	if r := (e2e.Invocation{}).Run(t, "status", endpoint, "--etcd-user=root:horse"); r.Code != 2 || strings.Contains(r.Stderr, "horse") {
		t.Errorf("a password in an argument: %+v", r)
	}
	user, program := e2e.OpenTerminal(t)
	typing := e2e.Invocation{In: program, OnStderr: func(text string) {
		if strings.Contains(text, "Password of etcd's user root: ") {
			_, _ = user.WriteString(rootPassword + "\r")
		}
	}}
	r := typing.Run(t, "snapshot", endpoint, "--to", file, "--etcd-user=root", e2e.Patiently)
	if r.Contains(t, 0, "saved "); strings.Contains(r.Stdout+r.Stderr, "horse") {
		t.Errorf("the password is shown: %+v", r)
	}

	// A learner accepts no login, and denies its status without one.
	learner := &rawMember{name: "learner", client: "http://" + apiserver.FreePort(t), peer: "http://" + apiserver.FreePort(t)}
	learner.paths.Data = filepath.Join(c.dir, learner.name)
	var added etcdclient.Member
	e2e.Eventually(t, e2e.Settled, func() (err error) {
		added, err = c.as(c.members[0], c.session).AddLearner(ctx, []string{learner.peer})
		return err
	})
	c.members, c.args = append(c.members, learner), append(c.args, "--initial-cluster-state=existing")
	c.start(learner)
	e2e.Eventually(t, e2e.Settled, func() error {
		if a := c.status(right, e2e.Patiently); a.Member("learner").Role != "Learner" || slices.Contains(a.Codes("learner"), "MemberNotAsked") {
			return fmt.Errorf("%+v", a)
		}
		return nil
	})
	if _, err := c.as(learner, c.session).Status(ctx); !etcdclient.IsLearnerLogin(err) {
		t.Errorf("a learner without others: %v", err)
	}
	c.stop(learner, syscall.SIGKILL)
	must(t, c.as(c.members[0], c.session).RemoveMember(ctx, added.ID))
	c.members = c.members[:3]

	// No alarm keeps a user from logging in.
	admin := c.admin()
	for _, alarm := range []pb.AlarmType{pb.AlarmType_NOSPACE, pb.AlarmType_CORRUPT} {
		raise := &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: uint64(added.ID), Alarm: alarm}
		_, err := pb.NewMaintenanceClient(admin.ActiveConnection()).Alarm(ctx, raise)
		must(t, err)
		says(c.status(right, e2e.Patiently), alarm.String())
	}

	c.stop(c.members[1], syscall.SIGKILL)
	c.stop(c.members[2], syscall.SIGKILL)
	a := c.status(right)
	// All three are known to be down. But without pods or a member list, there may be more voters.
	if a.Verdict != "Unknown" || a.Quorum.Healthy != 0 || a.Quorum.Unknown != 0 {
		t.Errorf("without a quorum: %+v", a)
	}
	says(a, "a login needs a quorum")
}
