package remedy

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These are the fixes for the programs around etcd: probes, start scripts, init containers and snapshot Jobs. None of them changes data.

// clientChanges say what a client of etcd needs for each cause. The client is a probe or a snapshot Job.
var clientChanges = map[string]string{
	diagnosis.CertificateAuthority:     "the CA that signed etcd's server certificate (etcdctl --cacert)",
	diagnosis.CertificateNames:         "an address that etcd's server certificate names",
	diagnosis.CertificateRefused:       "etcd's CA, and a client certificate that etcd accepts (etcdctl --cacert, --cert and --key)",
	diagnosis.CertificateExpired:       "certificates that have not expired",
	diagnosis.ClientWithoutCertificate: "a client certificate (etcdctl --cert and --key)",
	diagnosis.ProbeWithoutCertificate:  "a port of --listen-metrics-urls with http, which needs no client certificate",
	diagnosis.TLSOnOneSide:             "the scheme (http or https) that etcd uses on that port",
	diagnosis.WrongPassword:            "the password that etcd uses",
	diagnosis.NoUser:                   "a user name and the password that etcd uses",
	diagnosis.NamesUnresolved:          "addresses that resolve",
	diagnosis.ScriptUnanswered:         "the address and TLS settings of a member that serves, and check the network policies",
	diagnosis.VolumeFull:               "more space for snapshots, and keep the latest snapshots",
	diagnosis.PermissionDenied:         "permission to write the snapshots (securityContext.fsGroup)",
	diagnosis.StoreDenies:              "valid credentials for the bucket",
	diagnosis.BucketMissing:            "a bucket that exists",
}

// correctProbe is the fix for a probe that fails although etcd works.
func (fx *Fixes) correctProbe(d diagnosis.Diagnosis) advice.Steps {
	change := "correct the " + d.Probe.Kind + " probe, which fails whether etcd serves or not"
	if needs, ok := clientChanges[d.Probe.Cause]; ok {
		change = "give the " + d.Probe.Kind + " probe " + needs
	}
	if d.Probe.Cause == diagnosis.CertificateAuthority && d.Container.Bitnami {
		change += ", with chart value auth.client.caFilename"
	}
	change = "keep all data. To make the pods ready, " + change
	if d.KilledBy != "" {
		return fx.failingPods.editPods(d, change)
	}
	// The members serve, so their pods must not be deleted together as failing pods are.
	return fx.failingPods.changeOutsideSet(d, change).Or(advice.Do(change + ". Replace the pods one at a time").That(advice.ChangesTemplate))
}

// skipRequest is the fix for a start script that needs a quorum, while the quorum needs this member.
func (fx *Fixes) skipRequest(d diagnosis.Diagnosis) advice.Steps {
	return fx.failingPods.editPods(d, "keep all volumes. Change the start script so that a member with data skips the etcdctl command, "+
		"and starts etcd on that data")
}

// CorrectInitScript returns the advice for an init container that removes members which have data. It returns nil for any other failure.
func (fx *Fixes) CorrectInitScript(d diagnosis.Diagnosis) advice.Steps {
	found := d.FindRemovalByInit()
	if found.Name == "" {
		return nil
	}
	change := "first correct the script of init container " + found.Container + ", which will also remove the member of each pod that is " +
		"replaced next. The script must not remove a member that has data"
	return fx.failingPods.changeOutsideSet(d, change).
		Or(advice.Do(change+". Do not restart any other pod", fx.failingPods.commands.editSet()).That(advice.ChangesTemplate))
}

// restorePassword is the fix for a Secret whose password is not etcd's. etcd keeps the password in its data.
func (fx *Fixes) fixPassword(d diagnosis.Diagnosis) advice.Steps {
	if fx.TestedLogin() == model.LoginAccepted {
		return advice.Lead("etcd accepts the password in Secret "+fx.Cluster.Access.LoginSecret+" now. If the member does not recover, ", fx.pods.DeletePod(d.Member))
	}
	return fx.RestorePassword()
}

// RestorePassword returns the advice for a Secret whose password etcd rejects.
func (fx *Fixes) RestorePassword() advice.Steps {
	secret := cmp.Or(advice.Prefixed("Secret ", fx.Cluster.Access.LoginSecret), "the Secret")
	return advice.Do("first put the root password that etcd still uses back into " + secret + ". A 'helm upgrade' may have generated a new " +
		"password, and reused volumes keep the password of the earlier installation. Keep the data")
}

// FixSnapshotJob returns the advice for a snapshot Job that has failed for a known cause.
func (fx *Fixes) FixSnapshotJob(cause diagnosis.ScriptCause) advice.Steps {
	cronJob := "CronJob " + fx.Cluster.Schedule.Value.CronJob
	if needs, ok := clientChanges[cause.Name]; ok {
		return advice.Do("give " + cronJob + " " + needs)
	}
	return advice.Do("correct the quoted error in " + cronJob + ", or in what its pods use")
}
