package remedy

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These are the fixes for certificates. The member that logs such an error is often not at fault, so the fixes consider whether a peer or a
// client needs the repair.

// Certificates has the fixes for certificates.
type Certificates struct {
	*facts.Facts
	diagnoser *diagnosis.Diagnoser
	hosts     *Hosts
}

// fixCertificates returns a fix that replaces certificates.
func (ct *Certificates) fixCertificates(change string) fix {
	return func(d diagnosis.Diagnosis) advice.Steps {
		r := d.Quote.Rejected
		// A container that a probe keeps killing can be ready between two restarts. Bare logs and the output of etcdctl may cover only some
		// members, so the absence of a failing member proves nothing there.
		allServe := d.Container.Ready && d.KilledBy == "" && !ct.diagnoser.IsAnyOtherDown(d.Member) && !ct.IsFromEtcdFiles()
		// If all members serve, they accept each other's certificates, so the rejected connection is a client's. Expiry is an exception,
		// because established connections between members outlast their certificates.
		// From is the source address of a rejected incoming connection. Without that address, the log does not point to a client.
		if allServe && r.From != "" && d.Name != diagnosis.CertificateExpired {
			return ct.fixClient(d)
		}
		if p := d.Member.PodState.Value; p.GeneratesCertificates && p.MountsNoSecret && !d.Container.Ready && d.Name == diagnosis.BadKeyPair {
			return advice.Do("etcd has generated this key on the member's volume. Delete only the directory fixtures in the data directory of " + d.Member.Name +
				", so that etcd generates a new key. Keep the directory member")
		}
		cure := advice.Do(change + ct.DescribeRenewal(d) + ". Keep all data")
		if r.ByRemote {
			return advice.Lead("the other side refuses this member's certificate, so ", cure)
		}
		return cure
	}
}

// fixCertificateNames is the fix for a certificate that does not match. etcd matches a peer's address with a wildcard by a reverse lookup.
func (ct *Certificates) fixCertificateNames(d diagnosis.Diagnosis) advice.Steps {
	issue := ct.fixCertificates("issue certificates that have this name or address (for a peer, also its source address)")(d)
	if phrase.Regexp(`does not match any of DNSNames \[[^]]*\*\.`).MatchString(d.Quote.Text) {
		return advice.Lead("make sure that a reverse DNS lookup of the peer's address returns a name that matches the wildcard. Alternatively, ", issue)
	}
	return issue
}

// fixClient is the fix for rejected connections to a member whose own certificates work.
func (*Certificates) fixClient(d diagnosis.Diagnosis) advice.Steps {
	r := d.Quote.Rejected
	find := "find the client" + advice.Prefixed(" at ", strings.ReplaceAll(r.From, " ", ", "))
	if r.ByRemote {
		return advice.Do(find + ", which refuses the member's certificate. The client's log says whether the CA, the name or the dates are wrong. " +
			"Do not change any member until you know the reason")
	}
	return advice.Do("do not change any member. Instead, " + find + ", and give that client a certificate from etcd's CA. " +
		"A metrics scraper can use --listen-metrics-urls")
}

// DescribeRenewal continues a sentence with where certificates are replaced. A serving member usually logs the fault of a peer's
// certificate, and must not be restarted while that peer is down.
func (ct *Certificates) DescribeRenewal(d diagnosis.Diagnosis) string {
	// kubeadm signs with its own CA, so kubeadm's commands would break a cluster that another tool has set up.
	const sameIssuer = " (with the tool and the CA that issued the old certificates)"
	renew, reissue := sameIssuer+", and restart etcd", sameIssuer
	if ct.Distribution() == distribution.Kubeadm {
		renew = " (kubeadm certs renew all), and restart the static pods"
		reissue = " (move the old files away; kubeadm init phase certs etcd-peer, etcd-server)"
	}
	var down []string
	for _, m := range ct.SelectMembers(func(o model.Member) bool { return o.PodState.Known() && !o.PodState.Value.Etcd.Ready }) {
		down = append(down, m.PodState.Value.Node)
	}
	switch p := d.Member.PodState.Value; {
	case !ct.IsOnHosts() && p.MountsNoSecret:
		return ", in the files that etcd's settings name"
	case !ct.IsOnHosts():
		where := ", in " + cmp.Or(advice.Prefixed("Secret ", ct.Cluster.Access.ServerSecret), "the Secrets that the pods mount")
		if ct.Cluster.Access.ServerSecret != "" && ct.Size() > 1 {
			where += " and in the Secret for peers"
		}
		// etcd reloads certificates, but reads the CA only at the start. A restart is not suggested if it would lose data or remove the member.
		if d.Name == diagnosis.CertificateExpired && !ct.HasEphemeralData() && !ct.HasMember(facts.HasRemovalHook) {
			where += ". If the CA changes, also restart the pods, one at a time"
		}
		return where
	case ct.hosts.DescribeHostRenewal() != "":
		// This distribution has its own procedure. The remaining cases are for kubeadm and for unknown distributions.
		return ", on one node after the other, first where etcd is down (" + ct.hosts.DescribeHostRenewal() + ")"
	case d.Name == diagnosis.CertificateExpired:
		// A renewal copies the names from the old certificate. That is enough after an expiry, but other faults need newly issued certificates.
		return renew + " on one node after the other, first where etcd is down"
	case !p.Etcd.Ready:
		return ", on " + phrase.NameNode(d.Member) + reissue
	case len(down) > 0:
		// This member is ready, and has probably logged the fault of a peer that is down. Restarting this member too could cost the quorum.
		return ", on node " + strings.Join(down, ", ") + ". Do not restart any member that is ready"
	default:
		return ", on one node at a time" + reissue
	}
}
