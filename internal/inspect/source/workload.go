package source

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcdObject is etcd-druid's Etcd resource. The field names follow etcd-druid's api/core/v1alpha1.
type etcdObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		Replicas            lax[number]   `json:"replicas"`
		MemberNamePrefix    lax[string]   `json:"memberNamePrefix"`
		VolumeClaimTemplate lax[string]   `json:"volumeClaimTemplate"`
		StorageClass        lax[string]   `json:"storageClass"`
		StorageCapacity     lax[size]     `json:"storageCapacity"`
		External            lax[[]string] `json:"externallyManagedMemberAddresses"`
		Etcd                lax[struct {
			Quota          lax[size]   `json:"quota"`
			ClientPort     lax[number] `json:"clientPort"`
			DefragSchedule lax[string] `json:"defragmentationSchedule"`
			ClientURLTLS   lax[struct {
				CA     lax[secretReference] `json:"tlsCASecretRef"`
				Client lax[secretReference] `json:"clientTLSSecretRef"`
			}] `json:"clientUrlTls"`
			PeerURLTLS lax[json.RawMessage] `json:"peerUrlTls"`
			advertised
			Source   lax[sourceCluster]   `json:"bootstrapWithExistingCluster"`
			External lax[externalMembers] `json:"externallyManagedMembers"`
		}] `json:"etcd"`
		Backup lax[struct {
			Store        lax[json.RawMessage] `json:"store"`
			FullSchedule lax[string]          `json:"fullSnapshotSchedule"`
			DeltaPeriod  lax[string]          `json:"deltaSnapshotPeriod"`
		}] `json:"backup"`
	}] `json:"spec"`
	Status lax[struct {
		Conditions         lax[[]lax[condition]] `json:"conditions"`
		ObservedGeneration lax[number]           `json:"observedGeneration"`
		Members            lax[[]lax[struct {
			Name               lax[string]  `json:"name"`
			ID                 lax[etcdID]  `json:"id"`
			Role               lax[string]  `json:"role"`
			Status             lax[string]  `json:"status"`
			Reason             lax[string]  `json:"reason"`
			LastTransitionTime lax[instant] `json:"lastTransitionTime"`
		}]] `json:"members"`
		LastOperation lax[struct {
			Type           lax[string]  `json:"type"`
			State          lax[string]  `json:"state"`
			Description    lax[string]  `json:"description"`
			LastUpdateTime lax[instant] `json:"lastUpdateTime"`
		}] `json:"lastOperation"`
		LastErrors lax[[]lax[struct {
			Code        lax[string]  `json:"code"`
			Description lax[string]  `json:"description"`
			ObservedAt  lax[instant] `json:"observedAt"`
		}]] `json:"lastErrors"`
		Selector lax[string]        `json:"selector"`
		Source   lax[sourceCluster] `json:"bootstrapWithExistingCluster"`
	}] `json:"status"`
}

type secretReference struct {
	Name    string `json:"name"`
	DataKey string `json:"dataKey"`
}

// Annotations of druid on an Etcd and on a member's Lease (api/core/v1alpha1/constants.go, and pkg/health/heartbeat
// of etcd-backup-restore).
const (
	annotationOperation   = "druid.gardener.cloud/operation"
	annotationOperationV0 = "gardener.cloud/operation"
	annotationPeerTLS     = "member.etcd.gardener.cloud/tls-enabled"
	annotationNoSnapshot  = "druid.gardener.cloud/skip-spec-update-snapshot"
)

// defaultQuota is druid's default for etcd's quota.
const defaultQuota = 8 << 30

// etcd extracts the facts from an Etcd, except for the facts about members.
func (o *etcdObject) etcd() model.Etcd {
	spec, st := o.Spec.Value, o.Status.Value
	has := func(annotation string) bool { _, ok := o.Metadata.Annotations.Value[annotation]; return ok }
	e := model.Etcd{
		UID:                o.Metadata.UID.Value,
		Generation:         int64(o.Metadata.Generation.Value),
		ObservedGeneration: int64(st.ObservedGeneration.Value),
		Suspended:          has(v1alpha1.AnnotationDruidSuspend),
		ProtectionDisabled: has(v1alpha1.AnnotationDruidUnprotected),
		SkipsSnapshot:      has(annotationNoSnapshot),
		SuspendedBy:        o.Metadata.Annotations.Value[v1alpha1.AnnotationSuspendedBy],
		ReconcileAsked:     has(annotationOperation) || has(annotationOperationV0),
		Deleting:           time.Time(o.Metadata.DeletionTimestamp.Value),
		Created:            time.Time(o.Metadata.CreationTimestamp.Value),
		LastOperation: model.Operation{
			Type: st.LastOperation.Value.Type.Value, State: st.LastOperation.Value.State.Value,
			Description: st.LastOperation.Value.Description.Value, Time: time.Time(st.LastOperation.Value.LastUpdateTime.Value),
		},
		StatusMembers: len(st.Members.Value), DefragSchedule: spec.Etcd.Value.DefragSchedule.Value,
		StorageClass: spec.StorageClass.Value, StorageCapacity: int64(spec.StorageCapacity.Value), Quota: int64(spec.Etcd.Value.Quota.Value),
	}
	for _, c := range st.Conditions.Value {
		if c.OK {
			e.Conditions = append(e.Conditions, c.Value.model())
			if at := time.Time(c.Value.LastUpdateTime.Value); at.After(e.StatusUpdated) {
				e.StatusUpdated = at
			}
		}
	}
	for _, l := range st.LastErrors.Value {
		if l.OK {
			e.LastErrors = append(e.LastErrors, model.Error{
				Code: l.Value.Code.Value, Description: l.Value.Description.Value, Time: time.Time(l.Value.ObservedAt.Value),
			})
		}
	}
	return e
}

// access returns how clients reach an Etcd's members.
func (o *etcdObject) access() model.Access {
	e := o.Spec.Value.Etcd
	tls := e.Value.ClientURLTLS
	return access.OfEtcd(access.Etcd{
		Name: o.Metadata.Name.Value, Annotations: o.Metadata.Annotations.Value, HasSpec: e.OK, ClientPort: int(e.Value.ClientPort.Value),
		HasTLS: tls.OK, CASecret: tls.Value.CA.Value.Name, CAKey: tls.Value.CA.Value.DataKey, ClientSecret: tls.Value.Client.Value.Name,
	})
}

// peerTLS says whether the Etcd specifies TLS between members.
func (o *etcdObject) peerTLS() model.Fact[bool] {
	if !o.Spec.Value.Etcd.OK {
		return model.Fact[bool]{}
	}
	return model.Known(o.Spec.Value.Etcd.Value.PeerURLTLS.OK, model.SourceWorkload, time.Time{})
}

// quota returns the database size at which members refuse writes.
func (o *etcdObject) quota() model.Fact[int64] {
	switch q := o.Spec.Value.Etcd.Value.Quota; {
	case q.OK:
		return model.Known(int64(q.Value), model.SourceWorkload, time.Time{})
	case q.Bad == "" && o.Spec.Value.Etcd.OK:
		return model.Known[int64](defaultQuota, model.SourceWorkload, time.Time{})
	default:
		return model.Fact[int64]{}
	}
}

// claimTemplate returns the name of the members' volume claim template.
func (o *etcdObject) claimTemplate() string {
	return cmp.Or(o.Spec.Value.VolumeClaimTemplate.Value, o.Metadata.Name.Value)
}

// backups returns the backup settings, and whether backups are configured. The last snapshots are read separately, from the snapshot
// Leases.
func (o *etcdObject) backups() (model.Backups, bool) {
	b := o.Spec.Value.Backup.Value
	if !b.Store.OK {
		return model.Backups{}, false
	}
	backups := model.Backups{FullSchedule: b.FullSchedule.Value}
	_, backups.FullInterval, _ = estimate.NextRun(b.FullSchedule.Value, "", time.Unix(0, 0))
	if d, err := time.ParseDuration(b.DeltaPeriod.Value); err == nil && d > 0 {
		backups.DeltaPeriod = d
	}
	return backups, true
}

// statefulSetMeta is the metadata of a StatefulSet.
type statefulSetMeta struct {
	objectMeta
	ManagedFields lax[[]lax[managedSetFields]] `json:"managedFields"`
}

// managedSetFields has the fields of one field manager that say whether the manager has chosen the update strategy.
type managedSetFields struct {
	Manager lax[string] `json:"manager"`
	Fields  lax[struct {
		Spec lax[struct {
			UpdateStrategy lax[struct {
				Type lax[struct{}] `json:"f:type"`
			}] `json:"f:updateStrategy"`
		}] `json:"f:spec"`
	}] `json:"fieldsV1"`
}

// findOnDelete reports whether a task or the plugin's advice has left OnDelete. A task gives up its ownership of the field, so a manager of
// the field has set it later.
func (o *statefulSetObject) findOnDelete() (byTask, byAdvice bool) {
	if o.Spec.Value.UpdateStrategy.Type != advice.OnDelete {
		return false, false
	}
	var managers []string
	for _, m := range o.Metadata.ManagedFields.Value {
		if m.Value.Fields.Value.Spec.Value.UpdateStrategy.Value.Type.OK {
			managers = append(managers, m.Value.Manager.Value)
		}
	}
	return len(managers) == 0 && o.Metadata.Annotations.Value[v1alpha1.AnnotationOriginalStrategy] != "", slices.Equal(managers, []string{advice.FieldManager})
}

type statefulSetObject struct {
	Metadata statefulSetMeta          `json:"metadata"`
	Spec     lenient[statefulSetSpec] `json:"spec"`
	Status   lax[struct {
		Conditions         lax[[]lax[condition]] `json:"conditions"`
		ObservedGeneration lax[number]           `json:"observedGeneration"`
		Replicas           lax[number]           `json:"replicas"`
		ReadyReplicas      lax[number]           `json:"readyReplicas"`
		CurrentRevision    lax[string]           `json:"currentRevision"`
		UpdateRevision     lax[string]           `json:"updateRevision"`
	}] `json:"status"`

	// read caches the result of the settings method.
	read *templateSettings
}

type statefulSetSpec struct {
	appsv1.StatefulSetSpec
	// Replicas hides the embedded field, because a missing value has a default, whereas a malformed value is unknown.
	Replicas lax[number] `json:"replicas"`
}

// selector returns the labels that the StatefulSet's pods must have.
func (o *statefulSetObject) selector() map[string]string {
	if o.Spec.Value.Selector == nil {
		return nil
	}
	return o.Spec.Value.Selector.MatchLabels
}

func (o *statefulSetObject) set() model.StatefulSet {
	spec, st := o.Spec.Value, o.Status.Value
	replicas, _ := o.replicas()
	runs, _ := access.EtcdContainer(spec.Template.Spec.Containers)
	owner := o.Metadata.controller()
	rolling := ptr.Deref(spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateStatefulSetStrategy{})
	set := model.StatefulSet{
		UID: o.Metadata.UID.Value, Replicas: replicas, ReadyReplicas: int(st.ReadyReplicas.Value),
		CurrentRevision: st.CurrentRevision.Value, UpdateRevision: st.UpdateRevision.Value,
		UpdateStrategy: string(spec.UpdateStrategy.Type), PodManagement: string(spec.PodManagementPolicy),
		Generation: int64(o.Metadata.Generation.Value), ObservedGeneration: int64(st.ObservedGeneration.Value),
		Deleting: time.Time(o.Metadata.DeletionTimestamp.Value), Created: time.Time(o.Metadata.CreationTimestamp.Value),
		Partition:      int(ptr.Deref(rolling.Partition, 0)),
		MaxUnavailable: max(1, intstr.ValueOrDefault(rolling.MaxUnavailable, intstr.FromInt32(1)).IntValue()),
		Template:       specifiedContainer(runs),
		Bootstraps:     o.settings().bootstraps,
		Quota:          o.settings().quota,
		NoClaims:       len(spec.VolumeClaimTemplates) == 0,
	}
	set.Template.NeverCompacts, set.Template.ErasesData = o.settings().neverCompacts, o.settings().erases
	set.UnfinishedRestore = o.Metadata.Annotations.Value[v1alpha1.AnnotationUnfinishedRestore]
	set.StrategyLeft, set.StrategyAdvised = o.findOnDelete()
	set.ForcesNewCluster = o.settings().forcesNewCluster
	set.InitialStateUnknown = !set.Bootstraps && !o.settings().isStateExisting
	if templates := spec.VolumeClaimTemplates; len(templates) == 1 {
		set.ClaimSize = templates[0].Spec.Resources.Requests.Storage().Value()
		set.ClaimClass = ptr.Deref(templates[0].Spec.StorageClassName, "")
	}
	if owner.Name != "" {
		set.Owner = owner.Kind + "/" + owner.Name
	}
	return set
}

// replicas returns the desired number of pods, which defaults to 1 as in the API. The second result is false if the value is malformed.
func (o *statefulSetObject) replicas() (int, bool) {
	switch r := o.Spec.Value.Replicas; {
	case r.OK:
		return int(r.Value), true
	case r.Bad == "" && o.Spec.OK:
		return 1, true
	default:
		return 0, false
	}
}

// hasAll reports whether the StatefulSet's status confirms that all pods were found.
func (o *statefulSetObject) hasAll(found int) bool {
	if o == nil || o.Status.Value.ObservedGeneration.Value < o.Metadata.Generation.Value {
		return false
	}
	if found == 0 && !o.Metadata.isStored() {
		return false // Go programs render manifests with a status of zeros
	}
	r := o.Status.Value.Replicas
	return r.OK && int(r.Value) == found
}

// claimTemplates returns the names of the StatefulSet's volume claim templates.
func (o *statefulSetObject) claimTemplates() []string {
	var names []string
	for _, t := range o.Spec.Value.VolumeClaimTemplates {
		if t.Name != "" {
			names = append(names, t.Name)
		}
	}
	return names
}

// access returns how clients reach etcd in the StatefulSet's pods.
func (o *statefulSetObject) access() model.Access { return o.settings().access }

func (o *statefulSetObject) peerTLS() model.Fact[bool] {
	if scheme := o.settings().peerScheme; scheme != "" {
		return model.Known(scheme == "https", model.SourceWorkload, time.Time{})
	}
	return model.Fact[bool]{}
}

func (o *statefulSetObject) quota() model.Fact[int64] {
	if n := o.settings().quota; n > 0 { // 0 selects etcd's default, which depends on the version.
		return model.Known(n, model.SourceWorkload, time.Time{})
	}
	return model.Fact[int64]{}
}

// taskObject is druid's EtcdOpsTask.
type taskObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		EtcdName lax[string]                     `json:"etcdName"`
		Config   lax[map[string]json.RawMessage] `json:"config"`
	}] `json:"spec"`
	Status lax[struct {
		State lax[string] `json:"state"`
	}] `json:"status"`
}

// isUnfinished reports whether the task has not ended. The final states in etcd-druid are Succeeded, Failed and Rejected. An unknown state
// counts as unfinished.
func (o *taskObject) isUnfinished() bool {
	switch o.Status.Value.State.Value {
	case "Succeeded", "Failed", "Rejected":
		return false
	}
	return true
}

func (o *taskObject) task() model.Task {
	t := model.Task{
		Name: o.Metadata.Name.Value, State: o.Status.Value.State.Value,
		Created: time.Time(o.Metadata.CreationTimestamp.Value),
	}
	for typ := range o.Spec.Value.Config.Value {
		t.Type = max(t.Type, typ) // The config has exactly one field.
	}
	return t
}
