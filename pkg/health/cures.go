package health

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The cures of the table in causes.go. Each fits the shape of the cluster and the state of its other members.

// curer words the advice for a diagnosis.
type curer struct {
	*facts
	diagnoser *diagnoser
	advisor   *advisor
	recovery  *recovery
}

// say is a cure that is the same everywhere. $1 stands for what the pattern has picked.
func say(text string) func(*curer, diagnosis) advice.Steps {
	return func(_ *curer, d diagnosis) advice.Steps { return advice.Do(strings.ReplaceAll(text, "$1", d.detail)) }
}

// inTemplate is a cure by a change of the pod, for which there is no command.
func inTemplate(change string) func(*curer, diagnosis) advice.Steps {
	return func(cu *curer, d diagnosis) advice.Steps {
		return cu.editPods(d, strings.ReplaceAll(change, "$1", d.detail))
	}
}

// inStore is a cure for the store of druid's backups.
func inStore(change string) func(*curer, diagnosis) advice.Steps {
	return say(change + "; the sidecar tries again by itself, and the volumes must stay")
}

// certificates is a cure by new certificates.
func certificates(change string) func(*curer, diagnosis) advice.Steps {
	return func(cu *curer, d diagnosis) advice.Steps {
		r := d.quote.Rejected
		allServe := d.container.Ready && d.killedBy == "" && !cu.diagnoser.othersDown(d.member) && !cu.saved()
		if allServe && r.From != "" && d.name != "CertificateExpired" {
			return cu.mendClient(d)
		}
		cure := advice.Do(change + cu.renewal(d) + "; keep all data")
		if r.ByRemote {
			return advice.Lead("the other side refuses this member's certificate: ", cure)
		}
		return cure
	}
}

// mendClient is for connections that a member rejects while its own certificates work.
func (cu *curer) mendClient(d diagnosis) advice.Steps {
	r := d.quote.Rejected
	find := "find the client" + advice.Prefixed(" at ", strings.ReplaceAll(r.From, " ", ", "))
	if r.ByRemote {
		return advice.Do(find + ", which refuses the member's certificate: its log says whether for the CA, the name or the dates. Change no member before you know")
	}
	return advice.Do("change no member: " + find + ", and give it a client certificate of etcd's CA; a scraper can use --listen-metrics-urls")
}

// renewal continues advice with where certificates are replaced. A member that serves mostly logs the fault of a peer's, and must not be restarted
// while that peer is down.
func (cu *curer) renewal(d diagnosis) string {
	const reissue = " (move the old files away; kubeadm init phase certs etcd-peer, etcd-server)"
	var down []string
	for _, m := range cu.others(model.Member{}, func(o model.Member) bool { return o.PodState.Known() && !o.PodState.Value.Etcd.Ready }) {
		down = append(down, m.PodState.Value.Node)
	}
	switch p := d.member.PodState.Value; {
	case !cu.onHosts():
		where := ", in " + cmp.Or(advice.Prefixed("Secret ", cu.report.Access.ServerSecret), "the Secrets that the pods mount")
		if cu.report.Access.ServerSecret != "" && cu.size() > 1 {
			where += " and that for peers"
		}
		if d.name == "CertificateExpired" && !cu.onEmptyDir() && !cu.anyMember(runsHook) {
			where += "; a new CA also needs a restart, of one pod at a time"
		}
		return where
	case cu.hostRenewal() != "":
		return ", on one node after the other, first where etcd is down (" + cu.hostRenewal() + ")"
	case d.name == "CertificateExpired":
		return " (kubeadm certs renew all), and restart the static pods on one node after the other, first where etcd is down"
	case !p.Etcd.Ready:
		return ", on " + nodeOf(d.member) + reissue
	case len(down) > 0:
		return ", on node " + strings.Join(down, ", ") + "; restart no member that is ready"
	default:
		return ", on one node at a time" + reissue
	}
}

// reach is the cure for a member that lacks its peers. If these do not run, nothing is wrong with it.
func reach(otherwise string) func(*curer, diagnosis) advice.Steps {
	return func(cu *curer, d diagnosis) advice.Steps {
		if keep := cu.recovery.keepLaterWrites(d.member); keep != nil {
			return keep
		}
		if leave := cu.waitsForOthers(d); leave != "" {
			return advice.Do(leave)
		}
		return cu.recovery.saveNewest().Do(otherwise + "; keep all volumes")
	}
}

// publishNames is for names of members that do not resolve. By default a Service has only those of ready pods, and etcd needs them to become ready.
func (cu *curer) publishNames(d diagnosis) advice.Steps {
	const dns = "check the cluster's DNS and domain, and "
	if cu.report.Access.PublishesUnready && d.detail == "" {
		return reach(dns+"that the peer URLs name Service "+cu.report.Access.Service+", which publishes unready pods already, and that its selector fits")(cu, d)
	}
	if service := cu.report.Access.Service; service != "" && cu.report.Key.Kind == model.KindStatefulSet && cu.waitsForOthers(d) == "" {
		change, fields := dns+"let the headless Service publish pods that are not ready", ""
		if d.detail != "" { // Bitnami's script counts the addresses
			change, fields = "let the headless Service have one address for each pod, ready or not", `,"ipFamilyPolicy":"SingleStack"`
		}
		return advice.Do("keep all volumes; "+change, cu.kubectl("patch service", service).With("-p", `{"spec":{"publishNotReadyAddresses":true`+fields+`}}`))
	}
	return reach(dns+"that the headless Service exists with publishNotReadyAddresses: true")(cu, d)
}

func (cu *curer) waitsForOthers(d diagnosis) string {
	down := cu.others(d.member, func(o model.Member) bool {
		return cu.recovery.ages.isEmpty(o) || cu.diagnoser.hasNoData(o) || (cu.diagnoser.stands(o) && cu.diagnoser.diagnose(o).name != d.name)
	})
	if len(down) == 0 || cu.size()-len(down) >= model.Quorum(cu.size()) || cu.provenWithout(d.member) {
		return ""
	}
	const leave = "leave this member and its data as they are: it waits for a quorum"
	down = slices.DeleteFunc(down, func(o model.Member) bool { return cu.recovery.ages.isEmpty(o) || cu.diagnoser.hasNoData(o) })
	if len(down) == 0 || cu.diagnoser.isQuorumDataLost() {
		return leave
	}
	return leave + ", so bring back " + names(down)
}

// deleteAlike is the command that recreates the pods which fail for a cause.
func (cu *curer) deleteAlike(d diagnosis) advice.Command {
	return cu.deletePods(cu.diagnoser.alike(d)...).With(mayBeReplaced)
}

// elsewhereDefined completes a change with where to make it, if that is not the StatefulSet. Nil: it is.
func (cu *curer) elsewhereDefined(d diagnosis, change string) advice.Steps {
	switch owner, p := cu.report.Set.Value.Owner, d.member.PodState.Value; {
	case cu.onHosts():
		return advice.Do(change + ", on " + nodeOf(d.member) + ", in " + cu.hostSettings())
	case p.EmptyDir && beenReady(p) && !cu.othersReady(d) && !cu.diagnoser.dataGone(d.member):
		return advice.Do(change + ", but first copy its emptyDir on node " + p.Node + ": a new pod loses the data")
	case cu.report.Unmanaged != "" || cu.report.NoSet:
		return advice.Do(change + ", where pod " + d.member.Pod + " is defined; restart no other pod")
	case cu.report.Key.Kind == model.KindEtcd:
		return advice.Do(change+", in the Etcd, and have druid apply it", cu.advisor.annotate(askReconcile))
	case owner != "":
		return advice.Do(change + ", in " + owner + ", which manages the StatefulSet; restart no other pod")
	case cu.onEmptyDir() && cu.othersReady(d):
		return advice.Do(change + ", but only after you have saved a snapshot: a new template replaces the pods, and their data is on an emptyDir")
	default:
		return nil
	}
}

func (cu *curer) othersReady(d diagnosis) bool {
	return len(cu.others(d.member, func(o model.Member) bool { return o.PodState.Value.Etcd.Ready })) > 0
}

// editPods says how to make a change so that only the failing pods restart.
func (cu *curer) editPods(d diagnosis, change string) advice.Steps {
	if next := cu.elsewhereDefined(d, change); next != nil {
		return next
	}
	set, name := cu.report.Set.Value, cu.report.Key.Name
	switch revision := d.member.PodState.Value.RevisionHash; {
	case revision != "" && set.UpdateRevision != "" && revision != set.UpdateRevision:
		return advice.Do(change+"; if the template has that now, delete only the failing pods", cu.deleteAlike(d))
	case set.CurrentRevision != set.UpdateRevision && cu.othersReady(d) && !cu.hasOldTemplateSameImage(d.member):
		return advice.Do(change+". Delete no other pod").Do("to go back", cu.undoSet(), cu.deleteAlike(d))
	case cu.othersReady(d) && !cu.advisor.onDelete().IsZero():
		return advice.Do(change+", under updateStrategy OnDelete, so that healthy members do not restart; then", cu.deleteAlike(d))
	default:
		return advice.Do(change, cu.kubectl("edit statefulset", name), cu.deleteAlike(d))
	}
}

// patchPods continues advice with the command that changes the template's pod by a patch, and restarts only the failing pods.
func (cu *curer) patchPods(d diagnosis, patch string) advice.Steps {
	note, strategy := "", ""
	if !cu.advisor.onDelete().IsZero() && cu.othersReady(d) {
		note, strategy = " (sets OnDelete, to spare the others)", `"updateStrategy":{"type":"OnDelete","rollingUpdate":null},`
	}
	return advice.Do(note, cu.patchSet(fmt.Sprintf(`{"spec":{%s"template":{"spec":{%s}}}}`, strategy, patch)), cu.deleteAlike(d))
}

// patchContainer is patchPods for fields of the failing container.
func (cu *curer) patchContainer(d diagnosis, fields string) advice.Steps {
	list := "containers"
	if d.container.Name == d.member.PodState.Value.Init.Name {
		list = "initContainers"
	}
	return cu.patchPods(d, fmt.Sprintf(`%q:[{"name":%q,%s}]`, list, d.container.Name, fields))
}

func (cu *curer) pullImage(d diagnosis) advice.Steps {
	const change = "correct the image or its pull secret, or let the node reach the registry"
	if cu.elsewhereDefined(d, "") != nil {
		return advice.Do(change+"; the registry's answer is in", cu.kubectl("describe pod", d.member.Pod))
	}
	return cu.editPods(d, change)
}

func (cu *curer) legacyImage(d diagnosis) advice.Steps {
	image := "docker.io/bitnamilegacy/" + d.detail
	change := "use " + image + ", which gets no updates, or a copy of your own"
	return cu.elsewhereDefined(d, change).Or(advice.Lead(change, cu.patchContainer(d, fmt.Sprintf(`"image":%q`, image))))
}

// raiseMemory is for a container that is killed for memory.
func (cu *curer) raiseMemory(d diagnosis) advice.Steps {
	c, more := d.container, "2Gi"
	if c.MemoryLimit > 0 {
		more = quantity(2 * c.MemoryLimit)
	}
	switch {
	case c.Name == d.member.PodState.Value.Etcd.Name && (c.MemoryLimit > 0 || cu.report.Unmanaged == ""):
		return cu.advisor.moreMemory(d.member)
	case cu.report.Key.Kind == model.KindEtcd:
		patch := fmt.Sprintf(`{"spec":{"backup":{"resources":{"limits":{"memory":%q}}}}}`, more)
		return advice.Do("give it more memory, in spec.backup.resources", cu.kubectl("patch etcd", cu.report.Key.Name).With("--type merge -p", patch), cu.advisor.annotate(askReconcile))
	case c.MemoryLimit == 0:
		return advice.Do("it has no memory limit, so " + nodeOf(d.member) + " is short of memory: give that more, or move other pods away")
	}
	change := "raise the memory limit of container " + c.Name
	return cu.elsewhereDefined(d, change).Or(advice.Lead(change, cu.patchContainer(d, fmt.Sprintf(`"resources":{"limits":{"memory":%q}}`, more))))
}

// underQuota is for a database that has reached its quota.
func (cu *curer) underQuota(d diagnosis) advice.Steps {
	if d.container.State != "Running" && d.killedBy == "" {
		return cu.advisor.freeSpace(d.member)
	}
	return cu.probeFirst().Or(cu.endAlarm(d))
}

func (cu *curer) moreRoom(d diagnosis) advice.Steps {
	next := cu.advisor.growVolume(d.member)
	for _, c := range d.member.OtherClaims {
		next = next.Do("that is for the database's claim; if " + c.Name + " is the full one, raise its request instead")
	}
	return next
}

func (cu *curer) fasterDisk(d diagnosis) advice.Steps { return cu.advisor.fasterDisk(d.member) }

// freePort offers no other port: peers and clients know this one.
func (cu *curer) freePort(d diagnosis) advice.Steps {
	return advice.Do("on " + nodeOf(d.member) + ", stop what listens on " + d.detail + ", often an older etcd (ss -ltnp shows it); keep the data and the ports")
}

// remount is for storage that fails. The data may be sound.
func (cu *curer) remount(d diagnosis) advice.Steps {
	p := d.member.PodState.Value
	check := "check that the directory is on a writable volume, and repair the storage (see the kernel log of " + nodeOf(d.member) + ")"
	if cu.report.Unmanaged != "" || cu.report.NoSet || p.EmptyDir || d.member.Unclaimed {
		return advice.Do(check)
	}
	if cu.servesWithout(d.member) && cu.size() > 2 && !d.container.LeavesOnStop && cu.recovery.keepOnlyCopy(d.member) == nil {
		return advice.Lead(check, procedure(advice.Do("mount it again, which a restart of the container does not do", cu.deletePods(d.member)).
			Then(advice.Lead("only if that does not help, give it a new volume", cu.advisor.replace(d.member)))))
	}
	return advice.Do(check+", and keep the claim; then mount it again", cu.deleteAlike(d))
}

// ownVolume is for a volume that the container's user may not write to.
func (cu *curer) ownVolume(d diagnosis) advice.Steps {
	p, c := d.member.PodState.Value, d.container
	user := "the container's user"
	if c.User != 0 {
		user = fmt.Sprint("user ", c.User)
	}
	if c.Name != p.Etcd.Name && strings.Contains(d.quote.Text, "chown") {
		return advice.Do("the storage forbids chown, as NFS with root_squash does: set the volume's owner on the storage server, and leave out container " + c.Name)
	}
	chown := "make " + user + " the owner of the volume (chown -R"
	if c.Bitnami {
		chown += "; chart value volumePermissions.enabled=true does that"
	}
	switch chown += ")"; {
	case cu.onHosts():
		return advice.Do("on " + nodeOf(d.member) + ", let " + user + " write to " + path.Dir(d.detail+"/") + ": check its owner (chown -R) and its SELinux label")
	case p.FSGroup != 0:
		return advice.Do(chown + ": this storage ignores fsGroup, as NFS and hostPath do. The pods then start by themselves")
	case c.User == 0 || cu.elsewhereDefined(d, "") != nil:
		return advice.Do(chown + ", or set securityContext.fsGroup")
	default:
		return advice.Lead("set fsGroup, or on NFS and hostPath "+chown, cu.patchPods(d, fmt.Sprintf(`"securityContext":{"fsGroup":%d}`, c.User)))
	}
}

func (cu *curer) ownAddress(d diagnosis) advice.Steps {
	if cu.onHosts() {
		return advice.Do("give " + nodeOf(d.member) + " the address of " + d.detail + " back; or put its new one into etcd's manifest, its certificates and its peer URL ('etcdctl member update'). Keep the data")
	}
	return cu.editPods(d, "listen on 0.0.0.0 or the pod's own IP, and not on "+d.detail)
}

func (cu *curer) compareHashes(d diagnosis) advice.Steps {
	if d.quote.Level == model.LogFatal && cu.servesWithout(d.member) {
		return cu.rejoin(d) // it has compared itself with them
	}
	return advice.Lead("compare the hashes before you replace a member or disarm the alarm", cu.connect("doctor", "--hash"))
}

// newData is for a member that will never serve with what is on its volume. Where that comes from depends on the others.
func (cu *curer) newData(d diagnosis) advice.Steps {
	m := d.member
	left := cu.others(m, func(o model.Member) bool {
		return !cu.diagnoser.dataGone(o) && !cu.diagnoser.hasNoData(o) && !cu.diagnoser.diagnose(o).is(unusable)
	})
	voters := cu.size() - len(cu.others(model.Member{}, func(o model.Member) bool { return cu.diagnoser.diagnose(o).name == causeRemoved }))
	switch {
	case cu.servesWithout(m):
		return cu.rejoin(d)
	case cu.recovery.askOthers() != nil:
		return cu.recovery.askOthers()
	case cu.size() == 1 && cu.onHosts():
		return cu.recovery.restoreHost(m)
	case cu.size() == 1 && d.name != "DataDamaged":
		return cu.editPods(d, "keep its volume; for a single member, --initial-cluster must name only itself, and --initial-cluster-state be new")
	case len(left) > 0 && len(left) >= model.Quorum(voters):
		return advice.Do("keep all volumes, and first bring back " + names(left) + "; only when they serve, replace this member")
	case cu.onHosts():
		return cu.recovery.regainQuorum()
	case cu.onEmptyDir() && cu.recovery.rebuild() != nil:
		return cu.recovery.rebuild()
	case cu.report.Unmanaged != "" || cu.report.NoSet:
		return advice.Do("no quorum can come back: keep a copy of each member's data, and start a new cluster from the newest sound one, or from a snapshot (etcdutl snapshot restore)").That(advice.StartsCluster)
	case cu.size() == 1:
		return advice.Lead("no other member has the data, so ", cu.restoreOnly(m, "restore"))
	case cu.diagnoser.areAllVolumesNew():
		return cu.recovery.restoreBackup("restore")
	default:
		return advice.Lead("the remaining data is not enough for a quorum. Do not delete any PVC, and restore the newest data that is left", cu.restore("restore", ""))
	}
}

// rejoin gives a member the data of the others, which serve.
func (cu *curer) rejoin(d diagnosis) advice.Steps {
	const futile = "restarts do not help: "
	m, p := d.member, d.member.PodState.Value
	switch {
	case cu.recovery.keepOnlyCopy(m) != nil:
		return cu.recovery.keepOnlyCopy(m)
	case cu.onHosts():
		return advice.Lead(futile, cu.recovery.rejoinHost(m))
	}
	broken := slices.DeleteFunc(cu.diagnoser.alike(d), func(o model.Member) bool { return cu.recovery.keepOnlyCopy(o) != nil || cu.replaceRefused(o) != "" })
	switch refused := cu.replaceRefused(m) != ""; {
	case runsHook(m) && !refused && cu.elsewhereDefined(d, "") == nil:
		hook := "turn off the preStop hook that removes members"
		if p.Etcd.Bitnami {
			hook += " (chart value removeMemberOnContainerTermination)"
		}
		d.container = p.Etcd
		first := strings.Join(append(cu.beforeReplace(), hook), ", ")
		return advice.Lead(futile+first+", and add it again with new data", cu.advisor.thenReplace(cu.patchContainer(d, `"lifecycle":null`), broken))
	case refused, runsHook(m), len(broken) == 0, cu.report.Key.Kind == model.KindEtcd:
		broken = []model.Member{m}
	}
	return advice.Lead(futile+"add it again with new data", cu.advisor.replace(broken...))
}

// oneCluster is for members of different clusters. Those that serve can be the new, empty one.
func (cu *curer) oneCluster(d diagnosis) advice.Steps {
	switch m := d.member; {
	case cu.recovery.keepOnlyCopy(m) != nil:
		return cu.recovery.keepOnlyCopy(m)
	case !m.PodState.Value.Etcd.Ready && cu.servesWithout(m):
		return cu.rejoin(d)
	default:
		return cu.recovery.replaceLoneMember().Or(advice.Do("delete nothing until you know which cluster has the real data, then replace the members of the other").Then(cu.advisor.compareMembers()))
	}
}

func (cu *curer) clearMemberList(d diagnosis) advice.Steps {
	if !cu.servesWithout(d.member) {
		return advice.Do(cmp.Or(cu.waitsForOthers(d), "first bring the other members back; keep all volumes"))
	}
	return advice.Lead("bring back the members that are down, and remove entries that are left over ('etcdctl member remove'); this names them", cu.connect("doctor", "--live"))
}

// somethingToJoin is for a member without data that is told to join a cluster.
func (cu *curer) somethingToJoin(d diagnosis) advice.Steps {
	switch all := len(cu.diagnoser.alike(d)) >= cu.size(); {
	case all && !cu.onHosts() && !slices.ContainsFunc(cu.report.Cluster.Members, func(m model.Member) bool { return beenReady(m.PodState.Value) }):
		setting := "--initial-cluster-state=new"
		if d.container.Bitnami {
			setting = "chart value initialClusterState=new (ETCD_INITIAL_CLUSTER_STATE)"
		}
		return cu.editPods(d, "no member has data; unless the old volumes can be brought back, begin an empty cluster with "+setting)
	case cu.provenWithout(d.member) && len(cu.diagnoser.alike(d)) > 1:
		return cu.rejoin(d) // Bitnami's script waits for a majority of the replicas, and not of the members
	case cu.servesWithout(d.member):
		return advice.Do("the others serve, so let it reach them: check DNS, network policies, and the peer URLs in its --initial-cluster; keep their volumes")
	default:
		return cu.newData(d)
	}
}

func (cu *curer) backupFails(d diagnosis) advice.Steps {
	if cu.servesWithout(d.member) {
		return cu.rejoin(d)
	}
	return advice.Do("keep the volume and the bucket, and find the snapshot that is damaged or missing", cu.plugin("backup verify", cu.report.Key.Argument()))
}

// brokenProbe matches the output of a probe that fails whether etcd serves or not.
const brokenProbe = `(?i)not found|no such file|permission denied|statuscode: 4\d\d|unknown (?:flag|command)`

// patientProbe is for a container that a probe ends, and whose log shows no reason for that.
func (cu *curer) patientProbe(d diagnosis) advice.Steps {
	if next := cu.waitsForOthers(d); next != "" {
		return advice.Do(next)
	}
	for _, e := range d.member.Events {
		if strings.HasPrefix(strings.ToLower(e.Message), d.detail+" probe") && compiled(brokenProbe).MatchString(e.Message) {
			return cu.editPods(d, "correct the "+d.detail+" probe, which more time does not help")
		}
	}
	c := d.container
	change, fields := "give it time to start, by a startup probe", `"startupProbe":`+c.StartupProbe
	killedAfterStart := !c.Last.Started.IsZero() && c.Last.Time.Sub(c.Last.Started) > 2*c.StartLimit+sameTrouble/5
	switch {
	case d.detail == "startup":
		change, fields = "give it more time to start", `"startupProbe":{"failureThreshold":360}`
	case c.StartupProbe == "" || killedAfterStart:
		change, fields = "find out what stalls it (disk, CPU), and make the liveness probe more patient", `"livenessProbe":{"failureThreshold":30,"timeoutSeconds":15}`
	}
	return cu.elsewhereDefined(d, change).Or(advice.Lead(change, cu.patchContainer(d, fields)))
}

func (cu *curer) whoStops(d diagnosis) advice.Steps {
	return advice.Do("etcd and its data are sound: read the kubelet's log on " + nodeOf(d.member) + ", which says whether a probe has failed. If other pods restart too, give kubelet and containerd the same cgroup driver (SystemdCgroup = true)")
}

func (cu *curer) endAlarm(d diagnosis) advice.Steps {
	if hasLogged(d.member, func(e model.LogEntry) bool { return e.FreedNothing }) && !cu.onEmptyDir() {
		raise := cu.advisor.raiseQuota()
		if cu.onHosts() {
			raise += " in " + cu.hostSettings()
		}
		return advice.Lead("a defragmentation has freed nothing, so do not just repeat it. Unless a compaction frees space, delete keys, or "+raise+
			". Then compact, defragment and disarm the alarm", cu.advisor.defragment("--compact --disarm", nil))
	}
	text := "compact, defragment and disarm the alarm"
	if d.container.NeverCompacts && cu.report.Key.Kind == model.KindStatefulSet {
		text += " (later set --auto-compaction-retention, or the database may fill again)"
	}
	return advice.Lead(text, cu.advisor.defragment("--compact --disarm", nil))
}

// probeFirst is for a full database whose members a probe keeps down, so that no space can be freed. Nil: none does.
func (cu *curer) probeFirst() advice.Steps {
	killed := cu.others(model.Member{}, func(m model.Member) bool {
		if m.PodState.Value.Etcd.State != "Waiting" {
			return false
		}
		d := cu.diagnoser.diagnose(m)
		return d.killedBy != "" && (d.name == causeFull || (d.name == causeProbe && cu.noSpace()))
	})
	if len(killed) == 0 || cu.onEmptyDir() {
		return nil
	}
	d := cu.diagnoser.diagnose(killed[0])
	change, fields := "take out the probes that fail on the alarm", `"livenessProbe":null,"startupProbe":null`
	if cu.report.Set.Value.PodManagement == "OrderedReady" { // or only the first pod comes back
		fields += `,"readinessProbe":null`
	}
	if d.container.LeavesOnStop {
		change, fields = change+", and the preStop hook that removes members", fields+`,"lifecycle":null`
	}
	steps := cu.elsewhereDefined(d, change).Or(advice.Lead(change, cu.patchContainer(d, fields))).
		Then(advice.Lead("when all members run, ", cu.endAlarm(d))).Do("put the probes back; for liveness, " + alarmProof)
	return advice.Lead("first keep the members running, or no space can be freed", procedure(steps))
}
