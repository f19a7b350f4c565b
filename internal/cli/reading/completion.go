package reading

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// completionTimeout limits the requests of one completion.
const completionTimeout = 2 * time.Second

// completionLimit limits the objects that a completion lists.
const completionLimit = 500

// CompleteConfigFlags sets the completion of kubectl's connection flags.
func CompleteConfigFlags(cmd *cobra.Command, f *invocation.Factory) {
	kubeconfig := func(names func(clientcmdapi.Config) []string) cobra.CompletionFunc {
		return func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			cfg, err := f.Config.ToRawKubeConfigLoader().RawConfig()
			if err != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return names(cfg), cobra.ShellCompDirectiveNoFileComp
		}
	}
	sharedflags.MustComplete(cmd, "context", kubeconfig(func(c clientcmdapi.Config) []string { return slices.Sorted(maps.Keys(c.Contexts)) }))
	sharedflags.MustComplete(cmd, "cluster", kubeconfig(func(c clientcmdapi.Config) []string { return slices.Sorted(maps.Keys(c.Clusters)) }))
	sharedflags.MustComplete(cmd, "user", kubeconfig(func(c clientcmdapi.Config) []string { return slices.Sorted(maps.Keys(c.AuthInfos)) }))
	sharedflags.MustComplete(cmd, "namespace", func(cmd *cobra.Command, _ []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var names []string
		// The list has no limit, because a namespace that it lacks is reported as missing.
		for _, ns := range listQuietly(cmd, f, "", metav1.ListOptions{}, schema.GroupVersionResource{Version: "v1", Resource: "namespaces"})[0] {
			names = append(names, ns.GetName())
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	})
}

// NodeNames completes the name of a node.
func NodeNames(f *invocation.Factory) cobra.CompletionFunc {
	return func(cmd *cobra.Command, _ []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var names []string
		for _, n := range ListForCompletion(cmd, f, "", schema.GroupVersionResource{Version: "v1", Resource: "nodes"}) {
			names = append(names, n.GetName())
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

// ValidClusterArgs completes cluster names. After etcd/ and sts/ it offers only clusters of that kind.
func ValidClusterArgs(f *invocation.Factory) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, toComplete string) ([]cobra.Completion, cobra.ShellCompDirective) {
		namespace, err := f.Namespace()
		if err != nil {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		prefix, only := "", model.Kind("")
		if typ, _, ok := strings.Cut(toComplete, "/"); ok {
			if only = sharedflags.ClusterKinds[strings.ToLower(typ)]; only == "" {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			prefix = typ + "/"
		}
		var names []string
		for _, key := range ListClusters(cmd, f, namespace, metav1.ListOptions{Limit: completionLimit}) {
			kindFits := only == "" || only == key.Kind
			if n := prefix + key.Name; key.Name != "" && kindFits && !slices.Contains(names, n) && !slices.Contains(args, n) {
				names = append(names, n)
			}
		}
		slices.SortFunc(names, model.CompareNatural)
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

// ListClusters returns the clusters that EtcdMembers, Etcds and StatefulSets show. A cluster can occur several times.
func ListClusters(cmd *cobra.Command, f *invocation.Factory, namespace string, options metav1.ListOptions) (keys []model.Key) {
	lists := listQuietly(cmd, f, namespace, options, v1alpha1.EtcdMemberResource, adopt.EtcdResource, adopt.StatefulSetResource)
	for _, m := range lists[0] {
		kind, _, _ := unstructured.NestedString(m.Object, "spec", "clusterRef", "kind")
		name, _, _ := unstructured.NestedString(m.Object, "spec", "clusterRef", "name")
		keys = append(keys, model.Key{Namespace: m.GetNamespace(), Kind: model.Kind(kind), Name: name})
	}
	for _, e := range lists[1] {
		keys = append(keys, model.Key{Namespace: e.GetNamespace(), Kind: model.KindEtcd, Name: e.GetName()})
	}
	for _, s := range lists[2] {
		set := &appsv1.StatefulSet{}
		if runtime.DefaultUnstructuredConverter.FromUnstructured(s.Object, set) == nil && adopt.LooksLikeEtcd(set.Spec.Template.Spec) {
			keys = append(keys, model.Key{Namespace: s.GetNamespace(), Kind: model.KindStatefulSet, Name: s.GetName()})
		}
	}
	return keys
}

// ListForCompletion lists the first objects of a resource.
func ListForCompletion(cmd *cobra.Command, f *invocation.Factory, namespace string, resource schema.GroupVersionResource) []unstructured.Unstructured {
	return listQuietly(cmd, f, namespace, metav1.ListOptions{Limit: completionLimit}, resource)[0]
}

// listQuietly lists several resources concurrently. A list that fails or takes too long is empty, because an error
// would disturb the command line that the user types.
func listQuietly(
	cmd *cobra.Command, f *invocation.Factory, namespace string, options metav1.ListOptions, resources ...schema.GroupVersionResource,
) [][]unstructured.Unstructured {
	lists := make([][]unstructured.Unstructured, len(resources))
	cfg, err := f.RESTConfig()
	if err != nil || cfg.Host == clientcmd.ClusterDefaults.Server { // Without a kubeconfig, the address is only a guess.
		return lists
	}
	cfg.WarningHandler = rest.NoWarnings{}
	c, err := dynamic.NewForConfig(cfg)
	if err != nil {
		return lists
	}
	parent := cmd.Context()
	if parent == nil {
		parent = context.Background()
	}
	ctx, cancel := context.WithTimeout(parent, completionTimeout)
	defer cancel()
	type found struct {
		i     int
		items []unstructured.Unstructured
	}
	results := make(chan found, len(resources))
	for i, r := range resources {
		go func() {
			list, err := c.Resource(r).Namespace(namespace).List(ctx, options)
			if err != nil {
				results <- found{i: i}
				return
			}
			results <- found{i, list.Items}
		}()
	}
	for range resources {
		r := <-results
		lists[r.i] = r.items
	}
	return lists
}

// ValidTaskArgs completes a cluster and then, unless the task is for the whole cluster, its members.
func ValidTaskArgs(f *invocation.Factory, wholeCluster bool) cobra.CompletionFunc {
	clusters := ValidClusterArgs(f)
	return func(cmd *cobra.Command, args []string, toComplete string) ([]cobra.Completion, cobra.ShellCompDirective) {
		switch {
		case len(args) == 0:
			return clusters(cmd, args, toComplete)
		case wholeCluster:
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		names := MembersForCompletion(cmd, f, args[0])
		return slices.DeleteFunc(names, func(n string) bool { return slices.Contains(args[1:], n) }), cobra.ShellCompDirectiveNoFileComp
	}
}

// MembersForCompletion returns the names of a cluster's EtcdMembers.
func MembersForCompletion(cmd *cobra.Command, f *invocation.Factory, cluster string) []string {
	namespace, err := f.Namespace()
	if err != nil {
		return nil
	}
	kind, name, err := sharedflags.ParseClusterArg(cluster)
	if err != nil {
		return nil
	}
	var names []string
	for _, m := range ListForCompletion(cmd, f, namespace, v1alpha1.EtcdMemberResource) {
		ofKind, _, _ := unstructured.NestedString(m.Object, "spec", "clusterRef", "kind")
		of, _, _ := unstructured.NestedString(m.Object, "spec", "clusterRef", "name")
		if of == name && (kind == "" || ofKind == string(kind) || kind == model.KindStatefulSet) {
			names = append(names, m.GetName())
		}
	}
	slices.SortFunc(names, model.CompareNatural)
	return names
}

// ValidMemberArgs completes the names of the members of all clusters in the namespace.
func ValidMemberArgs(f *invocation.Factory) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		clusters, _ := ValidClusterArgs(f)(cmd, nil, "")
		ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
		defer cancel()
		o := NewReader(f)
		o.Flags, o.DeferWarnings = cmd.Flags(), true
		if len(clusters) == 0 || o.Complete(clusters) != nil {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		found, _, _ := o.Observe(ctx) // After an error, there is nothing to offer.
		var names []string
		for _, c := range found {
			for _, m := range c.Members {
				if !slices.Contains(args, m.Name) {
					names = append(names, m.Name)
				}
			}
		}
		slices.SortFunc(names, model.CompareNatural)
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

// ValidArchiveArgs completes the name of one archive.
func ValidArchiveArgs(f *invocation.Factory) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return archivesForCompletion(cmd, f, ""), cobra.ShellCompDirectiveNoFileComp
	}
}

// CompleteRestoreSource completes the names of archives after "archive=", and otherwise the names of files.
func CompleteRestoreSource(f *invocation.Factory) cobra.CompletionFunc {
	const prefix = "archive="
	return func(cmd *cobra.Command, _ []string, toComplete string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if !strings.HasPrefix(toComplete, prefix) {
			return nil, cobra.ShellCompDirectiveDefault
		}
		return archivesForCompletion(cmd, f, prefix), cobra.ShellCompDirectiveNoFileComp
	}
}

// archivesForCompletion returns the names of the archives in the namespace, each after a prefix.
func archivesForCompletion(cmd *cobra.Command, f *invocation.Factory, prefix string) (names []string) {
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
	defer cancel()
	o := NewReader(f)
	o.Flags, o.DeferWarnings, o.AllPods = pflag.NewFlagSet("", pflag.ContinueOnError), true, true
	if o.Complete(nil) != nil {
		return nil
	}
	clusters, _, _ := o.Observe(ctx) // The archives of tasks are found even without their clusters.
	archives, _ := o.listArchivesForAdvice(ctx, clusters)
	for _, a := range archives {
		names = append(names, prefix+a.Name)
	}
	return names
}

// CompleteNames completes a flag with the names of a resource's objects.
func CompleteNames(f *invocation.Factory, resource schema.GroupVersionResource) cobra.CompletionFunc {
	return func(cmd *cobra.Command, _ []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var names []string
		for _, o := range ListForCompletion(cmd, f, "", resource) {
			names = append(names, o.GetName())
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

// CompleteTasks completes the names of clusters that have tasks. If one is true, task names are also offered, and only the first argument
// is completed. If unfinished is true, finished tasks are ignored.
func CompleteTasks(f *invocation.Factory, one, unfinished bool) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		namespace, err := f.Namespace()
		if err != nil || (one && len(args) > 0) {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		var clusters, tasks []string
		for _, o := range ListForCompletion(cmd, f, namespace, v1alpha1.EtcdMemberTaskResource) {
			if phase, _, _ := unstructured.NestedString(o.Object, "status", "phase"); unfinished && v1alpha1.TaskPhase(phase).Finished() {
				continue
			}
			if name, _, _ := unstructured.NestedString(o.Object, "spec", "clusterRef", "name"); name != "" && !slices.Contains(clusters, name) &&
				!slices.Contains(args, name) {
				clusters = append(clusters, name)
			}
			if one {
				tasks = append(tasks, "task/"+o.GetName())
			}
		}
		slices.SortFunc(clusters, model.CompareNatural)
		slices.Sort(tasks)
		return append(clusters, tasks...), cobra.ShellCompDirectiveNoFileComp
	}
}
