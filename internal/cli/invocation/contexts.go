package invocation

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// contextTimeout is the default of --request-timeout with --contexts, so that an unresponsive context does not block the others.
const contextTimeout = "20s"

// ContextsFlag is the flag --contexts.
type ContextsFlag struct {
	Patterns []string
	flags    *pflag.FlagSet
}

func (c *ContextsFlag) Add(fs *pflag.FlagSet) {
	c.flags = fs
	fs.StringSliceVar(&c.Patterns, "contexts", nil, "Comma-separated list of kubeconfig contexts. "+
		"Each item is a name, or a pattern with * and ?, such as 'seed-*'.")
}

// Names returns the contexts that the flag selects. Without the flag, the result is one empty name, which means the current context.
func (c *ContextsFlag) Names(f *Factory) ([]string, error) {
	switch {
	case !c.flags.Changed("contexts"):
		return []string{""}, nil
	case len(c.Patterns) == 0:
		return nil, errors.New("--contexts is empty")
	case *f.Config.Context != "" || *f.Config.APIServer != "" || *f.Config.ClusterName != "":
		return nil, errors.New("--contexts can't be used with --context, --cluster or --server")
	}
	config, err := f.Config.ToRawKubeConfigLoader().RawConfig()
	if err != nil {
		return nil, fmt.Errorf("can't read the contexts from the kubeconfig: %w", err)
	}
	selected := map[string]bool{}
	for _, pattern := range c.Patterns {
		// Unlike in file name patterns, * also matches slashes, because cloud providers use slashes in context names.
		matches, err := regexp.Compile("^" + strings.NewReplacer(`\*`, ".*", `\?`, ".").Replace(regexp.QuoteMeta(pattern)) + "$")
		found := false
		for name := range config.Contexts {
			if err == nil && matches.MatchString(name) {
				selected[name], found = true, true
			}
		}
		if !found {
			return nil, fmt.Errorf("--contexts: no context of the kubeconfig matches %q; see '%s'", pattern, advice.Kubectl("config get-contexts"))
		}
	}
	return slices.Sorted(maps.Keys(selected)), nil
}

// ForContexts returns a Factory for each context. The factories can be used concurrently. An empty name means the current context.
func (f *Factory) ForContexts(names []string) map[string]*Factory {
	factories, errOut := map[string]*Factory{}, &lockedWriter{w: f.ErrOut}
	for _, name := range names {
		one := &Factory{IOStreams: f.IOStreams, Config: f.Config, Now: f.Now, PKI: f.PKI, DefaultKubeconfig: f.DefaultKubeconfig, ManyClusters: true}
		one.ErrOut, one.Missing, factories[name] = errOut, f.Missing, one
		if name == "" {
			continue
		}
		f.Missing.useOtherContext()
		// Credentials on the command line are meant for one server, so do not send them to any of these contexts.
		c, from := genericclioptions.NewConfigFlags(true), f.Config
		c.KubeConfig, c.CacheDir, c.Namespace, c.Context, c.Timeout = from.KubeConfig, from.CacheDir, from.Namespace, &name, from.Timeout
		c.Impersonate, c.ImpersonateUID, c.ImpersonateGroup, c.WrapConfigFn = from.Impersonate, from.ImpersonateUID, from.ImpersonateGroup, from.WrapConfigFn
		if c.Timeout == nil || *c.Timeout == "0" {
			c.Timeout = new(contextTimeout)
		}
		one.Config = c
	}
	return factories
}

// lockedWriter can be used by several goroutines.
type lockedWriter struct {
	mu sync.Mutex
	w  io.Writer
}

func (l *lockedWriter) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.w.Write(p)
}
