package remedy

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Fixes selects the fix for a diagnosed cause.
type Fixes struct {
	*facts.Facts
	diagnoser      *diagnosis.Diagnoser
	connection     *Connection
	failingPods    *FailingPods
	pods           *Pods
	certificates   *Certificates
	networkFixes   *networkFixes
	containerFixes *containerFixes
	storageFixes   *storageFixes
	dataFixes      *dataFixes
	initialCluster *InitialCluster
}

// fix returns the advice for a diagnosed cause.
type fix func(diagnosis.Diagnosis) advice.Steps

// ofTLSChange are the causes that members log while some of them have new TLS settings.
var ofTLSChange = []string{diagnosis.TLSOnOneSide, diagnosis.CertificateRefused, diagnosis.CertificateAuthority, diagnosis.ClientWithoutCertificate}

// Fix returns the advice for a diagnosis. It returns nil if the cause is unknown.
func (fx *Fixes) Fix(d diagnosis.Diagnosis) advice.Steps {
	if slices.Contains(ofTLSChange, d.Name) && fx.IsDruidRestartingMembers() {
		return advice.Do("wait, and do not change any certificate. Members refuse each other while etcd-druid restarts them with other TLS settings. " +
			"Check again in a few minutes")
	}
	if fix, ok := fx.table()[d.Name]; ok {
		// The repair creates a pod, in which the same init container would remove the member again.
		if first := fx.CorrectInitScript(d); first != nil {
			return first.Then(fix(d))
		}
		return fix(d)
	}
	return nil
}

// table returns the fix for each cause that package diagnosis knows. The files fix_*.go have the longer fixes.
func (fx *Fixes) table() map[string]fix {
	return map[string]fix{
		diagnosis.OutOfMemory:             fx.containerFixes.raiseMemory,
		diagnosis.BitnamiImageGone:        fx.containerFixes.useLegacyImage,
		diagnosis.ImageNotPulled:          fx.containerFixes.fixImagePull,
		diagnosis.ObjectMissing:           fixByText("create what is missing ($1). The kubelet then starts the container automatically"),
		diagnosis.WrongArchitecture:       fx.failingPods.fixInTemplate("use an image for the node's architecture, or select other nodes"),
		diagnosis.ArchitectureUnsupported: fx.failingPods.fixInTemplate("use a newer etcd, or set ETCD_UNSUPPORTED_ARCH to the architecture, such as arm64"),
		diagnosis.CommandMissing:          fx.failingPods.fixInTemplate("use an image that has this program, or a command that does not need the program (etcd's own images have no shell)"),
		diagnosis.RunsAsRoot:              fx.failingPods.fixInTemplate("set securityContext.runAsUser and fsGroup"),
		diagnosis.UnknownFlag:             fx.containerFixes.fixUnknownArgument,
		diagnosis.UnknownCommand:          fx.containerFixes.fixUnknownArgument,
		diagnosis.SetTwice: fx.failingPods.fixInTemplate("remove either the variable or the flag (if the variable comes from a Service named etcd-…, set " +
			"enableServiceLinks: false)"),
		diagnosis.InitialCluster:   fx.initialCluster.fixInitialClusterEntry,
		diagnosis.VariableMissing:  fx.failingPods.fixInTemplate("set $1, or use the image that the chart was made for"),
		diagnosis.NoPassword:       fx.failingPods.fixInTemplate("set ETCD_ROOT_PASSWORD (chart value auth.rbac.rootPassword), or ALLOW_NONE_AUTHENTICATION=yes"),
		diagnosis.StoreUnwritable:  fixInStore("let the sidecar's user write to the directory of spec.backup.store. The data volume is not affected"),
		diagnosis.StoreFull:        fixInStore("add space to the backup store, and keep the latest backups. The data volume is not affected"),
		diagnosis.VolumeFull:       fx.storageFixes.fixFullVolume,
		diagnosis.VolumeReadOnly:   fx.storageFixes.remountVolume,
		diagnosis.VolumeFails:      fx.storageFixes.remountVolume,
		diagnosis.KeyUnreadable:    fx.failingPods.fixInTemplate("let the container's user read $1. Set the Secret volume's defaultMode and fsGroup, or the file's owner"),
		diagnosis.DirectoryMode:    fx.failingPods.fixInTemplate("run chmod 700 $1 in an init container, or use a newer patch release of etcd, which only warns"),
		diagnosis.PermissionDenied: fx.storageFixes.fixVolumeOwner,
		diagnosis.DataLocked: fixByText("stop the other etcd that uses this directory, on the node or in an old pod, or use storage that " +
			"supports file locks. Do not delete any file"),
		diagnosis.TooManyFiles: fixByText("raise the container runtime's limit of open files on the member's node, and find the client that " +
			"opens so many connections"),
		diagnosis.NewerData:      fx.failingPods.fixVersion("go back to the newer version, and keep the data: etcd can't start on the data of a newer minor version"),
		diagnosis.VersionSkipped: fx.failingPods.fixVersion("use the cluster's version, and upgrade by one minor version at a time"),
		diagnosis.V2Data:         fx.dataFixes.fixV2Data,
		diagnosis.LearnersOnUpgrade: fx.failingPods.fixVersion("do not upgrade any other member. Go back to etcd 3.5, and update all members to the newest 3.5 " +
			"patch release before you upgrade again"),
		diagnosis.RemovalReplayed: fx.failingPods.fixVersion("keep the data, which is intact, and use the newest patch release of etcd 3.5. " +
			"Do not restart any other member on 3.5.0"),
		diagnosis.DataDiffers:   fx.dataFixes.compareHashes,
		diagnosis.DataDamaged:   fx.dataFixes.provideNewData,
		diagnosis.MemberRemoved: fx.dataFixes.provideNewData,
		diagnosis.DataLost:      fx.dataFixes.provideNewData,
		diagnosis.EntryUnnamed:  fx.dataFixes.provideNewData,
		diagnosis.NotAdded:      fx.initialCluster.fixUnmatchedList,
		diagnosis.MemberIDLost:  fx.dataFixes.provideNewData,
		diagnosis.IDFileMissing: fx.failingPods.fixInTemplate("keep the data, which is not the cause. Correct the start script so that etcd starts without $1, " +
			"or write the member's ID to that file"),
		diagnosis.OtherCluster:  fx.dataFixes.fixSplit,
		diagnosis.JoinRefused:   fx.dataFixes.clearMemberList,
		diagnosis.WrongPassword: fx.fixPassword,
		diagnosis.NoUser: fixByText("give the pod the root password that etcd uses (chart value auth.rbac.rootPassword), or run 'etcdctl " +
			"auth disable' with that password. Keep the data"),
		diagnosis.NoSnapshot:              fx.failingPods.fixInTemplate("provide the snapshot, or turn off chart values startFromSnapshot and disasterRecovery"),
		diagnosis.ProbeWithoutCertificate: fx.failingPods.fixInTemplate("probe a port of --listen-metrics-urls with http, or use an exec probe"),
		diagnosis.CertificateEarly:        fixByText("correct the clock of the node, or of the machine that issued the certificate (NTP); the data is not affected"),
		diagnosis.CertificateExpired:      fx.certificates.fixCertificates("renew the certificates"),
		diagnosis.CertificateNames:        fx.certificates.fixCertificateNames,
		diagnosis.CertificateUsage:        fx.certificates.fixCertificates("issue certificates with both usages, server auth and client auth"),
		diagnosis.CertificateAuthority:    fx.certificates.fixCertificates("give all members certificates of one CA, or a CA file with both the old and the new one"),
		diagnosis.BadKeyPair:              fx.certificates.fixCertificates("provide a certificate and the matching key, both as PEM"),
		diagnosis.FileMissing:             fx.failingPods.fixInTemplate("mount the file, or correct its path"),
		diagnosis.AddressInUse:            fx.networkFixes.freePort,
		diagnosis.AddressGone:             fx.networkFixes.fixListenAddress,
		diagnosis.AddressChanged:          fx.networkFixes.fixListedAddress,
		diagnosis.BadSetting:              fx.failingPods.fixInTemplate("correct the setting that the message names"),
		diagnosis.BucketMissing:           fixInStore("create the bucket, or correct spec.backup.store.container"),
		diagnosis.StoreDenies:             fixInStore("put valid credentials into the Secret of spec.backup.store.secretRef"),
		diagnosis.StoreUnreachable:        fixInStore("let the pod reach the backup store. Check the store's endpoint, DNS and the network policies"),
		diagnosis.WrongVolume:             fixByText("attach the member's own volume. Do not delete either volume, because the mounted volume has another cluster's data"),
		diagnosis.BehindBackup: fixByText("check that the volume and spec.backup.store.prefix belong to the same cluster. " +
			"Do not delete the volume or the backups until you know which is newer"),
		diagnosis.DeltaMismatch:   fx.dataFixes.skipDeltas,
		diagnosis.RestoreTooLarge: fx.dataFixes.raiseRestoreLimits,
		diagnosis.RestoreFails:    fx.dataFixes.fixFailedRestore,
		diagnosis.DatabaseFull:    fx.storageFixes.fixFullDatabase,
		diagnosis.TLSOnOneSide: fixByText("use the same scheme (http or https) on both sides, including probes. " +
			"Peer URLs are stored in the data, and only 'etcdctl member update' changes them"),
		diagnosis.CertificateRefused:       fx.certificates.fixCertificates("check the certificate's dates, names and CA (the other side logs which is wrong), and replace the certificate"),
		diagnosis.NamesUnresolved:          fx.networkFixes.publishNames,
		diagnosis.NothingToJoin:            fx.dataFixes.fixNothingToJoin,
		diagnosis.PeersUnreachable:         fx.networkFixes.fixConnectivity("let the members reach each other at their peer URLs: check network policies, firewalls, a mesh's sidecar, and whether addresses have changed"),
		diagnosis.SlowDisk:                 fx.storageFixes.fixSlowDisk,
		diagnosis.ClocksDiffer:             fixByText("synchronise the clocks of the nodes (NTP)"),
		diagnosis.ClientWithoutCertificate: fx.certificates.fixClient,
		diagnosis.ProbeKills:               fx.containerFixes.relaxProbe,
		diagnosis.SlowToOpen:               fixByText("give etcd time to start. If that is not enough, stop the other etcd that uses this directory. Do not delete any file"),
		diagnosis.StoppedFromOutside:       fx.containerFixes.investigateStops,
		diagnosis.NoQuorum: fx.networkFixes.fixConnectivity("check that the members reach each other at their peer URLs, and that every member in the member " +
			"list still exists"),
		diagnosis.RemovedMembersReturn: fixByText("keep all data, and do not upgrade any other member. Take this member back to etcd 3.5. " +
			"Update all members to 3.5.26 or newer, which drops the removed members, before you upgrade again"),
		diagnosis.UnlistedPeers: fixByText("doctor does not recognize why this member has another member list. A change of the network does not help. " +
			"Keep all data, and do not restart any other member. Check what has changed recently, such as etcd's version"),
		diagnosis.WaitsToJoin:     fixByText("do not change anything. The member retries automatically. Check again in a few minutes"),
		diagnosis.ScaledOut:       fx.initialCluster.scaleBack,
		diagnosis.VolumeLost:      fx.dataFixes.provideNewData,
		diagnosis.PathNotOnVolume: fx.failingPods.fixInTemplate("keep the data volume. Correct the path $1, or mount a writable volume there"),
		diagnosis.RecreatedEmpty:  fx.dataFixes.provideNewData,
		diagnosis.ProbablyRemoved: fx.dataFixes.rejoinMember,

		diagnosis.ProbeFails:        fx.correctProbe,
		diagnosis.ScriptNeedsQuorum: fx.skipRequest,
	}
}

// fixByText returns a fix that is the same for every cluster. $1 stands for Diagnosis.Detail.
func fixByText(text string) fix {
	return func(d diagnosis.Diagnosis) advice.Steps {
		return advice.Do(strings.ReplaceAll(text, "$1", d.Detail))
	}
}

// fixInStore returns a fix for etcd-druid's backup store.
func fixInStore(change string) fix {
	return fixByText(change + ". The sidecar retries automatically. Do not delete any volume")
}

// PreventRecurrence returns the advice for a known cause that has ended an earlier run of a member. The member has recovered, so the advice
// neither restarts nor replaces the member.
func (fx *Fixes) PreventRecurrence(d diagnosis.Diagnosis) advice.Steps {
	const recovered = "the member runs again, so keep its data. "
	switch fix := fx.Fix(d); {
	case d.Name == diagnosis.VolumeFails, d.Name == diagnosis.VolumeReadOnly:
		return advice.Do(recovered + "The errors can recur, so check the storage system, and the kernel log of " + phrase.NameNode(d.Member))
	case d.Has(diagnosis.Unusable):
		return advice.Do(recovered + "To check that the data is the same as on the other members, " + fx.connection.AddHash())
	case fix.Has(advice.ChangesPods | advice.DiscardsData | advice.StartsCluster | advice.RemovesMember):
		return advice.Do(recovered + "If the member fails again, run doctor while the member is down to get the steps")
	default:
		return advice.Lead("the member runs again. If the cause persists, ", fix)
	}
}

// ConfirmRecovery returns the advice for a member of etcd-druid that runs again after it has failed on its data.
func (fx *Fixes) ConfirmRecovery() advice.Steps {
	return advice.Do("no repair is needed, because the sidecar replaces unusable data. To check that the data is the same as on the other members, " +
		fx.connection.AddHash())
}

// Unrecognized returns the advice for a failure whose evidence is quoted, but matches no known cause.
func (fx *Fixes) Unrecognized(d diagnosis.Diagnosis) advice.Steps {
	if fx.HasNewPod(d.Member) && !facts.HasExited(d.Container) && d.Weight() < diagnosis.WeightFatal {
		return advice.Do("the pod is new, and may still be starting. Do not restart any other member. Check again in a minute").That(advice.IsGeneric)
	}
	if found := d.FindInitError(); found.Name != "" {
		return advice.Do("keep the member's data, and do not restart any other member. First correct the error of init container " +
			found.Container + ", which may have left the member unprepared")
	}
	if d.IsScriptError() {
		return advice.Do("a command of the start script fails, and not etcd. Keep the member's data, and do not restart any other member. " +
			"Find the command that prints the quoted error, and correct that command or what the command needs")
	}
	return advice.Do("doctor does not recognize the cause. Keep the member's data, and do not restart any other member. " +
		"Check what has changed recently, and search etcd's issues for any quoted error").That(advice.IsGeneric)
}

// Hung returns the advice for a member that runs, does not respond and logs no error. It returns nil if the member may still be starting.
func (fx *Fixes) Hung(d diagnosis.Diagnosis) advice.Steps {
	m, p := d.Member, d.Member.PodState.Value
	if p.Etcd.State != "Running" || !facts.HasServedSinceStart(p) || d.Weight() > diagnosis.WeightWarning {
		return nil
	}
	const hangs = "etcd probably hangs, because its log has no error. Do not restart any other member. "
	if len(facts.ListTerminatingClaims(m)) > 0 {
		return advice.Do(hangs + "Do not restart this member either, because its PVC is being deleted. Follow finding ClaimTerminating").That(advice.Refers | advice.Prohibits)
	}
	losesMember := facts.HasRemovalHook(m) || facts.HasUnknownHook(m) || fx.Cluster.Set.Value.Template.ErasesData
	// A task that only waits for the members needs the restart too.
	isAtWork := func(t model.MemberTask) bool {
		return !safety.MayGiveWay(t) || t.Reason == v1alpha1.TaskReasonDefragmenting
	}
	disturbsWork := slices.ContainsFunc(fx.Cluster.MemberTasks, isAtWork) || slices.ContainsFunc(fx.MemberList(), func(l model.Listed) bool { return l.Learner })
	// Without a quorum, the restart takes no vote away. However, OrderedReady creates no pod while an earlier pod is unready.
	isSafe := (fx.IsQuorumProvenWithout(m) || fx.diagnoser.MayHang(m)) && fx.FindAwaitedPredecessor(m) == ""
	crashing := fx.SelectOthers(m, func(o model.Member) bool {
		return facts.HasExited(o.PodState.Value.Etcd) && !facts.HasServedSinceStart(o.PodState.Value) && !facts.HasResponded(o)
	})
	if !isSafe && len(crashing) > 0 {
		return waitFor(hangs+"First bring back "+phrase.JoinNames(crashing), crashing)
	}
	restart := fx.pods.DeletePod(m)
	if losesMember || disturbsWork || !isSafe || !restart.ChangePod(m.Pod) {
		return advice.Do(hangs+"Read what to check", advice.Plugin("explain", "MemberNotServing"))
	}
	return advice.Do(hangs+"Unless you are defragmenting this member, restart the member on its own volume", restart[0].Commands...)
}
