package actiontask

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// An EtcdMember does not say who has set its action, or when. Under an older policy, a user with the verb act can write anything to the spec and
// the metadata, but nothing to the status. So the controller records in the status of each member that the policy is in force, together with the
// action that is stored at that moment. Every later action has passed the policy, even if it is set while the controller is down.

const (
	policyName = "etcdmember-members"
	// probeInterval is the time between two probes while the policy is not in force.
	probeInterval = 15 * time.Second
	// maxClockSkew is how far the API server's clock may be ahead of the controller's clock.
	maxClockSkew = time.Minute
)

// policy finds out whether the admission policy checks the verbs for Archive and Defragment.
type policy struct {
	client client.Client

	mu sync.Mutex
	// inForceSince is when a probe first found the policy in force. It is zero if the last probe did not find the policy.
	inForceSince time.Time
	// missingAt is when the policy was last found missing.
	missingAt time.Time
}

// probe reports whether the policy is in force, by a dry run that only the updated policy denies as invalid.
func (p *policy) probe(ctx context.Context, m *v1alpha1.EtcdMember) (bool, error) {
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"true"}}}`, v1alpha1.AnnotationActionPolicyProbe)
	err := p.client.Patch(ctx, m.DeepCopy(), client.RawPatch(types.MergePatchType, patch), client.DryRunAll)
	inForce := apierrors.IsInvalid(err) && strings.Contains(err.Error(), "'"+policyName+"'")
	if err != nil && !apierrors.IsInvalid(err) && !apierrors.IsForbidden(err) {
		return false, fmt.Errorf("checking policy %s with a dry run for EtcdMember %s/%s: %w", policyName, m.Namespace, m.Name, err)
	}
	p.remember(inForce)
	return inForce, nil
}

func (p *policy) remember(inForce bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !inForce {
		p.inForceSince, p.missingAt = time.Time{}, time.Now()
	} else if p.inForceSince.IsZero() {
		p.inForceSince = time.Now()
	}
}

// confirmedSince returns since when the policy is known to be in force, or the zero time. It shares one probe among all members.
func (p *policy) confirmedSince(ctx context.Context, m *v1alpha1.EtcdMember) (time.Time, error) {
	since, missingAt := p.lastResult()
	if !since.IsZero() || time.Since(missingAt) < probeInterval {
		return since, nil
	}
	_, err := p.probe(ctx, m)
	since, _ = p.lastResult()
	return since, err
}

func (p *policy) lastResult() (inForceSince, missingAt time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.inForceSince, p.missingAt
}

// record writes status.actionPolicy of a member, and updates m. It leaves the field nil if the policy or the CustomResourceDefinition is outdated.
func (p *policy) record(ctx context.Context, m *v1alpha1.EtcdMember) error {
	since, err := p.confirmedSince(ctx, m)
	if since.IsZero() {
		return err
	}
	confirmed := v1alpha1.MemberActionPolicy{ConfirmedAt: metav1.Now()}
	isNewerThanPolicy := m.CreationTimestamp.After(since.Add(maxClockSkew))
	if m.Spec.Action != nil && !isNewerThanPolicy {
		confirmed.UncheckedAction = m.Spec.Action.ID
	}
	// The resource version ensures that the record names the action that is really stored.
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"resourceVersion": m.ResourceVersion},
		"status":   map[string]any{"actionPolicy": confirmed},
	})
	if err == nil {
		err = p.client.Status().Patch(ctx, m, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(v1alpha1.FieldManagerActions))
	}
	if err != nil {
		return fmt.Errorf("writing status.actionPolicy of EtcdMember %s/%s: %w", m.Namespace, m.Name, err)
	}
	if m.Status.ActionPolicy == nil {
		p.remember(false) // An older CustomResourceDefinition drops the field, so writing it to the other members would be useless.
	}
	return nil
}
