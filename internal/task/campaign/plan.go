package campaign

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// actions lists the actions in the order in which a plan shows them.
var actions = []document.Action{document.ActionChange, document.ActionPostpone, document.ActionRefuse, document.ActionNone}

// Type returns the type of a campaign's tasks.
func Type(p *document.CampaignPlan) task.Type {
	typ, _ := task.TypeOf(p.Task.Config)
	return typ
}

// DefaultName derives a campaign's name from the task and the selection, so that a new plan for the same request continues the existing
// campaign.
func DefaultName(t document.CampaignTask, selection ...string) string {
	typ, _ := task.TypeOf(t.Config)
	text, _ := json.Marshal([]any{t, selection}) // These types can always be encoded.
	return fmt.Sprintf("%s-%.4x", typ.Command(), sha256.Sum256(text))
}

// Complete finishes a new plan. It marks clusters as canaries until there are the given number, sorts the clusters with the canaries first,
// and computes the summary.
func Complete(p *document.CampaignPlan, canaries int) {
	p.APIVersion, p.Kind = document.APIVersion, document.CampaignPlanKind
	byOrder := func(a, b document.PlannedCluster) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Context, b.Context), a.Key().Compare(b.Key()))
	}
	slices.SortFunc(p.Clusters, byOrder)
	// Choose hibernated and postponed clusters last. A hibernated cluster proves little, and a postponed cluster may keep all others
	// waiting.
	for _, action := range []document.Action{document.ActionChange, document.ActionPostpone} {
		for _, hibernated := range []bool{false, true} {
			for i := range p.Clusters {
				if c := &p.Clusters[i]; c.Action == action && (c.Reason == v1alpha1.TaskReasonHibernated) == hibernated && canaries > 0 {
					c.Canary, canaries = true, canaries-1
				}
			}
		}
	}
	slices.SortFunc(p.Clusters, byOrder)
	s := document.CampaignSummary{Groups: []document.ClusterGroup{}}
	for _, c := range p.Clusters {
		i := slices.IndexFunc(s.Groups, func(g document.ClusterGroup) bool { return g.Action == c.Action && g.Reason == c.Reason })
		if i < 0 {
			i, s.Groups = len(s.Groups), append(s.Groups, document.ClusterGroup{Action: c.Action, Reason: c.Reason})
		}
		s.Groups[i].Clusters++
		if c.DowntimeSeconds > 0 {
			s.DownClusters, s.LongestDowntimeSeconds = s.DownClusters+1, max(s.LongestDowntimeSeconds, c.DowntimeSeconds)
		}
		s.Storage.Before, s.Storage.After, s.Storage.Kept = s.Storage.Before+c.Storage.Before, s.Storage.After+c.Storage.After, s.Storage.Kept+c.Storage.Kept
	}
	slices.SortStableFunc(s.Groups, func(a, b document.ClusterGroup) int {
		return cmp.Or(slices.Index(actions, a.Action)-slices.Index(actions, b.Action), b.Clusters-a.Clusters)
	})
	p.Summary = s
}

func rank(c document.PlannedCluster) int {
	if c.Canary {
		return -1
	}
	return slices.Index(actions, c.Action)
}

// Parse reads a plan in YAML or JSON, which a person may have edited. file is the file name for error messages.
func Parse(raw []byte, file string) (*document.CampaignPlan, error) {
	create := "create one with " + advice.Plugin("plan roll-volumes -A -o yaml").Quoted() + ", for example"
	var head struct {
		APIVersion string `json:"apiVersion"`
		Kind       string `json:"kind"`
	}
	if err := yaml.Unmarshal(raw, &head); err != nil || head.APIVersion != document.APIVersion || head.Kind != document.CampaignPlanKind {
		return nil, errors.Join(fmt.Errorf("%s is not a %s of %s; %s", file, document.CampaignPlanKind, document.APIVersion, create), err)
	}
	p := &document.CampaignPlan{}
	if err := cmp.Or(yaml.UnmarshalStrict(raw, p), Validate(p)); err != nil {
		return nil, fmt.Errorf("invalid plan in %s: %w", file, err)
	}
	return p, nil
}

// Validate checks all parts of a plan that a run depends on.
func Validate(p *document.CampaignPlan) error {
	switch problems := validation.IsDNS1123Label(p.Metadata.Name); {
	case len(problems) > 0:
		return fmt.Errorf("invalid name %q: %s", p.Metadata.Name, strings.Join(problems, ", "))
	case !Type(p).Has(task.Maintains):
		return errors.New("task.config must have exactly one of rollVolumes, rollPods, upgrade and defragment")
	case p.Limits.Concurrency < 1 || p.Limits.MaxFailures < 1:
		return fmt.Errorf("the concurrency (%d) and the maximum number of failures (%d) must both be at least 1", p.Limits.Concurrency, p.Limits.MaxFailures)
	case p.PlannedAt.IsZero():
		return errors.New("plannedAt is missing")
	case isRenewingAll(&p.Task):
		return errors.New("task.config.rollVolumes.renew needs task.filter, or each run would replace all volumes again")
	}
	seen := map[document.FleetCluster]bool{}
	for _, c := range p.Clusters {
		switch {
		case c.Namespace == "" || c.Name == "":
			return fmt.Errorf("cluster %s has no namespace or no name", c)
		case !slices.Contains(actions, c.Action):
			return fmt.Errorf("cluster %s has action %q: use one of %v", c, c.Action, actions)
		case seen[c.FleetCluster]:
			return fmt.Errorf("cluster %s is listed twice", c)
		}
		seen[c.FleetCluster] = true
	}
	_, err := ParseWindow(p.Limits.Window)
	return err
}

// Contexts returns the contexts in which a plan may have tasks.
func Contexts(p *document.CampaignPlan) []string {
	var names []string
	for _, c := range p.Clusters {
		names = append(names, c.Context)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// MakeRepeatable limits a request to renew all volumes to the volumes that already exist, so that a second run does not renew them again.
func MakeRepeatable(t *document.CampaignTask, now time.Time) {
	if isRenewingAll(t) {
		t.Filter.CreatedBefore = new(now.UTC().Truncate(time.Second))
	}
}

// isRenewingAll reports whether the task renews volumes without a filter that excludes the volumes created by an earlier run.
func isRenewingAll(t *document.CampaignTask) bool {
	r := t.Config.RollVolumes
	renews := r != nil && r.Renew != nil && *r.Renew
	return renews && t.Filter.CreatedBefore == nil && !t.Filter.OtherProvisioner
}
