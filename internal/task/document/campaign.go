package document

import (
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The kinds of a campaign's documents. Their schema is docs/schema/campaign.v1.schema.json.
const (
	CampaignPlanKind   = "CampaignPlan"
	CampaignResultKind = "CampaignResult"
)

// CampaignPlan describes one type of task for many clusters. 'plan -A -o yaml' prints this document, and 'campaign run' reads it.
type CampaignPlan struct {
	APIVersion string           `json:"apiVersion"`
	Kind       string           `json:"kind"`
	Metadata   CampaignMetadata `json:"metadata"`
	PlannedAt  time.Time        `json:"plannedAt"`
	Task       CampaignTask     `json:"task"`
	Limits     CampaignLimits   `json:"limits"`
	// Summary is only for the person who reviews the plan.
	Summary  CampaignSummary  `json:"summary"`
	Clusters []PlannedCluster `json:"clusters"`
}

// CampaignMetadata has the name by which a campaign finds its tasks.
type CampaignMetadata struct {
	Name string `json:"name"`
}

// CampaignTask describes the task that each cluster gets.
type CampaignTask struct {
	Config           v1alpha1.TaskConfig `json:"config"`
	Filter           MemberFilter        `json:"filter,omitzero"`
	AllowDowntime    bool                `json:"allowDowntime,omitempty"`
	CompareFirst     bool                `json:"compareFirst,omitempty"`
	Finish           bool                `json:"finish,omitempty"`
	ProgressDeadline *metav1.Duration    `json:"progressDeadline,omitempty"`
}

// MemberFilter selects the members that need a change. A member that was changed is not selected again.
type MemberFilter struct {
	// CreatedBefore selects members with a PVC that was created before this time. OtherProvisioner selects members with a volume whose
	// provisioner differs from the current provisioner of the StorageClass. If both are set, either match is enough.
	CreatedBefore    *time.Time `json:"createdBefore,omitempty"`
	OtherProvisioner bool       `json:"otherProvisioner,omitempty"`
	// MinimumSize selects members whose database has at least this size.
	MinimumSize *resource.Quantity `json:"minimumSize,omitempty"`
}

// CampaignLimits say how fast a campaign goes, and when it stops.
type CampaignLimits struct {
	Concurrency int `json:"concurrency"`
	MaxFailures int `json:"maxFailures"`
	// Window is the time of day at which tasks may start. An empty value means any time.
	Window string `json:"window,omitempty"`
}

// CampaignSummary has the totals for the clusters of a plan.
type CampaignSummary struct {
	Groups []ClusterGroup `json:"groups"`
	// DownClusters counts the clusters that will have downtime.
	DownClusters           int     `json:"clustersWithDowntime"`
	LongestDowntimeSeconds int64   `json:"longestDowntimeSeconds"`
	Storage                Storage `json:"storage,omitzero"`
}

// ClusterGroup counts the clusters with one action and reason.
type ClusterGroup struct {
	Action   Action `json:"action"`
	Reason   string `json:"reason,omitempty"`
	Clusters int    `json:"clusters"`
}

// Storage has the total size of volumes, in bytes. Kept is the size of the old volumes that remain as archives.
type Storage struct {
	Before int64 `json:"beforeBytes"`
	After  int64 `json:"afterBytes"`
	Kept   int64 `json:"keptBytes"`
}

// FleetCluster identifies a cluster across kubeconfig contexts. An empty Context means the current context.
type FleetCluster struct {
	Context   string     `json:"context,omitempty"`
	Namespace string     `json:"namespace"`
	Kind      model.Kind `json:"kind"`
	Name      string     `json:"name"`
}

// Key names the cluster within its context.
func (c FleetCluster) Key() model.Key {
	return model.Key{Namespace: c.Namespace, Kind: c.Kind, Name: c.Name}
}

// String names the cluster as arguments of a command.
func (c FleetCluster) String() string {
	text := c.Key().Argument() + " -n " + c.Namespace
	if c.Context != "" {
		text += " --context " + c.Context
	}
	return text
}

// Action is what a campaign does with a cluster.
type Action string

const (
	// ActionChange means that the cluster gets a task.
	ActionChange Action = "Change"
	// ActionPostpone means that the cluster is unhealthy or busy. The cluster gets a task if that has changed when its turn comes.
	ActionPostpone Action = "Postpone"
	// ActionRefuse means that the task cannot work on the cluster.
	ActionRefuse Action = "Refuse"
	// ActionNone means that the cluster needs no change.
	ActionNone Action = "None"
)

// PlannedCluster is one cluster of a plan.
type PlannedCluster struct {
	FleetCluster `json:",inline"`
	// ClusterID is etcd's cluster ID at the time of planning. A cluster that has a different ID later is not changed.
	ClusterID string `json:"clusterID,omitempty"`
	Action    Action `json:"action"`
	// Canary makes the other clusters wait until this cluster's task has succeeded.
	Canary  bool   `json:"canary,omitempty"`
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
	// Members lists the members that needed a change at the time of planning.
	Members []string `json:"members,omitempty"`
	// Method is Copy if the volumes are copied. The run keeps this method, even if the members could rejoin by then.
	Method          v1alpha1.RollMethod `json:"method,omitempty"`
	DowntimeSeconds int64               `json:"downtimeSeconds,omitempty"`
	Storage         Storage             `json:"storage,omitzero"`
	Notes           []string            `json:"notes,omitempty"`
}

// CampaignState is the state of a campaign, or of one cluster in a campaign.
type CampaignState string

// The states of clusters. Running, Done, Refused and Failed are also states of campaigns.
const (
	// StateWaiting means that the cluster has not had its turn.
	StateWaiting CampaignState = "Waiting"
	// StateRunning means that the cluster has an unfinished task, or that a command is running the campaign.
	StateRunning CampaignState = "Running"
	// StateDone means that the cluster's task has succeeded, or that the campaign has nothing left to do.
	StateDone CampaignState = "Done"
	// StateUnchanged means that the cluster needs no change, or no longer exists.
	StateUnchanged CampaignState = "Unchanged"
	// StatePostponed means that the cluster was unhealthy or busy at its turn, or that the task was refused or rejected. The next run tries
	// the cluster again.
	StatePostponed CampaignState = "Postponed"
	// StateRefused means that the plan excludes the cluster. A campaign has this state if only such clusters are left.
	StateRefused CampaignState = "Refused"
	// StateFailed means that the cluster's task has failed, was aborted, or is stalled. A campaign has this state if any cluster has
	// failed.
	StateFailed CampaignState = "Failed"
	// StateUnknown means that the cluster's context does not respond.
	StateUnknown CampaignState = "Unknown"
)

// The other states of campaigns.
const (
	StateUnfinished CampaignState = "Unfinished"
	StatePaused     CampaignState = "Paused"
	StateAborted    CampaignState = "Aborted"
)

// ClusterStates are the states of clusters, worst first.
var ClusterStates = []CampaignState{StateFailed, StateUnknown, StatePostponed, StateRunning, StateWaiting, StateRefused, StateDone, StateUnchanged}

// CampaignResult is what 'campaign run' and 'campaign status' print.
type CampaignResult struct {
	APIVersion string           `json:"apiVersion"`
	Kind       string           `json:"kind"`
	Metadata   CampaignMetadata `json:"metadata"`
	State      CampaignState    `json:"state"`
	// Message says why no further cluster gets a task.
	Message string `json:"message,omitempty"`
	// Runner identifies the command that is currently running the campaign.
	Runner string                `json:"runner,omitempty"`
	Counts map[CampaignState]int `json:"counts"`
	// SecondsLeft is estimated from the tasks that have succeeded. It is 0 if no estimate is possible.
	SecondsLeft int64           `json:"secondsLeft,omitempty"`
	Clusters    []ClusterResult `json:"clusters"`
}

// ClusterResult is one cluster of a result.
type ClusterResult struct {
	FleetCluster `json:",inline"`
	Canary       bool          `json:"canary,omitempty"`
	State        CampaignState `json:"state"`
	Reason       string        `json:"reason,omitempty"`
	Message      string        `json:"message,omitempty"`
	Task         string        `json:"task,omitempty"`
	StartedAt    *time.Time    `json:"startedAt,omitempty"`
	FinishedAt   *time.Time    `json:"finishedAt,omitempty"`
}

// ReasonForbidden means that the API server has denied a request that the campaign needs for a cluster.
const ReasonForbidden = "Forbidden"

// LacksAccess reports whether the cluster is postponed because the user or the controller was denied access. Unlike other causes, this cause
// does not pass without a person, so it counts as an error.
func (c ClusterResult) LacksAccess() bool {
	return c.State == StatePostponed && (c.Reason == ReasonForbidden || c.Reason == v1alpha1.TaskReasonNoAccess || c.Reason == v1alpha1.TaskReasonDenied)
}
