package printer

import (
	"encoding/json"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// StatusAPIVersion is the version of the documents that 'status -o json' prints. Within this version, fields can be added, but not changed
// or removed. The schema is docs/schema/clusterstatus.v1.schema.json.
const StatusAPIVersion = document.APIVersion

// ClusterStatus is one cluster in 'status -o json'. Unknown values are absent. IDs and errors are strings, sizes are in bytes.
type ClusterStatus struct {
	APIVersion string            `json:"apiVersion"`
	Kind       string            `json:"kind"`
	Metadata   Metadata          `json:"metadata"`
	Context    string            `json:"context,omitempty"` // set only by 'clusters --contexts'
	ClusterRef ClusterRef        `json:"clusterRef"`
	Verdict    string            `json:"verdict"`
	Reason     string            `json:"reason,omitempty"`
	Message    string            `json:"message"`
	JudgedAt   *time.Time        `json:"judgedAt,omitempty"`
	Wanted     *int              `json:"wanted,omitempty"`
	Quorum     Quorum            `json:"quorum"`
	Leader     string            `json:"leader,omitempty"`
	PeerTLS    *bool             `json:"peerTLSWanted,omitempty"`
	External   []string          `json:"externallyManagedAddresses,omitempty"`
	Backups    *Backups          `json:"backups,omitempty"`
	Schedule   *SnapshotSchedule `json:"snapshotSchedule,omitempty"`
	SameHashes *bool             `json:"hashesCompared,omitempty"`
	Tasks      []TaskStatus      `json:"tasks,omitempty"`
	Members    []MemberStatus    `json:"members"`
	Findings   []Finding         `json:"findings"`
}

// Metadata is the name and namespace of a cluster or a member.
type Metadata = document.Metadata

// ClusterRef is a cluster's workload: an Etcd or a StatefulSet.
type ClusterRef = document.ClusterRef

// Quorum counts the voters of a cluster by their health.
type Quorum struct {
	State   string `json:"state"`
	Voters  int    `json:"voters"`
	Healthy int    `json:"healthy"`
	Unknown int    `json:"unknown"`
	Needed  int    `json:"needed"`
}

// Backups are the last snapshots of a cluster.
type Backups struct {
	Full  *Snapshot `json:"full,omitempty"`
	Delta *Snapshot `json:"delta,omitempty"`
}

// Snapshot is one backup.
type Snapshot struct {
	Time     *time.Time `json:"time"`
	Revision int64      `json:"revision"`
}

// SnapshotSchedule is a CronJob that saves snapshots on a PVC or in a bucket.
type SnapshotSchedule struct {
	CronJob   string     `json:"cronJob"`
	Claim     string     `json:"claim,omitempty"`
	Bucket    string     `json:"bucket,omitempty"`
	Schedule  string     `json:"schedule"`
	Suspended bool       `json:"suspended"`
	Last      *time.Time `json:"last,omitempty"`
}

// TaskStatus is an unfinished EtcdMemberTask on the cluster.
type TaskStatus struct {
	Name        string     `json:"name"`
	Type        string     `json:"type,omitempty"`
	Phase       string     `json:"phase,omitempty"`
	Desired     string     `json:"desired"`
	Step        string     `json:"step,omitempty"`
	Reason      string     `json:"reason,omitempty"`
	Message     string     `json:"message,omitempty"`
	Members     int        `json:"members"`
	MembersDone int        `json:"membersDone"`
	Stalled     string     `json:"stalled,omitempty"`
	CreatedAt   *time.Time `json:"createdAt,omitempty"`
}

// MemberStatus is one member of a ClusterStatus.
type MemberStatus struct {
	Name       string `json:"name"`
	Pod        string `json:"pod"`
	Health     string `json:"health"`
	Reason     string `json:"reason,omitempty"`
	Message    string `json:"message,omitempty"`
	Role       string `json:"role,omitempty"`
	Address    string `json:"address,omitempty"`
	FromSource bool   `json:"sourceCluster,omitempty"`

	State            string   `json:"state,omitempty"`
	SubState         string   `json:"subState,omitempty"`
	ID               string   `json:"id,omitempty"`
	ClusterID        string   `json:"clusterID,omitempty"`
	PeerTLSEnabled   *bool    `json:"peerTLSEnabled,omitempty"`
	PeerTLSInConfig  *bool    `json:"peerTLSConfigured,omitempty"`
	DBSizeBytes      *int64   `json:"dbSizeBytes,omitempty"`
	DBSizeInUseBytes *int64   `json:"dbSizeInUseBytes,omitempty"`
	DBSizeQuotaBytes *int64   `json:"dbSizeQuotaBytes,omitempty"`
	Revision         *int64   `json:"revision,omitempty"`
	RaftTerm         *int64   `json:"raftTerm,omitempty"`
	RaftIndex        *int64   `json:"raftIndex,omitempty"`
	RaftAppliedIndex *int64   `json:"raftAppliedIndex,omitempty"`
	Version          string   `json:"version,omitempty"`
	LagEntries       *int64   `json:"lagEntries,omitempty"`
	Alarms           []string `json:"alarms,omitempty"`
	Volume           *Volume  `json:"volume,omitempty"`
	Ready            *Ready   `json:"ready,omitempty"`
	Claim            *Claim   `json:"claim,omitempty"`
	PodStatus        *Pod     `json:"podStatus,omitempty"`
	Lease            *Lease   `json:"lease,omitempty"`
	Live             *Live    `json:"live,omitempty"`

	Certificates     []Certificate `json:"certificates,omitempty"`
	FsyncP99Seconds  *float64      `json:"fsyncP99Seconds,omitempty"`
	CommitP99Seconds *float64      `json:"commitP99Seconds,omitempty"`

	Source        string     `json:"source,omitempty"`
	HeartbeatTime *time.Time `json:"heartbeatTime,omitempty"`
	PublishedAt   *time.Time `json:"publishedAt,omitempty"`
	BackupAt      *time.Time `json:"backupAt,omitempty"`
	CreatedAt     *time.Time `json:"createdAt,omitempty"`
}

// Ready is a member's Ready condition.
type Ready struct {
	Status  string     `json:"status"`
	Reason  string     `json:"reason,omitempty"`
	Message string     `json:"message,omitempty"`
	Since   *time.Time `json:"since,omitempty"`
}

// Claim is a member's data PVC, as read from the API server. In contrast, the type Volume contains what the member publishes.
type Claim struct {
	Name           string     `json:"name"`
	UID            string     `json:"uid,omitempty"`
	Phase          string     `json:"phase,omitempty"`
	Volume         string     `json:"volume,omitempty"`
	VolumeHandle   string     `json:"volumeHandle,omitempty"`
	StorageClass   string     `json:"storageClass,omitempty"`
	RequestedBytes *int64     `json:"requestedBytes,omitempty"`
	CapacityBytes  *int64     `json:"capacityBytes,omitempty"`
	ReclaimPolicy  string     `json:"reclaimPolicy,omitempty"`
	DeletingSince  *time.Time `json:"deletingSince,omitempty"`
}

// Pod is a member's pod.
type Pod struct {
	UID           string     `json:"uid,omitempty"`
	Phase         string     `json:"phase,omitempty"`
	Reason        string     `json:"reason,omitempty"`
	Message       string     `json:"message,omitempty"`
	Node          string     `json:"node,omitempty"`
	EtcdReady     bool       `json:"etcdReady"`
	EtcdState     string     `json:"etcdState,omitempty"`
	EtcdReason    string     `json:"etcdReason,omitempty"`
	EtcdRestarts  int        `json:"etcdRestarts"`
	DeletingUntil *time.Time `json:"deletingUntil,omitempty"`
}

// Lease is the member's Lease, which etcd-druid's backup sidecar renews.
type Lease struct {
	RenewTime *time.Time `json:"renewTime,omitempty"`
	Role      string     `json:"role,omitempty"`
}

// Live contains the member's responses to direct queries.
type Live struct {
	Endpoint   string         `json:"endpoint,omitempty"`
	Error      string         `json:"error,omitempty"`
	NotAsked   bool           `json:"notAsked"`
	Serves     bool           `json:"serves"`
	ServeError string         `json:"serveError,omitempty"`
	Learner    bool           `json:"learner"`
	LeaderID   string         `json:"leaderID,omitempty"`
	MemberList []ListedMember `json:"memberList,omitempty"`
	ListError  string         `json:"memberListError,omitempty"`
	Complaints []string       `json:"complaints,omitempty"`
	Hash       *Hash          `json:"hash,omitempty"`
	HashError  string         `json:"hashError,omitempty"`
}

// ListedMember is an entry of the member list.
type ListedMember struct {
	ID         string   `json:"id"`
	Name       string   `json:"name,omitempty"`
	PeerURLs   []string `json:"peerURLs,omitempty"`
	ClientURLs []string `json:"clientURLs,omitempty"`
	Learner    bool     `json:"learner"`
}

// Hash is a hash of a member's keys.
type Hash struct {
	Hash            uint32 `json:"hash"`
	Revision        int64  `json:"revision"`
	CompactRevision int64  `json:"compactRevision"`
}

// Volume is a member's volume.
type Volume struct {
	Claim          string `json:"claim,omitempty"`
	ClaimUID       string `json:"claimUID,omitempty"`
	Volume         string `json:"volume,omitempty"`
	VolumeHandle   string `json:"volumeHandle,omitempty"`
	StorageClass   string `json:"storageClass,omitempty"`
	CapacityBytes  *int64 `json:"capacityBytes,omitempty"`
	AvailableBytes *int64 `json:"availableBytes,omitempty"`
}

// Finding is one finding about a cluster or a member.
type Finding struct {
	Code     string `json:"code"`
	Severity string `json:"severity"`
	Subject  string `json:"subject,omitempty"`
	Message  string `json:"message"`
	Advice   string `json:"advice,omitempty"`
}

// NewClusterStatus returns the document for a report.
func NewClusterStatus(r health.Report) ClusterStatus {
	s := ClusterStatus{
		APIVersion: StatusAPIVersion,
		Kind:       "ClusterStatus",
		Metadata:   Metadata{Name: r.Key.Name, Namespace: r.Key.Namespace},
		ClusterRef: ClusterRef{Kind: string(r.Key.Kind), Name: r.Key.Name},
		Verdict:    string(r.Verdict),
		Reason:     string(r.Reason),
		Message:    r.Message,
		JudgedAt:   document.Timestamp(r.At),
		Wanted:     pointer(r.Wanted),
		Quorum: Quorum{
			State: string(r.Quorum.State), Voters: r.Quorum.Voters, Healthy: r.Quorum.Healthy,
			Unknown: r.Quorum.Unknown, Needed: r.Quorum.Needed,
		},
		Leader:   r.Leader,
		PeerTLS:  pointer(r.PeerTLSWanted),
		External: r.External,
		Members:  []MemberStatus{},
		Findings: []Finding{},
	}
	if b, ok := r.Backups.Get(); ok {
		s.Backups = &Backups{Full: newSnapshot(b.Full), Delta: newSnapshot(b.Delta)}
	}
	if c, ok := r.Schedule.Get(); ok {
		s.Schedule = &SnapshotSchedule{CronJob: c.CronJob, Claim: c.Claim, Bucket: c.Bucket, Schedule: c.Cron, Suspended: c.Suspended, Last: document.Timestamp(c.Last)}
	}
	for _, t := range r.MemberTasks {
		s.Tasks = append(s.Tasks, TaskStatus{
			Name: t.Name, Type: t.Type, Phase: t.Phase, Desired: t.Desired, Step: t.Step, Reason: t.Reason, Message: t.Message,
			Members: t.Members, MembersDone: t.Done, Stalled: t.Stalled, CreatedAt: document.Timestamp(t.Created),
		})
	}
	for _, m := range r.Members {
		s.Members = append(s.Members, newMemberStatus(m, r.At))
	}
	if isHashRequested(r) {
		s.SameHashes = &r.HashesCompared
	}
	for _, f := range r.Findings {
		s.Findings = append(s.Findings, Finding{
			Code: string(f.Code), Severity: string(f.Severity), Subject: f.Subject, Message: f.Message, Advice: f.Advice,
		})
	}
	return s
}

func newMemberStatus(m health.MemberReport, at time.Time) MemberStatus {
	s := MemberStatus{
		Name: m.Name, Pod: m.Pod, Health: string(m.Health), Reason: m.Reason, Message: m.Message, Role: m.Role,
		Address: m.Address, FromSource: m.SourceCluster,
		State: m.State.Or(""), SubState: m.SubState.Or(""), ID: m.ID.Or(""), ClusterID: m.ClusterID.Or(""),
		PeerTLSEnabled: pointer(m.PeerTLS), PeerTLSInConfig: pointer(m.PeerTLSConfigured),
		DBSizeBytes: pointer(m.DBSize), DBSizeInUseBytes: pointer(m.DBSizeInUse), DBSizeQuotaBytes: pointer(m.DBSizeQuota),
		Revision: pointer(m.Revision),
		RaftTerm: pointer(m.RaftTerm), RaftIndex: pointer(m.RaftIndex), RaftAppliedIndex: pointer(m.RaftAppliedIndex),
		Version: m.Version.Or(""), Alarms: m.Alarms.Or(nil),
		LagEntries: pointer(m.Lag), BackupAt: document.Timestamp(m.Backup.Value),
		Source:      string(m.Basis),
		PublishedAt: document.Timestamp(m.Published.Or(time.Time{})), HeartbeatTime: document.Timestamp(m.Heartbeat.Or(time.Time{})),
		CreatedAt: document.Timestamp(m.Created),
	}
	if v, ok := m.Volume.Get(); ok {
		s.Volume = &Volume{
			Claim: v.Claim, ClaimUID: v.ClaimUID, Volume: v.Name, VolumeHandle: v.Handle, StorageClass: v.StorageClass,
		}
		if v.Capacity > 0 {
			s.Volume.CapacityBytes = &v.Capacity
		}
		if v.AvailableKnown {
			s.Volume.AvailableBytes = &v.Available
		}
	}
	s.addObserved(m.Member)
	s.addCertificatesAndLatencies(&m.Member, at)
	if c, ok := m.Ready.Get(); ok {
		s.Ready = &Ready{Status: c.Status, Reason: c.Reason, Message: c.Message, Since: document.Timestamp(c.Since)}
	}
	return s
}

func newSnapshot(s model.Snapshot) *Snapshot {
	if s.Time.IsZero() {
		return nil
	}
	return &Snapshot{Time: document.Timestamp(s.Time), Revision: s.Revision}
}

// addObserved adds what Kubernetes objects show about a member, and the member's own responses.
func (s *MemberStatus) addObserved(m model.Member) {
	positive := func(n int64) *int64 {
		if n <= 0 {
			return nil
		}
		return &n
	}
	if c, ok := m.Claim.Get(); ok {
		s.Claim = &Claim{
			Name: c.Name, UID: c.UID, Phase: c.Phase, Volume: c.Volume, VolumeHandle: c.Handle, StorageClass: c.StorageClass,
			RequestedBytes: positive(c.Requested), CapacityBytes: positive(c.Capacity), ReclaimPolicy: c.ReclaimPolicy,
			DeletingSince: document.Timestamp(c.Deleting),
		}
	}
	if p, ok := m.PodState.Get(); ok && m.PodState.Source != model.SourceLog {
		s.PodStatus = &Pod{
			UID: p.UID, Phase: p.Phase, Reason: p.Reason, Message: p.Message, Node: p.Node, EtcdReady: p.Etcd.Ready,
			EtcdState: p.Etcd.State, EtcdReason: p.Etcd.Reason, EtcdRestarts: p.Etcd.Restarts, DeletingUntil: document.Timestamp(p.Deleting),
		}
	}
	if t, ok := m.Lease.Get(); ok {
		s.Lease = &Lease{RenewTime: document.Timestamp(t), Role: m.LeaseRole.Value}
	}
	if l, ok := m.Live.Get(); ok {
		s.Live = &Live{
			Endpoint: l.Endpoint, Error: l.Err, NotAsked: l.NotAsked, Serves: l.Serves, ServeError: l.ServeErr, Learner: l.Learner,
			LeaderID: l.Leader, ListError: l.ListErr, Complaints: l.Complaints, HashError: l.HashErr,
		}
		for _, e := range l.List {
			s.Live.MemberList = append(s.Live.MemberList, ListedMember(e))
		}
		if h := l.Hash; h != nil {
			s.Live.Hash = &Hash{Hash: h.Hash, Revision: h.Revision, CompactRevision: h.CompactRevision}
		}
	}
}

func pointer[T any](f model.Fact[T]) *T {
	if !f.Known() {
		return nil
	}
	return &f.Value
}

// Object converts a document to an object for kubectl's printers.
func Object(document any) (*unstructured.Unstructured, error) {
	raw, err := json.Marshal(document)
	if err != nil {
		return nil, fmt.Errorf("can't encode the status as JSON: %w", err)
	}
	u := &unstructured.Unstructured{}
	if err := u.UnmarshalJSON(raw); err != nil {
		return nil, fmt.Errorf("can't decode the status as an object: %w", err)
	}
	return u, nil
}

// StatusList returns the documents for several reports as a Kubernetes-style list object.
func StatusList(reports []health.Report) (*unstructured.UnstructuredList, error) {
	return listOf("ClusterStatusList", reports, func(r health.Report) any { return NewClusterStatus(r) })
}

func listOf[T any](kind string, items []T, document func(T) any) (*unstructured.UnstructuredList, error) {
	list := &unstructured.UnstructuredList{Object: map[string]any{
		"apiVersion": StatusAPIVersion, "kind": kind, "metadata": map[string]any{},
	}}
	for _, item := range items {
		u, err := Object(document(item))
		if err != nil {
			return nil, err
		}
		list.Items = append(list.Items, *u)
	}
	return list, nil
}
