package nextpod

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Settings compares etcd's image and settings in the replacement pod with the running pod. Unlike Pod, it does not check references or
// admission.
func (t *Trial) Settings(ctx context.Context, name string) (*model.NextPod, error) {
	set, next := &t.Set.Set, &model.NextPod{}
	if t.files == nil {
		t.files = statefulset.New(t.API).ConfigMaps(ctx, set.Namespace)
	}
	container := statefulset.DataContainer(set, &set.Spec.Template.Spec)
	settings := podspec.Read(podspec.Pod{Set: set, Name: name, Container: container, ConfigMap: t.files.Data})
	flags := settings.Flags
	var known bool
	if next.ForcesNewCluster, known = flags.ForcesNewCluster(); !known {
		next.Unchecked = []string{"--force-new-cluster (the value depends on a script or a Secret)"}
	}
	next.Image.To, next.ChecksHashes, next.ErasesData = container.Image, flags.ChecksHashesAtStart(), settings.ErasesData
	if i := slices.IndexFunc(t.Pods, func(p corev1.Pod) bool { return p.Name == name }); i >= 0 {
		t.compare(next, &t.Pods[i], container, flags)
	}
	return next, t.files.Failure
}

// compare adds the differences from the running pod.
func (t *Trial) compare(next *model.NextPod, pod *corev1.Pod, container *corev1.Container, flags podspec.Flags) {
	var rewritten []string
	running := t.files.Running(&t.Set.Set, pod, func(name string) {
		rewritten = append(rewritten, "ConfigMap "+name+", which was written since etcd started")
	})
	had := podspec.Read(running).Flags
	if pod.Status.Phase == corev1.PodRunning {
		next.MovedData = podspec.DescribeMove(running, podspec.Pod{Set: &t.Set.Set, Name: pod.Name, Container: container, ConfigMap: t.files.Data})
	}
	next.Changes, next.Image.From = rewritten, running.Container.Image
	// Admission may have mutated the running pod, for example to use a registry mirror, and will mutate the replacement pod too.
	sameTemplate := pod.Labels[appsv1.StatefulSetRevisionLabel] == t.Set.Set.Status.UpdateRevision
	if next.Image.From == next.Image.To {
		next.Image = model.Difference{}
	} else if !sameTemplate {
		next.Changes = append(next.Changes, "image "+next.Image.From+" -> "+next.Image.To)
	}
	if to := quotaOf(flags); len(rewritten) > 0 || (!sameTemplate && to < quotaOf(had)) {
		next.LowerQuota = to
	}
	if sameTemplate {
		return
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(append(had.Names(), flags.Names()...)))) {
		forgotten := len(rewritten) > 0 && (!had.Has(name) || !had.Known(name))
		if forgotten || (had[name] == flags[name] && had.Has(name) == flags.Has(name)) {
			continue
		}
		next.Changes = append(next.Changes, fmt.Sprintf("--%s %s -> %s", name, displayValue(had, name), displayValue(flags, name)))
		// If etcd runs with such a value already, a start script converts the value.
		if isInvalidNumber(flags, name) && !isInvalidNumber(had, name) {
			next.InvalidNumber = "--" + name + "=" + flags[name]
		}
		if name == "name" && hasKnownValue(had, name) && hasKnownValue(flags, name) {
			next.Name = model.Difference{From: had[name], To: flags[name]}
		}
	}
	from, to := running.Container.Resources, container.Resources
	next.Changes = slices.Concat(next.Changes, compareResources("limit", from.Limits, to.Limits), compareResources("request", from.Requests, to.Requests))
	comparePorts(next, had, flags)
}

// integerFlags take a number without a unit, although their values are sizes, times or counts.
var integerFlags = []string{"quota-backend-bytes", "max-request-bytes", "max-txn-ops", "snapshot-count", "heartbeat-interval", "election-timeout"}

// isInvalidNumber reports whether etcd would exit because of a value such as 8Gi or 500ms.
func isInvalidNumber(f podspec.Flags, name string) bool {
	if !slices.Contains(integerFlags, name) || !hasKnownValue(f, name) {
		return false
	}
	_, notInteger := strconv.ParseInt(f[name], 0, 64)
	_, notFloat := strconv.ParseFloat(f[name], 64) // A configuration file can have a number such as 8e+09.
	return notInteger != nil && notFloat != nil
}

// compareResources describes the limits or requests that the template adds or changes. An amount that only the running pod has is left out,
// because that amount may be a default that the replacement pod gets too.
func compareResources(kind string, running, template corev1.ResourceList) (changes []string) {
	for _, name := range slices.Sorted(maps.Keys(template)) {
		to := template[name]
		switch from, ok := running[name]; {
		case !ok:
			changes = append(changes, fmt.Sprintf("%s %s (unset) -> %s", name, kind, &to))
		case from.Cmp(to) != 0:
			changes = append(changes, fmt.Sprintf("%s %s %s -> %s", name, kind, &from, &to))
		}
	}
	return changes
}

// quotaOf returns etcd's quota in bytes. It returns 0 if the quota is unknown or disabled.
func quotaOf(f podspec.Flags) int64 {
	quota, err := strconv.ParseInt(cmp.Or(f.Get("quota-backend-bytes"), "0"), 0, 64)
	if err != nil || quota < 0 {
		return 0
	}
	return cmp.Or(quota, model.DefaultQuota)
}

// comparePorts finds port changes after which the peers cannot connect to the member. For a while, the member would still work over its
// outgoing connections.
func comparePorts(next *model.NextPod, had, flags podspec.Flags) {
	const listen, advertise = "listen-peer-urls", "initial-advertise-peer-urls"
	disjoint := func(a, b []string) bool {
		return len(a) > 0 && len(b) > 0 && !slices.ContainsFunc(a, func(port string) bool { return slices.Contains(b, port) })
	}
	from, to := portsOf(had, listen), portsOf(flags, listen)
	if disjoint(from, to) {
		next.PeerPorts = model.Difference{From: strings.Join(from, ", "), To: strings.Join(to, ", ")}
	}
	forwarded := disjoint(portsOf(had, advertise), from) // For example, by a Service.
	if advertised := portsOf(flags, advertise); !forwarded && len(from) > 0 && disjoint(advertised, to) {
		next.ClosedPeerPort = advertised[0]
	}
}

// portsOf returns the ports of the URLs in a flag. It returns nil if a port is unknown.
func portsOf(f podspec.Flags, name string) (ports []string) {
	for url := range strings.SplitSeq(f.Get(name), ",") {
		port := url[strings.LastIndexByte(url, ':')+1:] // The host may be unknown.
		if _, err := strconv.Atoi(port); err != nil {
			return nil
		}
		ports = append(ports, port)
	}
	return ports
}

func hasKnownValue(f podspec.Flags, name string) bool { return f[name] != "" && f.Known(name) }

// confidential matches settings such as Bitnami's ETCD_ROOT_PASSWORD. Their values are hidden, because plans end up in the logs of CI
// pipelines.
var confidential = regexp.MustCompile(`pass|pwd|secret|token|credential|user|key$`)

func displayValue(f podspec.Flags, name string) string {
	switch value := f.Get(name); {
	case !f.Has(name):
		return "(unset)"
	case value == "":
		return "(set)"
	case confidential.MatchString(name), strings.Contains(value, "@"):
		return "(hidden)"
	default:
		return value
	}
}
