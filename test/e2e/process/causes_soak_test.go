//go:build soak

package process

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// failures break a real etcd, and return the member whose log shows it. Their names are CAUSE/VARIANT.
var failures = map[string]func(*stage) *loggedEtcd{
	"UnknownFlag/flag":   func(s *stage) *loggedEtcd { return s.fails("--no-such-flag") },
	"BadSetting/value":   func(s *stage) *loggedEtcd { return s.fails("--quota-backend-bytes=8Gi") },
	"BadSetting/listen":  func(s *stage) *loggedEtcd { return s.fails("--listen-peer-urls=http://main-0.main:2380") },
	"BadSetting/timeout": func(s *stage) *loggedEtcd { return s.fails("--heartbeat-interval=1000") },
	"BadSetting/url":     func(s *stage) *loggedEtcd { return s.fails("--advertise-client-urls=http://fd00::1:2379") },
	"BadSetting/variable": func(s *stage) *loggedEtcd {
		s.env = []string{"ETCD_QUOTA_BACKEND_BYTES=4.294967296e+09"}
		return s.fails()
	},
	"SetTwice/variable":   func(s *stage) *loggedEtcd { s.env = []string{"ETCD_NAME=other"}; return s.fails() },
	"InitialCluster/name": func(s *stage) *loggedEtcd { return s.fails("--name=other") },
	"InitialCluster/url":  func(s *stage) *loggedEtcd { return s.fails("--initial-advertise-peer-urls=" + s.members[1].peer) },
	"FileMissing/config":  func(s *stage) *loggedEtcd { return s.fails("--config-file=" + s.dir + "/etcd.yaml") },
	"FileMissing/tls": func(s *stage) *loggedEtcd {
		s.secure(pki.Subject{})
		return s.fails("--peer-cert-file=" + s.dir + "/tls.crt")
	},
	"BadKeyPair/tls": func(s *stage) *loggedEtcd {
		s.secure(pki.Subject{})
		return s.fails("--peer-cert-file=" + s.dir + "/ca.crt")
	},
	"AddressInUse/peer":    func(s *stage) *loggedEtcd { return s.fails("--listen-peer-urls=" + s.serving(1).peer) },
	"AddressGone/peer":     func(s *stage) *loggedEtcd { return s.fails("--listen-peer-urls=http://192.0.2.1:2380") },
	"PermissionDenied/new": func(s *stage) *loggedEtcd { return s.onMount("mode=0555") },
	"VolumeReadOnly/new":   func(s *stage) *loggedEtcd { return s.onMount("ro") },
	"VolumeFull/new":       func(s *stage) *loggedEtcd { return s.onMount("size=1m") },
	"DataDamaged/meta":     func(s *stage) *loggedEtcd { return s.damaged("snap/db", overwrite(0, 8192)) },
	"DataDamaged/pages":    func(s *stage) *loggedEtcd { return s.damaged("snap/db", overwrite(8192, 16384)) },
	"DataDamaged/truncated": func(s *stage) *loggedEtcd {
		return s.damaged("snap/db", func(f string) error { return os.Truncate(f, 12288) })
	},
	"DataDamaged/no-db": func(s *stage) *loggedEtcd { return s.damaged("snap/db", os.Remove) },
	"DataDamaged/wal":   func(s *stage) *loggedEtcd { return s.damaged("wal/*.wal", overwriteValue) },
	"SlowToOpen/running": func(s *stage) *loggedEtcd {
		return s.start(s.members[1], "--data-dir="+s.serving(1).data).until("flock|another etcd process")
	},
	"NewerData/start": func(s *stage) *loggedEtcd {
		older := s.path
		s.path = apiserver.Binary(s.t, "etcd37", "etcd")
		if s.path == older {
			s.t.Skip("no etcd is newer")
		}
		s.serving(1).until("storage version|cluster version").stop()
		s.path = older
		return s.fails()
	},
	"MemberRemoved/restart": func(s *stage) *loggedEtcd {
		m := s.serving(3)
		m.stop()
		s.ask(s.members[1], func(ctx context.Context, c *clientv3.Client) error {
			_, err := c.MemberRemove(ctx, m.id)
			return err
		})
		return s.fails()
	},
	"DataLost/new":      func(s *stage) *loggedEtcd { s.serving(3).erase(); return s.fails() },
	"DataLost/existing": func(s *stage) *loggedEtcd { s.serving(3).erase(); return s.fails("--initial-cluster-state=existing") },
	"NotAdded/existing": func(s *stage) *loggedEtcd {
		s.serving(1)
		s.size = 2
		return s.start(s.members[1], "--initial-cluster-state=existing").until("")
	},
	"NothingToJoin/existing": func(s *stage) *loggedEtcd { s.size = 3; return s.fails("--initial-cluster-state=existing") },
	"NothingToJoin/undecided": func(s *stage) *loggedEtcd {
		s.size = 3
		s.start(s.members[1]).until("starting a new election")
		return s.fails("--initial-cluster-state=existing")
	},
	"OtherCluster/running": func(s *stage) *loggedEtcd {
		s.serving(3).erase()
		s.members[1].stop()
		s.members[2].stop()
		m := s.start(s.members[0], "--initial-cluster-token=other").until("starting a new election")
		s.start(s.members[1])
		return m.until("cluster ID mismatch")
	},
	"PeersUnreachable/running": func(s *stage) *loggedEtcd {
		s.size = 3
		return s.start(s.members[0]).until("prober|health check for peer")
	},
	"CertificateExpired/running": func(s *stage) *loggedEtcd {
		return s.handshakes(pki.Subject{NotBefore: time.Now().Add(-2 * time.Hour), NotAfter: time.Now().Add(-time.Hour)})
	},
	"CertificateNames/running": func(s *stage) *loggedEtcd { return s.handshakes(pki.Subject{Names: []string{"127.0.0.9"}}) },
	"CertificateUsage/running": func(s *stage) *loggedEtcd { return s.handshakes(pki.Subject{Server: true}) },
	"CertificateAuthority/running": func(s *stage) *loggedEtcd {
		other := e2e.MustGet[*pki.Authority](s.t)(pki.NewAuthority("other"))
		return s.handshakes(pki.Subject{}, "--peer-trusted-ca-file="+s.file("other.crt", other.Cert))
	},
	"TLSOnOneSide/running": func(s *stage) *loggedEtcd {
		s.secure(pki.Subject{})
		s.size = 2
		m := s.start(s.members[0])
		s.args = nil
		for _, o := range s.members {
			o.peer = strings.Replace(o.peer, "https:", "http:", 1)
		}
		s.start(s.members[1])
		return m.until("does not look like a TLS handshake")
	},
	"DatabaseFull/running": func(s *stage) *loggedEtcd {
		s.args = []string{"--quota-backend-bytes=100000"}
		m := s.serving(1)
		s.ask(m, func(ctx context.Context, c *clientv3.Client) error {
			if _, err := c.Put(ctx, "large", strings.Repeat("x", 200_000)); err == nil || !strings.Contains(err.Error(), "space exceeded") {
				return fmt.Errorf("the write was not refused: %v", err)
			}
			return nil
		})
		// Since 3.6 the alarm is logged only when a probe asks.
		must(s.t, e2e.MustGet[*http.Response](s.t)(http.Get(m.client+"/health")).Body.Close()) //nolint:noctx,bodyclose // it is closed here
		return m.until("NOSPACE|space exceeded")
	},
}

// TestCauseSamples breaks each version of etcd in many ways, and has the tests of internal/health judge what it logs. With UPDATE_GOLDEN=1 the logs replace
// the samples of these tests.
func TestCauseSamples(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	samples := t.TempDir()
	if os.Getenv("UPDATE_GOLDEN") != "" {
		samples = e2e.RepoPath("internal/health/testdata/causes")
	}
	t.Run("record", func(t *testing.T) {
		for _, set := range []string{"etcd34", "etcd35", "etcd36", "etcd37"} {
			for name, fail := range failures {
				cause, variant, _ := strings.Cut(name, "/")
				t.Run(set+"-"+cause+"-"+variant, func(t *testing.T) {
					t.Parallel()
					s := newStage(t, set)
					log := s.sample(fail(s))
					must(t, os.MkdirAll(filepath.Join(samples, cause), 0o750))
					must(t, os.WriteFile(filepath.Join(samples, cause, set+"-"+variant+".log"), []byte(log), 0o600))
				})
			}
		}
	})
	judge := exec.Command("go", "test", "-count=1", "-run", "^TestCausesOfSamples$", e2e.RepoPath("internal/health"))
	judge.Env = append(os.Environ(), "CAUSE_SAMPLES="+samples)
	if out, err := judge.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

// stage has up to three members, which log as they do by default.
type stage struct {
	t         *testing.T
	path, dir string
	// size is the number of members in --initial-cluster. before is a command that runs etcd.
	size              int
	before, args, env []string
	members           []*loggedEtcd
}

type loggedEtcd struct {
	t                             *testing.T
	name, client, peer, data, log string
	id                            uint64
	process                       *os.Process
	ended                         chan struct{}
}

func newStage(t *testing.T, set string) *stage {
	s := &stage{t: t, path: apiserver.Binary(t, set, "etcd"), dir: t.TempDir(), size: 1}
	for i := range 3 {
		name := fmt.Sprintf("main-%d", i)
		m := &loggedEtcd{t: t, name: name, client: "http://" + apiserver.FreePort(t), peer: "http://" + apiserver.FreePort(t), data: filepath.Join(s.dir, name)}
		m.log = m.data + ".log"
		s.members = append(s.members, m)
		t.Cleanup(m.stop)
	}
	return s
}

func (s *stage) start(m *loggedEtcd, args ...string) *loggedEtcd {
	var initial []string
	for _, o := range s.members[:s.size] {
		initial = append(initial, o.name+"="+o.peer)
	}
	all := append(slices.Clone(s.before), s.path, "--name="+m.name, "--data-dir="+m.data, "--listen-client-urls="+m.client, "--advertise-client-urls="+m.client,
		"--listen-peer-urls="+m.peer, "--initial-advertise-peer-urls="+m.peer, "--initial-cluster="+strings.Join(initial, ","), "--snapshot-count=10")
	log := e2e.MustGet[*os.File](s.t)(os.Create(m.log))
	defer log.Close()
	command := exec.Command(all[0], append(append(all[1:], s.args...), args...)...)
	command.Env, command.Stdout, command.Stderr, command.SysProcAttr = append([]string{"PATH=" + os.Getenv("PATH")}, s.env...), log, log, apiserver.DieWithParent()
	must(s.t, command.Start())
	ended := make(chan struct{})
	m.process, m.ended = command.Process, ended
	go func() { _ = command.Wait(); close(ended) }()
	return m
}

// fails starts the first member, and waits for its end.
func (s *stage) fails(args ...string) *loggedEtcd { return s.start(s.members[0], args...).until("") }

// serving starts a cluster with some data, and returns its first member.
func (s *stage) serving(size int) *loggedEtcd {
	s.size = size
	for _, m := range s.members[:size] {
		s.start(m)
	}
	m := s.members[0]
	s.ask(m, func(ctx context.Context, c *clientv3.Client) error {
		for i := range 30 {
			put, err := c.Put(ctx, fmt.Sprint("key-", i), strings.Repeat("v", 100))
			if err != nil {
				return err
			}
			m.id = put.Header.MemberId
		}
		return nil
	})
	if size > 1 { // so that it is a follower of which the leader knows that it has the data
		s.ask(s.members[1], func(ctx context.Context, c *clientv3.Client) error {
			other, err := c.Status(ctx, s.members[1].client)
			if err == nil && other.Leader == m.id {
				s.ask(m, func(ctx context.Context, c *clientv3.Client) error {
					_, err := c.MoveLeader(ctx, other.Header.MemberId)
					return err
				})
			}
			return err
		})
	}
	return m
}

func (s *stage) ask(m *loggedEtcd, request func(context.Context, *clientv3.Client) error) {
	client := e2e.MustGet[*clientv3.Client](s.t)(clientv3.New(clientv3.Config{Endpoints: []string{m.client}, Logger: zap.NewNop()}))
	defer client.Close()
	e2e.WaitFor(s.t, e2e.Settled, "a request to "+m.name+" succeeds", func(ctx context.Context) error { return request(ctx, client) })
}

// damaged changes a file of a stopped member, and starts it again.
func (s *stage) damaged(pattern string, damage func(file string) error) *loggedEtcd {
	m := s.serving(1)
	_ = m.process.Signal(syscall.SIGTERM)
	m.until("")
	must(s.t, damage(e2e.MustGet[[]string](s.t)(filepath.Glob(filepath.Join(m.data, "member", pattern)))[0]))
	return s.fails()
}

func overwrite(at int64, n int) func(string) error {
	return func(file string) error {
		f, err := os.OpenFile(file, os.O_WRONLY, 0)
		if err != nil {
			return err
		}
		defer f.Close()
		_, err = f.WriteAt([]byte(strings.Repeat("\x07", n)), at)
		return err
	}
}

// overwriteValue damages the first value in a file. A fixed offset can hit the length of a WAL record, and etcd may then truncate the WAL and start.
func overwriteValue(file string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return overwrite(int64(strings.Index(string(content), "vvvvvvvv")), 3)(file)
}

// onMount starts a member without privileges on a file system that only it sees.
func (s *stage) onMount(options string) *loggedEtcd {
	data := s.members[0].data
	must(s.t, os.Mkdir(data, 0o700))
	s.before = []string{"unshare", "--mount", "sh", "-c", `mount -t tmpfs -o "$0" tmpfs "` + data + `" && exec setpriv --bounding-set=-all --inh-caps=-all "$@"`, options}
	return s.fails()
}

func (s *stage) file(name string, content []byte) string {
	must(s.t, os.WriteFile(filepath.Join(s.dir, name), content, 0o600))
	return filepath.Join(s.dir, name)
}

// secure gives the peers a certificate, which is valid except for what the subject says.
func (s *stage) secure(subject pki.Subject) {
	subject.CommonName, subject.Client, subject.Server = "peer", !subject.Server, true
	if subject.Names == nil {
		subject.Names = []string{"127.0.0.1"}
	}
	ca := e2e.MustGet[*pki.Authority](s.t)(pki.NewAuthority("ca"))
	pair := e2e.MustGet[pki.Pair](s.t)(ca.Issue(subject))
	s.args = []string{
		"--peer-client-cert-auth", "--peer-trusted-ca-file=" + s.file("ca.crt", ca.Cert), "--peer-cert-file=" + s.file("peer.crt", pair.Cert), "--peer-key-file=" + s.file("peer.key", pair.Key),
	}
	for _, m := range s.members {
		m.peer = strings.Replace(m.peer, "http:", "https:", 1)
	}
}

// handshakes starts two members that refuse each other's certificate.
func (s *stage) handshakes(subject pki.Subject, args ...string) *loggedEtcd {
	s.secure(subject)
	s.size = 2
	s.start(s.members[1], args...)
	return s.start(s.members[0], args...).until("(prober|health check for peer).*(x509|tls):")
}

var (
	stackTrace  = regexp.MustCompile(`,"stacktrace":".*"`)
	information = regexp.MustCompile(`"level":"info"| [IN] \| |^raft|^\[WARNING`)
)

// sample is the end of a member's log. What is long and says little is left out: most of a stack trace or a usage text, and earlier information.
func (s *stage) sample(m *loggedEtcd) string {
	log := string(e2e.MustGet[[]byte](s.t)(os.ReadFile(m.log)))
	all := slices.Collect(strings.Lines(stackTrace.ReplaceAllString(strings.ReplaceAll(log, s.dir, "/data"), "")))
	var lines []string
	plain := 0
	for i, line := range all {
		if plain++; line[0] == '{' || strings.HasPrefix(line, "20") || strings.HasPrefix(line, "raft") {
			plain = 0
		}
		if plain <= 8 && (!information.MatchString(line) || i >= len(all)-3 && len(line) < 600 || strings.Contains(line, "rejected")) {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines[max(0, len(lines)-20):], "")
}

// until waits until the member ends, or its log matches a pattern that is not empty.
func (m *loggedEtcd) until(pattern string) *loggedEtcd {
	e2e.Eventually(m.t, e2e.Settled, func() error {
		select {
		case <-m.ended:
			return nil
		default:
		}
		log, err := os.ReadFile(m.log)
		if err == nil && (pattern == "" || !regexp.MustCompile(pattern).Match(log)) {
			err = fmt.Errorf("%s still runs, and has logged: %s", m.name, log[max(0, len(log)-2000):])
		}
		return err
	})
	return m
}

func (m *loggedEtcd) stop() {
	if m.process != nil {
		_ = m.process.Kill()
		<-m.ended
	}
}

func (m *loggedEtcd) erase() {
	m.stop()
	must(m.t, os.RemoveAll(m.data))
}
