package source

import (
	"cmp"
	"context"
	"encoding/json"
	"net"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// maxPodsWithSurroundings is the maximum number of pods for which nodes and PDBs are read. Each node needs one request.
const maxPodsWithSurroundings = 60

// ReadSurroundings adds objects that show whether another failure would be fatal, or why a pod is blocked. These are the nodes of all pods,
// the PodDisruptionBudgets, and the warnings about unbound PVCs. This information is optional, and stays unknown if a read fails.
func (c *Server) ReadSurroundings(ctx context.Context, s *Set, namespace string) {
	if len(s.pods) == 0 || len(s.pods) > maxPodsWithSurroundings {
		return
	}
	r := &causeReading{Server: c, set: s, asked: map[string]bool{}}
	r.SetLimit(parallelReads)
	for i := range s.nodes {
		r.asked["node/"+s.nodes[i].Metadata.Name.Value] = true
	}
	places := map[string]place{}
	for i := range s.volumes {
		places[s.volumes[i].Metadata.Name.Value] = s.volumes[i].place()
	}
	nodes := func(selector string) {
		r.once("nodes/"+selector, func() {
			if raw, err := r.get(ctx, "", "nodes", "", map[string]string{"labelSelector": selector, "resourceVersion": "0"}); err == nil {
				r.addItems(raw, func(item json.RawMessage) { add(&Set{}, &s.nodes, item, "a Node") })
			}
		})
	}
	for i := range s.statefulSets {
		r.service(ctx, &s.statefulSets[i])
	}
	waiting := map[string]bool{}
	for i := range s.pods {
		o := &s.pods[i]
		r.readService(ctx, o.Metadata.Namespace.Value, o.peerService())
		if _, ofSet := podSet(o); ofSet {
			r.refusedUpdates(ctx, o.Metadata.Namespace.Value)
		}
		if o.isStatic() {
			nodes(rolePrefix + "control-plane")
		}
		if node := o.Spec.Value.NodeName; node != "" {
			r.node(ctx, node)
		}
		for _, used := range o.usedClaims() {
			waiting[o.Metadata.Namespace.Value+"/"+used] = o.Status.Value.Phase == "Pending"
		}
	}
	for i := range s.claims {
		o := &s.claims[i]
		at, first := places[o.Spec.Value.VolumeName], o.Metadata.Annotations.Value[annotationSelectedNode]
		switch {
		case !waiting[o.Metadata.key()]:
		case o.Status.Value.Phase == "Pending":
			r.warnings(ctx, "PersistentVolumeClaim", o.Metadata)
		case at.isNode():
			r.node(ctx, at.values[0])
		case at.label != "":
			nodes(at.selector())
		case first != "":
			r.node(ctx, first)
		}
	}
	_ = r.Wait() // no request returns an error
	err := collect(&Set{}, c.list(ctx, apiPolicy, namespace, "poddisruptionbudgets", ""), &s.budgets)
	s.budgetsRead = err == nil
	c.skipIfDenied(err, "PodDisruptionBudgets", namespace, "blocked evictions")
}

// annotationSelectedNode names the node of the first pod that used a PVC.
const annotationSelectedNode = "volume.kubernetes.io/selected-node"

// ReadOutside reads the objects with which Set.Outside detects an etcd that does not run in pods. Objects that cannot be read are omitted.
func (c *Server) ReadOutside(ctx context.Context) *Set {
	s := &Set{}
	cache := &Server{client: c.client, cached: true}
	for _, role := range []string{"etcd", "control-plane"} {
		if len(s.nodes) == 0 {
			s.nodes, _, _ = listOf[nodeObject](ctx, cache, "", "nodes", rolePrefix+role, nil)
		}
	}
	s.pods, _, _ = listOf[podObject](ctx, cache, systemNamespace, "pods", "component=kube-apiserver", nil)
	return s
}

const systemNamespace = "kube-system"

// Outside returns an etcd cluster that runs outside the set's pods, if nodes or pods show such a cluster. The cluster can run on the nodes
// of k3s, RKE or Talos, behind a proxy, or at the URLs in an API server's flags. If namespace is not empty, only that namespace is
// searched.
func (s *Set) Outside(namespace string) (model.Cluster, bool) {
	c := model.Cluster{Key: model.Key{Namespace: systemNamespace, Name: "etcd"}, Unmanaged: model.NotInPods}
	if (namespace == "" || namespace == systemNamespace) && s.addNodeMembers(&c) {
		return c, true
	}
	for i := range s.pods {
		p := &s.pods[i]
		if namespace != "" && p.Metadata.Namespace.Value != namespace {
			continue
		}
		for _, l := range p.Spec.Value.Containers {
			runs, name := etcd.ContainerOf(&l), p.Metadata.Name.Value
			urls, prefix := runs.FlagAnywhere("etcd-servers"), "etcd-"
			c.Outside.Sign = "pod " + name + " uses an external etcd"
			if isProxy(&l) {
				urls, prefix = runs.FlagAnywhere("endpoints"), ""
				c.Outside.Sign = "pod " + name + " is not a member, but a proxy that forwards to an etcd elsewhere"
			}
			if urls == "" {
				continue
			}
			c.Key.Namespace, c.Outside.Endpoints = p.Metadata.Namespace.Value, strings.Split(urls, ",")
			if prefix != "" {
				c.Outside.CA, c.Outside.Cert, c.Outside.Key = runs.Flag("etcd-cafile"), runs.Flag("etcd-certfile"), runs.Flag("etcd-keyfile")
			}
			return c, true
		}
	}
	return model.Cluster{}, false
}

// addNodeMembers adds a member for each node that runs etcd directly, and reports whether there is such a node.
func (s *Set) addNodeMembers(c *model.Cluster) bool {
	for i := range s.nodes {
		o := &s.nodes[i]
		info, annotations := o.Status.Value.Info.Value, o.Metadata.Annotations.Value
		talos := strings.HasPrefix(info.OSImage, "Talos") && o.hasRole("control-plane", "master")
		if !o.hasRole("etcd") && !talos {
			continue
		}
		m := model.Member{Name: o.Metadata.Name.Value, Node: model.Known(o.node(), model.SourceNode, s.at)}
		for _, a := range o.Status.Value.Addresses.Value {
			if a.Type == "InternalIP" && m.Address == "" {
				m.Address = a.Address
			}
		}
		c.Outside.Sign = "etcd runs outside of pods, on the nodes with role etcd"
		if talos {
			c.Distribution = distribution.Talos.Name
			c.Outside.Sign = "etcd runs outside of pods, as a service of Talos on the control-plane nodes"
		}
		for _, program := range []string{"k3s", "rke2"} {
			of := "etcd." + program + ".cattle.io/"
			if address := annotations[of+"node-address"]; address != "" || strings.Contains(info.KubeletVersion, "+"+program) {
				dir := "/var/lib/rancher/" + program + "/server/tls/etcd/"
				c.Outside.CA, c.Outside.Cert, c.Outside.Key = dir+"server-ca.crt", dir+"client.crt", dir+"client.key"
				c.Outside.Sign = "etcd runs in none of the pods that were read, but on the servers of " + program + " with role etcd"
				if program == "k3s" {
					c.Outside.Sign = "etcd runs outside of pods, embedded in k3s on the nodes with role etcd"
				}
				c.Distribution = distribution.ByPath(dir).Name
				m.ListedAs = annotations[of+"node-name"]
				m.Address = cmp.Or(address, m.Address)
			}
		}
		if m.Address != "" && m.Node.Value.Ready == "True" {
			c.Outside.Endpoints = append(c.Outside.Endpoints, "https://"+net.JoinHostPort(m.Address, "2379"))
		}
		c.Members = append(c.Members, m)
	}
	model.SortMembers(c.Members)
	return len(c.Members) > 0
}
