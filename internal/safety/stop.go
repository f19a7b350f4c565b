package safety

import (
	"fmt"
	"net/netip"
	"net/url"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Stop contains the facts that determine whether a member may be stopped.
type Stop struct {
	Member string
	// Data says where the member keeps its data. NoClaim is true if the member has no PVC at all.
	Data    model.DataPlace
	NoClaim bool
	// ClaimsDeleted is true if the member is stopped by scaling in a StatefulSet that then deletes the PVCs.
	ClaimsDeleted bool
	Hooks         model.StopHooks
	// PodURL is the member's peer URL, if the URL contains an IP address that the replacement pod may not get.
	PodURL string
	// NoNode says why no node fits the replacement pod and its volumes. It is empty if no reason is known.
	NoNode string
	Next   Start
}

// Check returns nil if the member can come back after the stop (RuleMemberComesBack and RuleTryReplacementPod). An unknown location of the
// data is reported last, because the caller may be able to find the data by measuring the volume.
func (s Stop) Check() *Objection {
	const persist = "save a snapshot, put etcd's directories on a PVC in the pod template, and restore the snapshot"
	switch h, next := s.Hooks, s.Next.check(s.Member); {
	case s.NoClaim:
		return newObjection(RuleRetainData, v1alpha1.TaskReasonNoClaims, "%s has no PersistentVolumeClaim, so its data would be lost with the pod. "+
			"Do not delete the pod. To keep the data, %s", s.Member, persist)
	case s.Data.Ephemeral != "":
		return newObjection(RuleMemberComesBack, v1alpha1.TaskReasonNoClaims,
			"%s could start without its data: %s", s.Member, s.Data.Ephemeral).
			withFix("Do not delete the pod. If the running pod has its data on a PVC, correct the pod template. Otherwise, %s", persist)
	case s.ClaimsDeleted:
		return newObjection(RuleRetainData, v1alpha1.TaskReasonClaimsDeleted, "the StatefulSet deletes PVCs when scaled in. Set persistentVolumeClaimRetentionPolicy.whenScaled to Retain")
	case h.Removing != "" && h.Set != "":
		return newObjection(RuleRetainData, v1alpha1.TaskReasonPreStopHook, "stopping the pod of %s would run %s, which may remove the member from the cluster. %s. Otherwise, %s",
			s.Member, h.Removing, adviseDeclaringHarmless(h), adviseRemovingHook(h.Namespace))
	case h.Removing != "":
		return newObjection(RuleRetainData, v1alpha1.TaskReasonPreStopHook,
			"stopping the pod of %s would run %s, which removes the member from the cluster. To continue, %s", s.Member, h.Removing, adviseRemovingHook(h.Namespace))
	case h.Unknown != "":
		return newObjection(RuleStopIfUnknown, v1alpha1.TaskReasonPreStopHook, "%s", UnknownHook(s.Member, h))
	case s.PodURL != "":
		return newObjection(RuleMemberComesBack, v1alpha1.TaskReasonPeerURLsUnknown, "the peer URL of %s (%s) has an IP address, which the replacement pod might not get. "+
			"Configure the members to advertise their DNS names, and set the new URLs with 'etcdctl member update ID --peer-urls URL'", s.Member, s.PodURL)
	case s.NoNode != "":
		return newObjection(RuleMemberComesBack, v1alpha1.TaskReasonUnschedulable, "%s would not be able to start again: %s", s.Member, s.NoNode)
	case next != nil:
		return next
	case s.Data.Unknown != "":
		return newObjection(RuleMemberComesBack, v1alpha1.TaskReasonDataDirNotKnown,
			"cannot determine whether the data of %s outlives its pod: %s", s.Member, s.Data.Unknown)
	}
	return nil
}

// CheckAll returns one failed precondition for each subject, in the order of Check.
func (s Stop) CheckAll() (all []*Objection) {
	for _, subject := range []Stop{
		{NoClaim: s.NoClaim, Data: model.DataPlace{Ephemeral: s.Data.Ephemeral}}, {ClaimsDeleted: s.ClaimsDeleted}, {Hooks: s.Hooks},
		{PodURL: s.PodURL}, {NoNode: s.NoNode}, {Next: s.Next}, {Data: model.DataPlace{Unknown: s.Data.Unknown}},
	} {
		subject.Member = s.Member
		if o := subject.Check(); o != nil {
			all = append(all, o)
		}
	}
	return all
}

func adviseRemovingHook(namespace string) string {
	return "save a snapshot, and remove the hook from the pod template (Bitnami's chart: removeMemberOnContainerTermination=false). " +
		"Each existing pod still runs the hook when deleted, so use updateStrategy OnDelete and delete the pods one at a time. Run " + advice.Plugin("replace MEMBER").In(namespace).Quoted() + " for any member that does not come back"
}

// UnknownHook explains why a member is not stopped if its preStop hook has unknown effects.
func UnknownHook(member string, h model.StopHooks) string {
	return fmt.Sprintf("stopping the pod of %s would run %s, whose effect is unknown. %s", member, h.Unknown, adviseDeclaringHarmless(h))
}

func adviseDeclaringHarmless(h model.StopHooks) string {
	return fmt.Sprintf("If the hook neither removes the member nor deletes data, declare that with '%s'",
		advice.Kubectl("annotate statefulset").With(h.Set).In(h.Namespace).With(v1alpha1.AnnotationHarmlessPreStop+"=true"))
}

// AddressURL returns the first URL whose host is an IP address other than loopback, and that address. It returns empty strings if there is
// no such URL.
func AddressURL(urls []string) (found, address string) {
	for _, text := range urls {
		u, err := url.Parse(text)
		if err != nil {
			continue
		}
		if a, err := netip.ParseAddr(u.Hostname()); err == nil && !a.IsLoopback() {
			return text, a.String()
		}
	}
	return "", ""
}
