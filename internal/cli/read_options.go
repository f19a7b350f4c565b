package cli

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// readOptions select the clusters to read and their source. All commands that show clusters share them.
type readOptions struct {
	*Factory
	readFlags
	readNeeds
	readResults

	live     liveOptions
	clusters []clusterArg
	// candidates maps an argument to the StatefulSets that the argument may refer to. These StatefulSets count as clusters only if nothing
	// else has that name.
	candidates map[string][]string
	flags      *pflag.FlagSet
	selector   labels.Selector
	// clusterSelector selects clusters by the labels of their Etcd or StatefulSet. Other clusters are read, but are not queried.
	clusterSelector labels.Selector
	namespace       string
	now             time.Time
	server          *source.Server
}

// readFlags are the values of the flags that select what to read.
type readFlags struct {
	AllNamespaces bool
	Selector      string
	Files         []string
	At            string
	ChunkSize     int64
}

// readNeeds are set by a command before reading, to request the data that the command needs.
type readNeeds struct {
	// allPods requests pods, PVCs and volumes, even for members that publish their status.
	allPods bool
	// withController requests the Deployment of the installed controller.
	withController bool
	// withNode extends the responses from --endpoints with the logs of -f, and with local facts about the member on this machine.
	withNode bool
	// hibernated requests that the members of a cluster with zero replicas are identified from their PVCs.
	hibernated bool
	// withLogs requests the logs of members, for commands that show findings. failingOnly skips the logs of ready pods.
	withLogs, failingOnly bool
	// withArchives requests the archives of clusters that have a new PVC or are not healthy.
	withArchives bool
	// withNextPod requests a trial of the replacement pod before the advice lets the user stop a member.
	withNextPod bool
	// check returns an error if the command cannot work on a cluster. The members are then not queried. If check is nil, all clusters are
	// accepted.
	check func(*model.Cluster) error
	// drain is the node of 'doctor --drain', or empty if no drain is checked.
	drain string
	// sink receives each object that is read. The field may be nil.
	sink source.ObjectSink
	// takesMember is true if the first argument may also be a member.
	takesMember bool
	// deferWarnings is true if the caller prints the warnings.
	deferWarnings bool
}

func newReadOptions(f *Factory) readOptions {
	return readOptions{Factory: f, ChunkSize: 500, clusterSelector: labels.Everything()}
}

// newVerdictOptions returns the options of a command that prints a verdict, and therefore queries etcd by default.
func newVerdictOptions(f *Factory) readOptions {
	o := newReadOptions(f)
	o.live.isDefault = true
	return o
}

func (o *readOptions) addFlags(fs *pflag.FlagSet) {
	o.flags = fs
	fs.BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "Read all namespaces, and ignore --namespace.")
	fs.StringVarP(&o.Selector, "selector", "l", "", "Show only members with these labels. The verdict still considers all members.")
	fs.StringSliceVarP(&o.Files, "filename", "f",
		nil, "Read objects, logs or a report from files, directories or archives, without connecting to a cluster. Use '-' for standard input.")
	fs.StringVar(&o.At, "now", "", "With -f, the time (RFC 3339) at which ages are calculated. Defaults to the newest time in the files.")
	fs.Int64Var(&o.ChunkSize, "chunk-size", o.ChunkSize, "Number of objects to read per request. Zero reads all objects at once.")
}

func (o *readOptions) complete(args []string) error {
	o.clusters = nil
	for _, a := range args {
		kind, name, err := parseClusterArg(a)
		if err != nil {
			return err
		}
		o.clusters = append(o.clusters, clusterArg{kind, name})
		o.addCandidates(a, false, true)
	}
	var err error
	if o.selector, err = labels.Parse(o.Selector); err != nil {
		return fmt.Errorf("invalid --selector %q: %w", o.Selector, err)
	}
	// An unset variable in a script must not make the command read a live cluster instead of files.
	if o.flags.Changed("filename") && (len(o.Files) == 0 || slices.Contains(o.Files, "")) {
		return fmt.Errorf("--filename is empty")
	}
	if o.ChunkSize < 0 {
		return fmt.Errorf("--chunk-size must not be negative: %d", o.ChunkSize)
	}
	if o.flags.Changed("endpoints") {
		return o.completeEndpoints()
	}
	if err := o.completeLive(); err != nil {
		return err
	}
	if o.flags.Changed("now") && o.At == "" {
		return errors.New("--now is empty: use a time like 2026-12-01T15:04:05Z")
	}
	if o.At != "" {
		if len(o.Files) == 0 {
			return fmt.Errorf("--now works only with -f")
		}
		if o.now, err = time.Parse(time.RFC3339, o.At); err != nil {
			return fmt.Errorf("invalid --now %q: use a time like 2026-12-01T15:04:05Z", o.At)
		}
	}
	if len(o.Files) > 0 {
		if *o.Config.Namespace != "" && !o.AllNamespaces {
			o.namespace = *o.Config.Namespace
		}
		return nil
	}
	if !o.AllNamespaces {
		if o.namespace, err = o.Namespace(); err != nil {
			return err
		}
	}
	cfg, err := o.RESTConfig()
	if err != nil {
		return err
	}
	if o.server, err = source.NewServer(cfg); err != nil {
		return err
	}
	o.server.ChunkSize, o.server.Keep = o.ChunkSize, o.sink
	return nil
}
