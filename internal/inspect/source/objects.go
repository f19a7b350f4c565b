package source

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Group, version and kind of the objects that are read.
const (
	groupDruid        = "druid.gardener.cloud"
	groupApps         = "apps"
	groupCoordination = "coordination.k8s.io"
	groupEvents       = "events.k8s.io"

	kindEtcdMember = "EtcdMember"
)

// objectMeta holds the metadata fields that this package uses.
type objectMeta struct {
	Name              lax[string]            `json:"name"`
	Namespace         lax[string]            `json:"namespace"`
	UID               lax[string]            `json:"uid"`
	ResourceVersion   lax[string]            `json:"resourceVersion"`
	Labels            lax[map[string]string] `json:"labels"`
	Annotations       lax[map[string]string] `json:"annotations"`
	Generation        lax[number]            `json:"generation"`
	CreationTimestamp lax[instant]           `json:"creationTimestamp"`
	DeletionTimestamp lax[instant]           `json:"deletionTimestamp"`
	OwnerReferences   lax[[]ownerReference]  `json:"ownerReferences"`
	Finalizers        lax[[]string]          `json:"finalizers"`
}

type ownerReference struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Name       string `json:"name"`
	UID        string `json:"uid"`
	Controller bool   `json:"controller"`
}

// key returns namespace/name.
func (m objectMeta) key() string { return m.Namespace.Value + "/" + m.Name.Value }

// isStored reports whether the object came from an API server. A manifest lacks the fields that the API server adds.
func (m objectMeta) isStored() bool {
	return m.UID.Value != "" || m.ResourceVersion.Value != "" || m.CreationTimestamp.OK || m.Generation.Value > 0
}

// controller returns the object's controlling owner, or the zero value if there is none.
func (m objectMeta) controller() ownerReference {
	for _, o := range m.OwnerReferences.Value {
		if o.Controller {
			return o
		}
	}
	return ownerReference{}
}

// typeMeta is an object's type.
type typeMeta struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
}

func (t typeMeta) group() string {
	if group, _, ok := strings.Cut(t.APIVersion, "/"); ok {
		return group
	}
	return ""
}

type memberObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		ClusterRef lax[typedReference] `json:"clusterRef"`
		PodName    lax[string]         `json:"podName"`
		Action     lax[*actionObject]  `json:"action"`
	}] `json:"spec"`
	Status lax[memberStatus] `json:"status"`
}

type actionObject struct {
	Type lax[string] `json:"type"`
}

type typedReference struct {
	Kind lax[string] `json:"kind"`
	Name lax[string] `json:"name"`
}

type memberStatus struct {
	Conditions     lax[[]lax[condition]] `json:"conditions"`
	ID             lax[etcdID]           `json:"id"`
	ClusterID      lax[etcdID]           `json:"clusterID"`
	State          lax[string]           `json:"state"`
	SubState       lax[string]           `json:"subState"`
	PeerTLSEnabled lax[bool]             `json:"peerTLSEnabled"`
	DBSize         lax[size]             `json:"dbSize"`
	DBSizeInUse    lax[size]             `json:"dbSizeInUse"`
	DBSizeQuota    lax[size]             `json:"dbSizeQuota"`
	Revision       lax[number]           `json:"revision"`
	Raft           lax[struct {
		Term         lax[number] `json:"term"`
		Index        lax[number] `json:"index"`
		AppliedIndex lax[number] `json:"appliedIndex"`
	}] `json:"raft"`
	Version lax[string]   `json:"version"`
	Alarms  lax[[]string] `json:"alarms"`

	Certificates lax[[]v1alpha1.MemberCertificate] `json:"certificates"`

	OtherAlarms      lax[[]v1alpha1.MemberAlarm] `json:"otherAlarms"`
	Voters           lax[[]v1alpha1.Voter]       `json:"voters"`
	LastVerification lax[*v1alpha1.Verification] `json:"lastVerification"`

	Volume lax[struct {
		Claim        lax[string] `json:"claim"`
		ClaimUID     lax[string] `json:"claimUID"`
		Volume       lax[string] `json:"volume"`
		VolumeHandle lax[string] `json:"volumeHandle"`
		StorageClass lax[string] `json:"storageClass"`
		Capacity     lax[size]   `json:"capacity"`
		Available    lax[size]   `json:"available"`
	}] `json:"volume"`
	VolumeMismatches lax[[]lax[struct {
		VolumeID lax[string]  `json:"volumeID"`
		FixedAt  lax[instant] `json:"fixedAt"`
	}]] `json:"volumeMismatches"`
	Transitions lax[[]lax[struct {
		State          lax[string]  `json:"state"`
		SubState       lax[string]  `json:"subState"`
		Reason         lax[string]  `json:"reason"`
		Message        lax[string]  `json:"message"`
		TransitionTime lax[instant] `json:"transitionTime"`
		Reconstructed  lax[bool]    `json:"reconstructed"`
	}]] `json:"transitions"`
	LastRestoration     lax[*progressObject]      `json:"lastRestoration"`
	LastDefragmentation lax[*progressObject]      `json:"lastDefragmentation"`
	LastComparison      lax[*v1alpha1.Comparison] `json:"lastComparison"`
	Action              lax[*progressObject]      `json:"action"`
	Observation         lax[struct {
		Unread            lax[string]  `json:"unread"`
		StateUnconfirmed  lax[bool]    `json:"stateUnconfirmed"`
		HighestRevision   lax[int64]   `json:"highestRevision"`
		HighestRevisionAt lax[instant] `json:"highestRevisionAt"`
	}] `json:"observation"`
	Snapshots lax[struct {
		LastFull  lax[snapshotObject] `json:"lastFull"`
		LastDelta lax[snapshotObject] `json:"lastDelta"`
	}] `json:"snapshots"`
	PublishedAt lax[instant] `json:"publishedAt"`
	PublishedBy lax[struct {
		Type             lax[string]   `json:"type"`
		Version          lax[string]   `json:"version"`
		SchemaVersion    lax[number]   `json:"schemaVersion"`
		SamplingInterval lax[duration] `json:"samplingInterval"`
	}] `json:"publishedBy"`
}

type condition struct {
	Type               string       `json:"type"`
	Status             string       `json:"status"`
	Reason             lax[string]  `json:"reason"`
	Message            lax[string]  `json:"message"`
	LastTransitionTime lax[instant] `json:"lastTransitionTime"`
	LastUpdateTime     lax[instant] `json:"lastUpdateTime"`
	LastHeartbeatTime  lax[instant] `json:"lastHeartbeatTime"`
}

// snapshotObject is a snapshot in an EtcdMember's status.
type snapshotObject struct {
	Timestamp lax[instant] `json:"timestamp"`
}

// model converts the condition.
func (c condition) model() model.Condition {
	return model.Condition{
		Type: c.Type, Status: c.Status, Reason: c.Reason.Value, Message: c.Message.Value,
		Since: time.Time(c.LastTransitionTime.Value),
	}
}

// addObject adds an object. from names its origin in errors. Objects of other kinds are skipped.
func (s *Set) addObject(t typeMeta, raw []byte, from string) {
	switch group := t.group(); {
	case t.Kind == kindEtcdMember && group == groupDruid:
		add(s, &s.members, raw, from)
	case t.Kind == "Lease" && group == groupCoordination:
		add(s, &s.leases, raw, from)
	case t.Kind == "StatefulSet" && group == groupApps:
		add(s, &s.statefulSets, raw, from)
	case t.Kind == "Etcd" && group == groupDruid:
		add(s, &s.etcds, raw, from)
	case t.Kind == kindEtcdCluster && group == groupOperator:
		add(s, &s.etcdClusters, raw, from)
	case t.Kind == "EtcdOpsTask" && group == groupDruid:
		add(s, &s.tasks, raw, from)
	case t.Kind == kindEtcdMemberTask && group == groupDruid:
		add(s, &s.memberTasks, raw, from)
	case t.Kind == "Pod" && t.APIVersion == "v1":
		add(s, &s.pods, raw, from)
	case t.Kind == "PersistentVolumeClaim" && t.APIVersion == "v1":
		add(s, &s.claims, raw, from)
	case t.Kind == "PersistentVolume" && t.APIVersion == "v1":
		add(s, &s.volumes, raw, from)
	case t.Kind == "Node" && t.APIVersion == "v1":
		add(s, &s.nodes, raw, from)
	case t.Kind == "Event" && (t.APIVersion == "v1" || group == groupEvents):
		add(s, &s.events, raw, from)
	case t.Kind == "PodDisruptionBudget" && group == groupPolicy:
		add(s, &s.budgets, raw, from)
	case t.Kind == "CronJob" && group == groupBatch:
		add(s, &s.cronJobs, raw, from)
	default:
		if err := t.mistyped(); err != nil {
			s.problem(from, err)
		}
		return
	}
	s.keepObject(t, raw)
}

// readKinds are the kinds that addObject reads.
var readKinds = []string{
	kindEtcdMember, "Lease", "StatefulSet", "Etcd", "EtcdOpsTask", kindEtcdMemberTask, "Pod", "PersistentVolumeClaim", "PersistentVolume", "Node", "Event",
	"PodDisruptionBudget", "CronJob", kindEtcdCluster,
}

// mistyped returns an error if a supported kind has the wrong capitalization. Such an object would otherwise be skipped silently.
func (t typeMeta) mistyped() error {
	for _, kind := range readKinds {
		for _, meant := range []string{kind, kind + "List", "List"} {
			if t.Kind != meant && strings.EqualFold(t.Kind, meant) {
				return fmt.Errorf("skipped, because the kind is %q. Change the kind to %s", t.Kind, meant)
			}
		}
	}
	return nil
}

func add[T any](s *Set, to *[]T, raw []byte, from string) {
	var o T
	if err := json.Unmarshal(raw, &o); err != nil {
		s.problem(from, fmt.Errorf("can't be read: %w", err))
		return
	}
	*to = append(*to, o)
}

// times returns the update and heartbeat times of conditions. These times cannot be in the future.
func times(cs lax[[]lax[condition]]) []time.Time {
	var ts []time.Time
	for _, c := range cs.Value {
		for _, t := range []lax[instant]{c.Value.LastUpdateTime, c.Value.LastHeartbeatTime} {
			if t.OK {
				ts = append(ts, time.Time(t.Value))
			}
		}
	}
	return ts
}
