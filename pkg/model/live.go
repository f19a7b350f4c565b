package model

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// Live is the result of querying one member.
type Live struct {
	// Endpoint is the address that was queried.
	Endpoint string
	// Err explains why the member's status is unknown, and is empty if the status is known.
	Err string
	// NotAsked is true if the query failed on the client's side, for example because of a missing permission. Such a failure proves nothing
	// about the member.
	NotAsked bool
	// Forbidden is true if the member was not queried because the API server denied access to the certificates or the port-forward.
	// If the port of the probe has responded instead, ListErr has that denial.
	Forbidden bool
	// NoCredentials is true if no usable client certificate is known or readable. Cure may explain how to make a failed query work.
	NoCredentials bool   `json:",omitempty"`
	Cure          string `json:",omitempty"`
	// Reached is true if the connection reached the member's own network, and was accepted or refused there. Only in that case does a
	// missing response prove that the member is unresponsive.
	Reached bool
	// Refused is true if the member responded and denied access.
	Refused bool
	// Denied is true if etcd's authentication, rather than TLS, rejected the status request. The linearizable read needs no user, so Serves
	// is still valid.
	Denied bool
	// LoginUnanswered is true if the request was denied only because no quorum confirmed the login.
	LoginUnanswered bool
	// NeedsLogin is true if authentication is enabled and no client certificate names a user.
	NeedsLogin bool
	// Login is the result of a login with the password in the cluster's Secret. It is empty if no such login was answered.
	Login LoginResult `json:",omitempty"`
	// Serves is true if the member served a linearizable read, which requires quorum. ServeErr explains why the read failed. Neither field
	// is set for a learner, because learners do not serve such reads.
	Serves   bool
	ServeErr string
	// OverHTTP is true if the member's facts come from /health and /metrics, because the client API was not usable. The term is then
	// unknown, and so may be the cluster ID and the member list.
	OverHTTP bool `json:",omitempty"`
	// Proxy is true if the endpoint is etcd's gRPC proxy instead of a member.
	Proxy bool
	// Learner is true if the member reports itself as a learner.
	Learner bool
	// Leader is the leader ID that the member reports, or empty if the member knows no leader.
	Leader string
	// StorageVersion is the minor version of the database format. Downgrade is the minor version to which the cluster is prepared to
	// downgrade. Each is empty if unset or unknown, for example before etcd 3.6.
	StorageVersion, Downgrade string
	// List is the member list that the member reports. If the list is unknown, List is nil and ListErr gives the reason.
	List    []Listed
	ListErr string
	// ActivePeers lists the IDs of the members to which this member is connected, and is nil if unknown.
	ActivePeers []string `json:",omitempty"`
	// Idle is true if the member has applied all committed entries, and has reported the same index and revision twice.
	Idle bool `json:",omitempty"`
	// Alarms are the alarms of all members, as reported by this member.
	Alarms []Alarm
	// Complaints are other errors that the member reports.
	Complaints []string
	// Hash is a checksum of the member's keys. HashErr explains why hashing failed. Neither field is set if no hash was requested.
	Hash    *Hash
	HashErr string
	// Damaged is true if hashing found a damaged page in the database. HashErr describes the damage.
	Damaged bool
	// Certificates lists the certificates that were seen while connecting to the member, or were read from local files.
	Certificates []Certificate
	// Fsync is the latency of syncing log entries to disk. Commit is the latency of committing a database transaction.
	Fsync, Commit Latency
}

// CertificateUse is what a certificate proves.
type CertificateUse string

const (
	// ServerCertificate identifies the member to clients.
	ServerCertificate CertificateUse = "server"
	// PeerCertificate identifies the member to other members.
	PeerCertificate CertificateUse = "peer"
	// ClientCertificate identifies this program to the member.
	ClientCertificate CertificateUse = "client"
	// CACertificate verifies the server certificate.
	CACertificate CertificateUse = "CA"
)

// Certificate describes the purpose and the validity period of a certificate.
type Certificate struct {
	Use                 CertificateUse
	NotBefore, NotAfter time.Time
	// File is the local file that the certificate was read from, or empty if the certificate was seen in a handshake.
	File string `json:",omitempty"`
}

// DaysLeft returns the number of days until the certificate expires, rounded up. A result of 0 or less means that the certificate has
// expired.
func (c Certificate) DaysLeft(at time.Time) int {
	return int(math.Ceil(c.NotAfter.Sub(at).Hours() / 24))
}

// Certificates returns the certificates that a query has seen, and the published certificates for the other purposes.
func (m *Member) Certificates() []Certificate {
	all := slices.Clip(m.Live.Value.Certificates)
	for _, published := range m.PublishedCertificates {
		if !slices.ContainsFunc(all, func(c Certificate) bool { return c.Use == published.Use }) {
			all = append(all, published)
		}
	}
	return all
}

// FirstToExpire returns the member's certificate that expires first. ok is false if no certificate is known.
func (m *Member) FirstToExpire() (first Certificate, ok bool) {
	for _, c := range m.Certificates() {
		if !ok || c.NotAfter.Before(first.NotAfter) {
			first, ok = c, true
		}
	}
	return first, ok
}

// Latency summarizes the durations of one kind of operation since the member started.
type Latency struct {
	// P99 is the 99th percentile of the durations.
	P99 time.Duration
	// Count is the number of operations. If Count is 0, P99 is unknown.
	Count int64
}

// Listed is an entry of a member list.
type Listed struct {
	// ID is lower-case hexadecimal.
	ID string
	// Name is empty until the member has started for the first time.
	Name                 string
	PeerURLs, ClientURLs []string
	Learner              bool
}

// Alarm is an alarm with the ID of its member.
type Alarm struct{ MemberID, Type string }

// Hash is a checksum of keys. Two hashes are comparable only if they have the same Revision and CompactRevision.
type Hash struct {
	Hash                      uint32
	Revision, CompactRevision int64
}

// Access is how clients reach the members of a cluster.
type Access struct {
	// Port is the client port, 2379 unless the workload specifies another.
	Port int
	// TLS says whether clients must use TLS. TLSKnown says whether the workload specifies that.
	TLS, TLSKnown bool
	// CASecret or CAConfigMap names the object with the CA of the members' certificates, and CAKey is the key in that object. ClientSecret
	// names the Secret with the client certificate. All objects are in the cluster's namespace. Each field is empty if unknown.
	CASecret, CAKey, ClientSecret string
	CAConfigMap                   string `json:",omitempty"`
	// ClientCertKey and ClientKeyKey are the keys in ClientSecret. If they are empty, tls.crt and tls.key are used.
	ClientCertKey, ClientKeyKey string `json:",omitempty"`
	// ClientFound is true if ClientSecret was detected from the pods' mounts instead of being specified.
	ClientFound bool `json:",omitempty"`
	// LoginSecret names the Secret with the password of an etcd user, and is empty if unknown. LoginKey is the key of the password, and
	// UserKey is the key of the user name. If UserKey is empty or missing from the Secret, the user is root.
	LoginSecret, LoginKey, UserKey string
	// Service is the headless Service that gives the pods their DNS names, or empty if unknown.
	Service string
	// PublishesUnready is true if the Service is known to have publishNotReadyAddresses.
	PublishesUnready bool `json:",omitempty"`
	// ServerSecret is the Secret with the certificate that members present to clients, or empty if unknown.
	ServerSecret string `json:",omitempty"`
}

// Secrets returns the names of the Secrets that a client must read, without duplicates.
func (a Access) Secrets() []string {
	var names []string
	for _, name := range []string{a.CASecret, a.ClientSecret, a.LoginSecret} {
		if name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// ClientKeys returns the keys under which ClientSecret stores the certificate and the private key.
func (a Access) ClientKeys() (cert, key string) {
	return cmp.Or(a.ClientCertKey, "tls.crt"), cmp.Or(a.ClientKeyKey, "tls.key")
}

// LoginResult says how etcd has answered a login.
type LoginResult string

const (
	// LoginAccepted means that the password is right.
	LoginAccepted LoginResult = "Accepted"
	// LoginRejected means that the user's name or the password is wrong.
	LoginRejected LoginResult = "Rejected"
)

// TestedLogin returns how the members have answered a login with the password in the cluster's Secret. A member that has started empty may
// have another password, so one accepted login is enough.
func (c *Cluster) TestedLogin() (result LoginResult) {
	for _, m := range c.Members {
		if login := m.Live.Value.Login; login != "" && result != LoginAccepted {
			result = login
		}
	}
	return result
}
