package reading

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Reader select the clusters to read and their source. All commands that show clusters share them.
type Reader struct {
	*invocation.Factory
	readFlags
	readNeeds
	readResults

	Live     liveOptions
	Clusters []sharedflags.ClusterArg
	// Candidates maps an argument to the StatefulSets that the argument may refer to. These StatefulSets count as clusters only if nothing
	// else has that name.
	Candidates     map[string][]string
	Flags          *pflag.FlagSet
	ParsedSelector labels.Selector
	// clusterSelector selects clusters by the labels of their Etcd or StatefulSet. Other clusters are read, but are not queried.
	clusterSelector labels.Selector
	InNamespace     string
	now             time.Time
	Server          *source.Server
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
	// AllPods requests pods, PVCs and volumes, even for members that publish their status.
	AllPods bool
	// WithController requests the Deployment of the installed controller.
	WithController bool
	// WithNode extends the responses from --endpoints with the logs of -f, and with local facts about the member on this machine.
	WithNode bool
	// Hibernated requests that the members of a cluster with zero replicas are identified from their PVCs.
	Hibernated bool
	// WithLogs requests the logs of members, for commands that show findings. FailingOnly skips the logs of ready pods.
	WithLogs, FailingOnly bool
	// WithArchives requests the archives of clusters that have a new PVC or are not healthy.
	WithArchives bool
	// WithNextPod requests a trial of the replacement pod before the advice lets the user stop a member.
	WithNextPod bool
	// TryAdvised plans the task that a report advises next. If the field is nil, the declared needs of the task decide alone.
	TryAdvised func(context.Context, *Reader, model.Key, advice.Task) facts.Trial
	// Check returns an error if the command cannot work on a cluster. The members are then not queried. If check is nil, all clusters are
	// accepted.
	Check func(*model.Cluster) error
	// Drain is the node of 'doctor --drain', or empty if no drain is checked.
	Drain string
	// Sink receives each object that is read. The field may be nil.
	Sink source.ObjectSink
	// TakesMember is true if the first argument may also be a member.
	TakesMember bool
	// DeferWarnings is true if the caller prints the warnings.
	DeferWarnings bool
}

func NewReader(f *invocation.Factory) Reader {
	return Reader{Factory: f, ChunkSize: 500, clusterSelector: labels.Everything()}
}

// NewVerdictReader returns the options of a command that prints a verdict, and therefore queries etcd by default.
func NewVerdictReader(f *invocation.Factory) Reader {
	o := NewReader(f)
	o.Live.isDefault = true
	return o
}

func (o *Reader) AddFlags(fs *pflag.FlagSet) {
	o.Flags = fs
	fs.BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "Read all namespaces, and ignore --namespace.")
	fs.StringVarP(&o.Selector, "selector", "l", "", "Show only members with these labels. The verdict still considers all members.")
	fs.StringSliceVarP(&o.Files, "filename", "f",
		nil, "Read objects, logs or a report from files, directories or archives, without connecting to a cluster. Use '-' for standard input.")
	fs.StringVar(&o.At, "now", "", "With -f, the time (RFC 3339) at which ages are calculated. Defaults to the newest time in the files.")
	fs.Int64Var(&o.ChunkSize, "chunk-size", o.ChunkSize, "Number of objects to read per request. Zero reads all objects at once.")
}

func (o *Reader) Complete(args []string) error {
	o.Clusters = nil
	for _, a := range args {
		kind, name, err := sharedflags.ParseClusterArg(a)
		if err != nil {
			return err
		}
		o.Clusters = append(o.Clusters, sharedflags.ClusterArg{Kind: kind, Name: name})
		o.AddCandidates(a, false, true)
	}
	var err error
	if o.ParsedSelector, err = labels.Parse(o.Selector); err != nil {
		return fmt.Errorf("invalid --selector %q: %w", o.Selector, err)
	}
	// An unset variable in a script must not make the command read a live cluster instead of files.
	if o.Flags.Changed("filename") && (len(o.Files) == 0 || slices.Contains(o.Files, "")) {
		return fmt.Errorf("--filename is empty")
	}
	if o.ChunkSize < 0 {
		return fmt.Errorf("--chunk-size must not be negative: %d", o.ChunkSize)
	}
	if o.Flags.Changed("endpoints") {
		return o.completeEndpoints()
	}
	if err := o.completeLive(); err != nil {
		return err
	}
	if o.Flags.Changed("now") && o.At == "" {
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
			o.InNamespace = *o.Config.Namespace
		}
		return nil
	}
	if !o.AllNamespaces {
		if o.InNamespace, err = o.Namespace(); err != nil {
			return err
		}
	}
	cfg, err := o.RESTConfig()
	if err != nil {
		return err
	}
	if o.Server, err = source.NewServer(cfg); err != nil {
		return err
	}
	o.Server.ChunkSize, o.Server.Keep = o.ChunkSize, o.Sink
	return nil
}
