package source

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// MostReadyLogs is how many logs of ready pods ReadReady requests.
const MostReadyLogs = 60

// ReadReady adds information that the status of a ready pod does not show. The pods' logs reveal alarms and slow disks. For the etcd of a
// Kubernetes control plane, the nodes' Leases are read too. Information that cannot be read stays unknown. The result is the number of logs
// that were skipped because of MostReadyLogs.
func (c *Server) ReadReady(ctx context.Context, clusters []model.Cluster) (skipped int) {
	r := &causeReading{Server: c, set: &Set{}}
	ctx, cancel := context.WithTimeout(ctx, logsTimeout)
	defer cancel()
	r.SetLimit(parallelReads)
	wanted := 0
	for i := range clusters {
		cluster := &clusters[i]
		for k := range cluster.Members {
			m := &cluster.Members[k]
			if node := m.PodState.Value.Node; node != "" && isControlPlaneEtcd(cluster) {
				r.Go(func() error { r.nodeLease(ctx, cluster, node); return nil })
			}
			for _, of := range readyLogs(cluster, m) {
				// Add an empty entry even if the log is not read, so that a report is later evaluated with the same facts.
				m.Logs = append(m.Logs, model.Log{Container: of.Container})
				if wanted++; wanted <= MostReadyLogs {
					r.Go(func() error { r.log(ctx, of); return nil })
				}
			}
		}
	}
	_ = r.Wait() // no request returns an error
	for _, cluster := range clusters {
		for _, m := range cluster.Members {
			for _, read := range r.set.logs[cluster.Key.Namespace+"/"+m.Pod] {
				if i := currentLog(&m, read.Container); i >= 0 {
					m.Logs[i].Entries = read.Entries
				}
			}
		}
	}
	return max(0, wanted-MostReadyLogs)
}

func currentLog(m *model.Member, container string) int {
	return slices.IndexFunc(m.Logs, func(l model.Log) bool { return l.Container == container && !l.Previous })
}

// readyLogs returns the relevant logs of a ready member that have not been read yet.
func readyLogs(c *model.Cluster, m *model.Member) (all []LogOf) {
	p := m.PodState.Value
	containers := []string{p.Etcd.Name}
	if c.Key.Kind == model.KindEtcd {
		containers = append(containers, "backup-restore")
	}
	for _, name := range containers {
		if p.Ready == "True" && p.Etcd.Ready && currentLog(m, name) < 0 {
			all = append(all, LogOf{Namespace: c.Key.Namespace, Pod: m.Pod, Container: name})
		}
	}
	return all
}

// isControlPlaneEtcd reports whether a cluster is the main etcd of the Kubernetes control plane. A separate etcd, for example for events, has a
// different name.
func isControlPlaneEtcd(c *model.Cluster) bool {
	return c.Unmanaged == model.StaticPods && c.Key.Name == "etcd" && (c.Key.Namespace == systemNamespace || c.Key.Namespace == "openshift-etcd")
}

// isOwnAPIServer reports whether the pod is a kube-apiserver of the Kubernetes cluster that it runs in.
func (o *podObject) isOwnAPIServer() bool {
	return o.Metadata.Namespace.Value == systemNamespace && o.Metadata.Labels.Value["component"] == "kube-apiserver"
}

// hasReadyAPIServer reports whether a ready kube-apiserver uses a member of the cluster on its own node.
func (b *builder) hasReadyAPIServer(c *cluster) bool {
	for i := range b.pods {
		o := &b.pods[i]
		isBesideMember := slices.ContainsFunc(c.pods, func(p *podObject) bool { return p.Spec.Value.NodeName == o.Spec.Value.NodeName })
		if !o.isOwnAPIServer() || !isBesideMember || o.pod().Ready != "True" {
			continue
		}
		for _, c := range o.Spec.Value.Containers {
			if servers := etcd.ContainerOf(&c).FlagAnywhere("etcd-servers"); servers == "https://127.0.0.1:2379" || servers == "https://localhost:2379" {
				return true
			}
		}
	}
	return false
}

func (r *causeReading) nodeLease(ctx context.Context, c *model.Cluster, node string) {
	raw, err := r.client.Get().AbsPath("/" + apiCoordination).Namespace(nodeLeaseNamespace).Resource("leases").Name(node).Do(ctx).Raw()
	var l leaseObject
	if err != nil || json.Unmarshal(raw, &l) != nil {
		return
	}
	r.keep(raw)
	r.mu.Lock()
	defer r.mu.Unlock()
	addNodeLease(c, &l)
}

func addNodeLease(c *model.Cluster, l *leaseObject) {
	if at := time.Time(l.Spec.Value.RenewTime.Value); isControlPlaneEtcd(c) && l.Metadata.Namespace.Value == nodeLeaseNamespace && at.After(c.NodeRenewed) {
		c.NodeRenewed = at
	}
}
