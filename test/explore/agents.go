package explore

// canHaveAgents reports whether the traits allow agents. The template supports agents only without TLS. Agents also need persistent data,
// stable names, and pods that start in parallel.
func canHaveAgents(c Cluster) bool {
	return !c.fragile() && !c.Has("tls", "ordered-pods", "ordered-with-probe", "resetting-init-container")
}

func (r *run) agentImage() string {
	if r.product.AgentImage != "" {
		return r.product.AgentImage
	}
	return r.imageOf("agent")
}

func (r *run) prepareAgents() {
	image := r.agentImage()
	r.owner.edit(func(m *manifest) { m.AgentImage = image })
	r.lab.Kubectl(r.t, "create", "serviceaccount", "agent", "-n", r.ns)
	r.lab.Kubectl(r.t, "create", "rolebinding", "agent", "-n", r.ns, "--clusterrole=etcdmember-agent", "--serviceaccount="+r.ns+":agent")
}

func (r *run) bootstrap() {
	if out := r.plugin(r.ctx, "adopt", setRef, "--bootstrap"); out.code != succeeded {
		r.t.Fatalf("the bootstrap ends with exit code %d, want 0: %s", out.code, out.stderr)
	}
}
