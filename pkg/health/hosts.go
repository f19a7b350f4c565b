package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members that run on machines, as those of a control plane do, are repaired by hand. This file chooses the procedure; package manual has its steps.

func (fs *facts) onHosts() bool {
	return fs.report.Unmanaged != "" && fs.report.Unmanaged != model.OwnPods
}

func (fs *facts) distribution() *distribution.Distribution {
	d := distribution.Of(&fs.report.Cluster)
	if !fs.onHosts() || d != nil {
		return d
	}
	paths := fs.Connection.CA
	for _, m := range fs.report.Cluster.Members {
		paths += " " + m.PodState.Value.Host.Cert + " " + m.PodState.Value.Host.DataDir
	}
	return distribution.ByPath(paths)
}

// connect continues advice with one of our commands that talks to the members, in the way that works for this cluster.
func (fs *facts) connect(verb, flags string) advice.Steps {
	where, command := fs.connected(verb, flags)
	return advice.Do(where, command)
}

func (fs *facts) connected(verb, flags string) (where string, command advice.Command) {
	r := fs.report.route
	others, live := strings.CutPrefix(flags, "--live")
	if forwarded := r.Endpoints == "" && fs.someServe && fs.report.Unmanaged == model.StaticPods; forwarded || !fs.onHosts() {
		if command = fs.onCluster(verb, flags).With(r.Members); live {
			command = command.That(advice.AsksMembers)
		}
		return "", command
	}
	command = advice.Plugin(verb)
	if r.Endpoints == "" {
		where, command = ", as root on a node whose member runs", command.OnNode()
		r = advice.Route{Endpoints: cmp.Or(fs.endpoints(), distribution.LocalEndpoint)}
		if d := fs.distribution(); d == nil || d.CA == "" {
			where = ", with a member's URL and certificates (--cacert, --cert, --key)"
		}
	}
	return where, command.ToMembers(r).With(others)
}

// endpoints are the client URLs that the user or the files name, as a word for a shell. Empty: there are none, or the usual one on a node will do.
func (fs *facts) endpoints() string {
	var urls []string
	for _, m := range fs.report.Cluster.Members {
		at := m.PodState.Value.Host.ClientURLs
		if fs.report.Unmanaged == model.ByEndpoints {
			at = cmp.Or(m.Live.Value.Endpoint, at)
		}
		if at, _, _ = strings.Cut(at, ","); at != "" && !slices.Contains(urls, at) {
			urls = append(urls, at)
		}
	}
	needed := func(at string) bool {
		return fs.report.Unmanaged == model.ByEndpoints || !strings.HasPrefix(at, "https://") || !strings.HasSuffix(at, ":2379")
	}
	if fs.Connection.Endpoints != "" || !slices.ContainsFunc(urls, needed) {
		return fs.Connection.Endpoints
	}
	return advice.Quote(strings.Join(urls, ","))
}

func (fs *facts) voterCount() int {
	if list := fs.memberList(); list != nil {
		return len(slices.DeleteFunc(slices.Clone(list), func(e model.Listed) bool { return e.Learner }))
	}
	return fs.size()
}

// memberList is that of a member that serves, or else of any. Nil: unknown.
func (fs *facts) memberList() (list []model.Listed) {
	for _, m := range fs.report.Cluster.Members {
		if l := m.Live.Value; l.List != nil && (list == nil || l.Serves) {
			list = l.List
		}
	}
	return list
}

// answers reports whether a member's etcd can be asked, as far as is known.
func (fs *facts) answers(m model.Member) bool {
	if l, asked := m.Live.Get(); asked && !l.NotAsked {
		return (l.Err == "" || l.Serves) && !l.Learner
	}
	if fs.report.Unmanaged == model.NotInPods {
		return m.Node.Value.Ready == "True" && m.Node.Value.Voter.Status != "False"
	}
	return m.PodState.Value.Etcd.State == "Running" && fs.lostNode(m) == ""
}

func (adv *advisor) host(m model.Member) manual.Member {
	p, l := m.PodState.Value, m.Live.Value
	h := manual.Member{Host: p.Host, Node: cmp.Or(p.Node, m.Node.Value.Name), ID: m.ID.Value, Address: m.Address}
	h.Name = cmp.Or(h.Name, m.ListedAs)
	h.Serves = l.Serves || (adv.answers(m) && (p.Etcd.Ready || !m.PodState.Known()))
	if adv.report.Unmanaged == model.StaticPods {
		h.Pod = m.Pod
	}
	list := l.List
	if !l.Serves {
		list = adv.memberList()
	}
	i := slices.IndexFunc(list, func(e model.Listed) bool { return e.ID == h.ID || strings.Join(e.PeerURLs, ",") == h.PeerURLs })
	if i >= 0 {
		h.Name, h.ID = cmp.Or(h.Name, list[i].Name), list[i].ID
		if !slices.Contains(list[i].PeerURLs, "http://localhost:2380") { // the default of a restore, and not its own
			h.PeerURLs = strings.Join(list[i].PeerURLs, ",")
		}
	}
	h.Removed = i < 0 && list != nil && h.PeerURLs != ""
	if adv.report.Unmanaged == model.ByEndpoints {
		h.ClientURLs = cmp.Or(l.Endpoint, h.ClientURLs)
		if i >= 0 && (h.ClientURLs == "" || l.Endpoint == distribution.LocalEndpoint) { // steps may be taken on another machine
			h.ClientURLs = strings.Join(list[i].ClientURLs, ",")
		}
	}
	return h
}

func (adv *advisor) hosts() manual.Cluster {
	c := manual.Cluster{Distribution: adv.distribution(), Namespace: adv.report.Key.Namespace, Endpoints: adv.endpoints(), Route: adv.report.route}
	if via := adv.Connection; via.Endpoints != "" {
		c.Flags, c.EtcdctlFlags = via.Flags, manual.TLSFlags(via.CA, via.Cert, via.Key)
		if via.User != "" {
			c.EtcdctlFlags += " --user " + advice.Quote(via.User)
		}
	}
	for _, m := range adv.report.Cluster.Members {
		h := adv.host(m)
		c.Members = append(c.Members, h)
		if found := c.Distribution != nil && h.CA == c.Distribution.CA; !found && c.Flags == "" {
			c.Flags = manual.TLSFlags(h.CA, h.Cert, h.Key)
		}
	}
	usesTLS := slices.ContainsFunc(c.Members, func(m manual.Member) bool { return strings.HasPrefix(m.ClientURLs, "https:") })
	if usesTLS && adv.Connection.Endpoints == "" && c.Distribution == nil {
		c.Flags = cmp.Or(c.Flags, manual.TLSFlags("CA_FILE", "CERT_FILE", "KEY_FILE"))
		c.EtcdctlFlags = c.Flags
	}
	for _, e := range adv.memberList() {
		if !slices.ContainsFunc(c.Members, func(m manual.Member) bool { return m.ID == e.ID }) {
			c.Members = append(c.Members, manual.Member{ID: e.ID, Host: model.Host{Name: e.Name, PeerURLs: strings.Join(e.PeerURLs, ",")}})
		}
	}
	return c
}

const inOrder = "Keep to this order, and stop if a command fails"

// rejoinHost gives a member the data of the others, which serve.
func (rv *recovery) rejoinHost(m model.Member) advice.Steps {
	c, h := rv.advisor.hosts(), rv.advisor.host(m)
	for i, o := range rv.report.Cluster.Members {
		if rv.memberList() == nil && rv.diagnoser.diagnose(o).name == causeRemoved {
			c.Members[i].Removed = true
		}
		if o.Name == m.Name {
			h = c.Members[i]
		}
	}
	return advice.Lead("give it the data of the others, and restart none of them. "+inOrder, c.Rejoin(h))
}

// removeHost continues advice with what to do if a member's machine does not come back. Without a quorum no member can be removed.
func (adv *advisor) removeHost(m model.Member) advice.Steps {
	serving := adv.others(m, func(o model.Member) bool { return adv.host(o).Serves })
	if adv.memberList() != nil {
		serving = adv.others(m, func(o model.Member) bool { return adv.someServe && (o.Live.Value.Serves || o.Live.Value.NotAsked) })
	}
	if len(serving) < model.Quorum(adv.voterCount()) {
		return nil
	}
	return advice.Lead(". Only if the machine is gone for good, remove its member before you add another", adv.hosts().Remove(adv.host(m)))
}

// restoreHost is for the only member that is known, whose data is unusable.
func (rv *recovery) restoreHost(m model.Member) advice.Steps {
	const others = "find out whether other members serve ('etcdctl endpoint health', on their machines)"
	c := rv.advisor.hosts()
	steps := c.Restore(rv.advisor.host(m))
	first := "no other member has the data, so delete nothing, and restore a snapshot. "
	switch {
	case len(m.PodState.Value.PeerNames()) > 1 || rv.diagnoser.diagnose(m).name != "DataDamaged":
		return advice.Lead("keep its data, and "+others+". If none does, see 'explain QuorumLost'. Only if they do, ", rv.rejoinHost(m))
	case (rv.Offline || m.PodState.Source == model.SourceLog) && !m.PodState.Value.Alone:
		first = "delete nothing. The first member's flags never name those that joined later, so restore a snapshot only if you know that there are none. "
		steps = slices.Insert(steps, 0, c.AskOthers(". Unless there are none, or all are gone for good, STOP after this step: the next ones would make a second cluster"))
	}
	return advice.Lead(first+inOrder, steps)
}

// askOthers is for a member without usable data, while the files say nothing about some of the others. Nil: they do.
func (rv *recovery) askOthers() advice.Steps {
	unseen := func(m model.Member) bool { return !m.PodState.Known() && (!m.Live.Known() || m.Live.Value.NotAsked) }
	if !rv.saved() || !rv.anyMember(unseen) {
		return nil
	}
	return advice.Lead("keep its data, and restore nothing: the cluster has other members, which may serve", advice.Steps{rv.advisor.hosts().AskOthers(", which gives the next steps")})
}

// regainQuorum is the advice for machines that have none.
func (rv *recovery) regainQuorum() advice.Steps {
	members, repairs := rv.report.Cluster.Members, rv.advisor.hosts()
	sound := slices.DeleteFunc(slices.Clone(members), rv.diagnoser.dataGone)
	switch {
	case len(members) == 1 && len(sound) == 0:
		return rv.restoreHost(members[0])
	case len(sound) == 0:
		return advice.Lead("no member has sound data, so delete nothing, and restore a snapshot. "+inOrder, repairs.Restore(rv.advisor.host(members[0])))
	case len(members) == 1 && !rv.mayLackPeers(members[0]):
		return advice.Do("keep its data, and resolve what keeps it from serving, as the findings below say")
	}
	next := "bring the other members back with their own data, which loses nothing. Only if too many are gone for good, go on with "
	if len(sound) < model.Quorum(len(members)) {
		next = "no quorum can come back, so go on with "
	}
	left := slices.DeleteFunc(slices.Clone(sound), func(m model.Member) bool { return !rv.answers(m) && len(sound) > 1 })
	from, name := manual.Member{}, "the member that is left (of several, that with the highest raft term and index in its log)"
	ranked := len(left) == 1 || !slices.ContainsFunc(left, func(m model.Member) bool { return !m.RaftIndex.Known() })
	if len(left) > 0 && ranked {
		newest := slices.MaxFunc(left, func(a, b model.Member) int { return cmp.Compare(a.RaftIndex.Value, b.RaftIndex.Value) })
		from, name = rv.advisor.host(newest), newest.Name
	}
	next += name + " alone, and lose the writes that have not reached it. etcd also drops the last ones that it has not recorded as committed: " +
		"rescue finds those in a copy of its data from before. " + inOrder
	if rv.distribution() == nil {
		next += ". With k3s or RKE2, use 'server --cluster-reset' in place of etcd's flag"
	}
	return advice.Lead(next, repairs.Force(from))
}

// mayLackPeers reports whether the only member that is known may wait for others.
func (rv *recovery) mayLackPeers(m model.Member) bool {
	if list := rv.memberList(); list != nil {
		return len(list) > 1
	}
	return !m.PodState.Known() || rv.diagnoser.missedPeers(m) || rv.diagnoser.diagnose(m).name == "PeersUnreachable"
}

// reunite is for machines that serve as several clusters.
func (adv *advisor) reunite() advice.Steps {
	c := adv.hosts()
	c.Chosen = true
	steps := append(c.SaveEach(), c.Restore(manual.Member{})...)
	return advice.Lead("delete nothing until you know which cluster has the data: save all, keep one, and join the others to it. "+inOrder, steps)
}

// adviseOnHosts has the last word on findings whose cure depends on all members.
func (j *quorumJudge) adviseOnHosts() {
	r := &j.report
	if !j.onHosts() || len(r.Cluster.Members) == 0 {
		return
	}
	_, enoughReady := j.onlyUnproven()
	noAPIServer := r.Unmanaged == model.StaticPods && r.Quorum.State != QuorumHeld && !enoughReady
	for i := range r.Findings {
		f := &r.Findings[i]
		var m model.Member
		if k := slices.IndexFunc(r.Members, func(m MemberReport) bool { return m.Name == f.Subject }); k >= 0 {
			m = r.Members[k].Member
		}
		next := f.steps()
		outage := (f.Code == QuorumUnknown || f.Code == QuorumLost) && f.Severity == Critical
		silent := f.Code == MemberNotServing && m.Live.Value.Err != "" && !m.PodState.Known()
		switch {
		case outage && j.mendFirst() != "":
			next = advice.Do("keep all data, and force no new cluster: " + j.mendFirst() + ", as the findings below say. Check the other machines for the same, then ask again")
		case outage && j.onlySilentEndpoint():
			next = advice.Do("change nothing yet: this may be one broken member of a cluster that serves. Give --endpoints the URLs of all members, also of those that are gone")
		case f.Code == ClusterSplit:
			next = j.advisor.reunite()
		case f.Code == QuorumLost && !j.isNew && !j.canComeBack():
			next = j.recovery.regainQuorum()
		case f.Code == QuorumUnknown && f.Severity == Critical && j.nothingServes():
			next = advice.Lead("check on each machine that its member does not serve; if none does, ", j.recovery.regainQuorum())
		case noAPIServer && f.Code == QuorumUnknown && j.unexplained:
			next = j.askOnHosts()
		case noAPIServer && f.steps().Has(advice.ReadsLog):
			read := cmp.Or(j.advisor.hosts().ReadLog(j.advisor.host(m)), "crictl logs $(crictl ps -a -q --name '^etcd$' | head -1) 2>&1")
			next = advice.Lead("read its log as root on its node, as with 'crictl logs': the API server needs the quorum", advice.Steps{manual.Do("Have it judged:", advice.Program(read).Pipe(advice.Plugin("doctor -f -").OnNode()))})
		case f.Code == MemberNotServing && j.mayBeLast(m):
			next = advice.Lead("its peers do not answer, so check their machines and the network; ", j.recovery.regainQuorum())
		case silent:
			next = advice.Lead(j.advisor.readHostLog(m), j.advisor.removeHost(m))
		case f.Code == NodeLost && r.Unmanaged == model.NotInPods:
			next = next.Then(j.advisor.removeHost(m))
		case f.Code == MemberWithoutPod, f.Code == MemberUnstarted:
			next = advice.Lead("start it, and restart no other member until then", j.advisor.removeHost(m))
		}
		f.Steps = &next
	}
}

// askOnHosts says how to learn about the quorum without an API server.
func (j *quorumJudge) askOnHosts() advice.Steps {
	if j.report.Quorum.Unknown == 0 {
		return advice.Do("keep all data, and resolve what keeps the members from serving, as the findings below say")
	}
	where, command := j.connected("doctor", "--live")
	return advice.Lead(findUnknown, advice.Steps{manual.Do("Ask them"+where+":", command)})
}

// onlySilentEndpoint reports whether a single URL was asked, in vain. A new cluster must not be forced on that evidence.
func (j *quorumJudge) onlySilentEndpoint() bool {
	members := j.report.Cluster.Members
	return len(members) == 1 && !members[0].PodState.Known() && j.memberList() == nil && j.nothingServes()
}

// nothingServes reports whether members were asked in vain, and not just refused us.
func (j *quorumJudge) nothingServes() bool {
	members := j.report.Cluster.Members
	reached := slices.ContainsFunc(members, func(m model.Member) bool { return m.Live.Value.Reached })
	return reached && !j.someServe && !slices.ContainsFunc(members, func(m model.Member) bool { return m.Live.Value.Refused || m.Live.Value.Denied })
}

func (adv *advisor) readHostLog(m model.Member) string {
	if command := adv.hosts().ReadLog(adv.host(m)); command != "" {
		return "read etcd's log on its node, or pipe it to 'doctor -f -' (" + command + ")"
	}
	return "read etcd's log on its node, with 'crictl logs' or 'journalctl -u etcd', or pipe it to 'doctor -f -'"
}

// hostSettings says where etcd's flags, probes and resources are set on a machine.
func (fs *facts) hostSettings() string {
	switch fs.distribution() {
	case distribution.K3s:
		return "/etc/rancher/k3s/config.yaml (etcd-arg)"
	case distribution.RKE2:
		return "/etc/rancher/rke2/config.yaml (etcd-arg, control-plane-*), from which RKE2 writes the manifest"
	case distribution.K0s:
		return "k0s.yaml (spec.storage.etcd.extraArgs)"
	case distribution.Talos:
		return "the machine configuration (cluster.etcd)"
	case distribution.OpenShift:
		return "etcd/cluster, as far as OpenShift's operator offers that: it undoes edits of the manifest"
	case distribution.Kubeadm:
		return "/etc/kubernetes/manifests/etcd.yaml"
	}
	return "etcd's manifest or service"
}

// hostRenewal says how a distribution other than kubeadm issues etcd's certificates again. Empty: it is none.
func (fs *facts) hostRenewal() string {
	switch d := fs.distribution(); d {
	case distribution.K3s, distribution.RKE2:
		return "stop the server, run '" + strings.ToLower(d.Name) + " certificate rotate --service etcd', and start it"
	case distribution.K0s:
		return "k0s issues them when it restarts"
	case distribution.Talos:
		return "Talos issues them when it reboots"
	case distribution.OpenShift:
		return "OpenShift issues them when you delete the node's Secrets etcd-peer-* and etcd-serving-* in openshift-etcd"
	}
	return ""
}

// mendFirst says what is seen to keep members down, and would keep a new cluster down too. Empty: nothing is.
func (j *quorumJudge) mendFirst() string {
	logsExpiry := func(m model.Member) bool {
		d := j.diagnoser.diagnose(m)
		return d.name == "CertificateExpired" && !j.anyMember(j.diagnoser.dataGone) // it can be a client's
	}
	full := func(m model.Member) bool {
		v := m.Volume.Value
		return v.AvailableKnown && v.Available < v.Capacity/100 && !j.answers(m)
	}
	switch {
	case j.anyMember(j.hasInvalidCertificate), j.anyMember(logsExpiry):
		return "first renew the certificates"
	case j.anyMember(full):
		return "first free space on the disk"
	}
	return ""
}

// mayBeLast reports whether the only logs are those of a minority, and this member asks peers in vain where its log ends.
func (j *quorumJudge) mayBeLast(m model.Member) bool {
	if !j.onlyLogs() || j.report.Quorum.State != QuorumIsUnknown || !seeksLeader(m) || j.report.PartlyRead {
		return false
	}
	others := j.others(m, func(o model.Member) bool { return len(o.Logs) > 0 })
	minority := len(others) == 0 || len(others)+1 < model.Quorum(j.size())
	someLed := slices.ContainsFunc(others, func(o model.Member) bool { return !seeksLeader(o) })
	return minority && !someLed && j.diagnoser.diagnose(m).aboutPeers() && len(missedPeers(m)) > 0
}
