package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordinationv1 "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// The states of an initialization.
const (
	initNew        = "New"
	initProgress   = "Progress"
	initSuccessful = "Successful"
	initFailed     = "Failed"
)

// sidecar prepares a member's data directory, and reports the state of the running member.
type sidecar struct {
	client
	store                 store
	port                  int
	service, configFile   string
	dataDir, prefix       string
	heartbeat             time.Duration
	learnerDelay          time.Duration
	fullLease, deltaLease string
	deltaPeriod           time.Duration

	pod, namespace string
	leases         coordinationv1.LeaseInterface
	local          *etcd.Client
	// caughtUp is true once the leader's sidecar has saved the writes from before the sidecar started.
	caughtUp bool

	mu    sync.Mutex
	state string
	// config is etcd's configuration.
	config map[string]any
}

// reelection is how often the sidecar checks for leadership and tries to promote a learner.
const reelection = 5 * time.Second

func serverCommand() *cobra.Command {
	s := &sidecar{state: initNew}
	command := &cobra.Command{
		Use:   "server",
		Short: "Make a member's data directory ready, and renew its Lease",
		Args:  cobra.NoArgs,
		RunE:  func(command *cobra.Command, _ []string) error { return s.run(command.Context()) },
	}
	s.flags(command)
	s.store.flags(command)
	f := command.Flags()
	f.String("restoration-temp-snapshots-dir", "", "not used: this program restores only by its subcommand")
	f.IntVar(&s.port, "server-port", 8080, "port to serve on")
	f.StringVar(&s.service, "service-endpoints", "", "client URL of the cluster")
	f.StringVar(&s.configFile, "config-file", "", "etcd's configuration, of all members")
	f.StringVar(&s.dataDir, "data-dir", "", "etcd's data directory")
	f.StringVar(&s.prefix, "member-name-prefix", "", "what the member's name begins with, before the pod's")
	f.DurationVar(&s.heartbeat, "k8s-heartbeat-duration", 10*time.Second, "how often the member's Lease is renewed")
	f.DurationVar(&s.learnerDelay, "learner-delay", 27*time.Second, "for how long a learner is left alone: the sidecar that this stands for is busy with its peer URL")
	f.StringVar(&s.fullLease, "full-snapshot-lease-name", "", "Lease of full snapshots; none: no backups")
	f.StringVar(&s.deltaLease, "delta-snapshot-lease-name", "", "Lease of delta snapshots")
	f.DurationVar(&s.deltaPeriod, "delta-snapshot-period", 5*time.Minute, "how often there are delta snapshots")
	return command
}

func (s *sidecar) run(ctx context.Context) error {
	s.pod, s.namespace = os.Getenv("POD_NAME"), os.Getenv("POD_NAMESPACE")
	config, err := rest.InClusterConfig()
	if err != nil {
		return fmt.Errorf("finding the API server: %w", err)
	}
	config.Timeout = 10 * time.Second
	leases, err := coordinationv1.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("making a client of the API server: %w", err)
	}
	s.leases = leases.Leases(s.namespace)
	if s.local, err = s.connect(s.endpoint); err != nil {
		return err
	}
	ctx, stop := context.WithCancelCause(ctx)
	server := &http.Server{Addr: fmt.Sprintf(":%d", s.port), Handler: s.handler(ctx)}
	go func() { stop(server.ListenAndServe()) }()
	go s.speak(ctx)
	<-ctx.Done()
	_ = server.Close()
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}
	return nil
}

func (s *sidecar) handler(ctx context.Context) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /initialization/start", func(http.ResponseWriter, *http.Request) {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.state == initNew {
			s.state = initProgress
			go s.initialize(ctx)
		}
	})
	mux.HandleFunc("GET /initialization/status", func(w http.ResponseWriter, _ *http.Request) {
		s.mu.Lock()
		defer s.mu.Unlock()
		fmt.Fprint(w, s.state)
		if s.state == initSuccessful || s.state == initFailed {
			s.state = initNew // a final state is reported only once
		}
	})
	mux.HandleFunc("GET /config", func(w http.ResponseWriter, _ *http.Request) {
		s.mu.Lock()
		defer s.mu.Unlock()
		text, err := yaml.Marshal(s.config)
		if err != nil || s.config == nil {
			http.Error(w, fmt.Sprintf("there is no configuration: %v", err), http.StatusInternalServerError)
			return
		}
		_, _ = w.Write(text)
	})
	mux.HandleFunc("/snapshot/full", func(w http.ResponseWriter, r *http.Request) { s.serveSnapshot(w, r, s.fullLease, "Full") })
	mux.HandleFunc("/snapshot/delta", func(w http.ResponseWriter, r *http.Request) { s.serveSnapshot(w, r, s.deltaLease, "Incr") })
	if s.store.compresses {
		mux.HandleFunc("GET /metrics", s.serveMetrics)
		mux.HandleFunc("GET /snapshot/latest", s.serveLatest)
	}
	return mux
}

func (s *sidecar) serveSnapshot(w http.ResponseWriter, r *http.Request, lease, kind string) {
	if lease == "" {
		http.Error(w, "there is no store", http.StatusMethodNotAllowed)
		return
	}
	revision, err := s.snapshot(r.Context(), lease)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	fmt.Fprintf(w, `{"createdOn":%q,"kind":%q,"startRevision":0,"lastRevision":%d}`, time.Now().UTC().Format(time.RFC3339), kind, revision)
}

// errLearnerRefused ends the sidecar.
var errLearnerRefused = errors.New("unable to add a learner in a cluster: error while adding member as a learner: etcdserver: unhealthy cluster")

func (s *sidecar) initialize(ctx context.Context) {
	config, err := s.prepare(ctx)
	if errors.Is(err, errLearnerRefused) {
		fmt.Fprintf(os.Stderr, "time=%q level=fatal msg=%q actor=initializer\n", time.Now().UTC().Format(time.RFC3339), err)
		os.Exit(1)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		log.Printf("initialization failed: %v", err)
		s.state = initFailed
		return
	}
	s.config, s.state = config, initSuccessful
}

// settings holds etcd's configuration, with the values for this member filled in.
type settings struct {
	all      map[string]any
	peerURLs map[string][]string
	name     string
}

func (s *sidecar) settings() (settings, error) {
	text, err := os.ReadFile(s.configFile)
	if err != nil {
		return settings{}, fmt.Errorf("reading etcd's configuration: %w", err)
	}
	var known struct {
		PeerURLs   map[string][]string `json:"initial-advertise-peer-urls"`
		ClientURLs map[string][]string `json:"advertise-client-urls"`
	}
	set := settings{all: map[string]any{}, name: s.pod}
	if s.prefix != "" {
		set.name = s.prefix + "-" + s.pod
	}
	if err := errors.Join(yaml.Unmarshal(text, &known), yaml.Unmarshal(text, &set.all)); err != nil {
		return set, fmt.Errorf("understanding etcd's configuration: %w", err)
	}
	if len(known.PeerURLs[set.name]) == 0 {
		// The file is older than the pod. The kubelet updates the file eventually.
		return set, fmt.Errorf("etcd's configuration does not know member %s", set.name)
	}
	set.peerURLs = known.PeerURLs
	set.all["name"] = set.name
	set.all["initial-advertise-peer-urls"] = strings.Join(known.PeerURLs[set.name], ",")
	set.all["advertise-client-urls"] = strings.Join(known.ClientURLs[set.name], ",")
	return set, nil
}

// prepare prepares the data directory and returns etcd's configuration. A listed member without data is removed and rejoins as a learner.
// An unlisted member joins. A voter whose entry has no name loses its data, and cannot join.
func (s *sidecar) prepare(ctx context.Context) (map[string]any, error) {
	set, err := s.settings()
	if err != nil {
		return nil, err
	}
	valid := isFile(filepath.Join(s.dataDir, "member", "snap", "db")) && isFile(filepath.Join(s.dataDir, "member", "wal"))
	corrupt := valid && isCorrupt(filepath.Join(s.dataDir, "member", "snap", "db"))
	valid = valid && !corrupt
	if len(set.peerURLs) == 1 {
		log.Printf("a single member; its data directory is valid: %t", valid)
		if valid {
			return set.all, s.behind(ctx)
		}
		return set.all, s.empty(valid)
	}
	cluster, err := s.connect(s.service)
	if err != nil {
		return nil, err
	}
	defer cluster.Close()
	log.Printf("Checking if member %s is part of a running cluster", set.name)
	_, members, err := cluster.MemberList(ctx, etcd.Linearizable)
	if err != nil && corrupt {
		return nil, fmt.Errorf("can't remove member %s, whose data is corrupt: %w", set.name, err)
	}
	if err != nil && s.startsLast(ctx, set.name) {
		return nil, fmt.Errorf("member %s starts last, and the cluster does not answer yet: %w", set.name, err)
	}
	if err != nil {
		return set.all, s.alone(ctx, set, valid, err)
	}
	byName := slices.IndexFunc(members, func(m etcd.Member) bool { return m.Name == set.name })
	byURL := slices.IndexFunc(members, func(m etcd.Member) bool {
		return slices.ContainsFunc(m.PeerURLs, func(u string) bool { return slices.Contains(set.peerURLs[set.name], u) })
	})
	switch {
	case byName >= 0 && valid:
		log.Printf("member %s has its data and is part of the cluster", set.name)
		return set.all, nil
	case byName >= 0:
		log.Printf("member found to be already a part of the cluster, without its data: removing %s", members[byName].ID)
		if err := cluster.RemoveMember(ctx, members[byName].ID); err != nil && !etcd.IsMemberNotFound(err) {
			return nil, err
		}
	case byURL >= 0 && !members[byURL].Learner:
		// The real sidecar knows a member only by its name. The etcd 3.5.27 in its pods adds no learner while a voter is down.
		log.Printf("the member list lacks the name %s, so this is a scale-up", set.name)
		return nil, errors.Join(s.empty(false), errLearnerRefused)
	}
	if err := s.empty(false); err != nil {
		return nil, err
	}
	if byName >= 0 || byURL < 0 {
		learner, err := cluster.AddLearner(ctx, set.peerURLs[set.name])
		if err != nil {
			return nil, err
		}
		log.Printf("member %s is added as learner %s", set.name, learner.ID)
	}
	if _, members, err = cluster.MemberList(ctx, etcd.Linearizable); err != nil {
		return nil, err
	}
	var initial []string
	for _, m := range members {
		name := m.Name
		if slices.ContainsFunc(m.PeerURLs, func(u string) bool { return slices.Contains(set.peerURLs[set.name], u) }) {
			name = set.name
		}
		for _, u := range m.PeerURLs {
			initial = append(initial, name+"="+u)
		}
	}
	config := maps.Clone(set.all)
	config["initial-cluster"], config["initial-cluster-state"] = strings.Join(initial, ","), "existing"
	return config, nil
}

// startsLast reports whether the member's Lease has druid.AnnotationStartLast.
func (s *sidecar) startsLast(ctx context.Context, name string) bool {
	lease, err := s.leases.Get(ctx, name, metav1.GetOptions{})
	return err == nil && metav1.HasAnnotation(lease.ObjectMeta, "druid-standin.etcdmember.local/start-last")
}

// alone decides what to do if the cluster does not respond. A former member without data must wait for the others, because starting would
// bootstrap a second cluster.
func (s *sidecar) alone(ctx context.Context, set settings, valid bool, why error) error {
	if valid {
		log.Printf("the cluster does not answer; member %s has its data: %v", set.name, why)
		return nil
	}
	holder, err := s.holder(ctx, set.name)
	if err != nil {
		return err
	}
	if holder != "" {
		return fmt.Errorf("member %s was %s and has lost its data, and the cluster does not answer: %w", set.name, holder, why)
	}
	log.Printf("there is no cluster yet: %v", why)
	return s.empty(false)
}

// empty removes what is left of a data directory that is not valid.
func (s *sidecar) empty(valid bool) error {
	if valid {
		return nil
	}
	if err := os.RemoveAll(s.dataDir); err != nil {
		return fmt.Errorf("removing the data directory: %w", err)
	}
	return nil
}

// isCorrupt says whether bbolt can't open a database that no other process has locked.
func isCorrupt(path string) bool {
	db, err := bbolt.Open(path, 0, &bbolt.Options{ReadOnly: true, Timeout: time.Second})
	if err == nil {
		_ = db.Close()
	}
	return err != nil && !errors.Is(err, bolterrors.ErrTimeout)
}

// isFile says whether there is something at a path.
func isFile(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
