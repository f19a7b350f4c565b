package actiontask

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// An EtcdMember does not say who has set its action, or when. Under an older policy, a user with the verb act can write anything to the spec and
// the metadata, but nothing to the status. So the controller records in the status of each member that the policy is in force, together with the
// action that is stored at that moment. Every later action has passed the policy, even if it is set while the controller is down.
// A policy checks only the types that it knows, so the same is done again for each type that a later version adds.

const (
	policyName = "etcdmember-members"
	// probeInterval is the time between two probes while the policy is not in force.
	probeInterval = 15 * time.Second
	// maxClockSkew is how far the API server's clock may be ahead of the controller's clock.
	maxClockSkew = time.Minute
)

// probedTypes has one type for each version of the policy, oldest first. Archive also stands for Defragment.
var probedTypes = []v1alpha1.MemberActionType{v1alpha1.MemberActionArchive, v1alpha1.MemberActionRollVolume}

// isInFirstPolicy reports whether every policy that checks the verbs of tasks does so for this type.
func isInFirstPolicy(typ v1alpha1.MemberActionType) bool {
	return typ == v1alpha1.MemberActionArchive || typ == v1alpha1.MemberActionDefragment
}

// isRecorded reports whether a member's status confirms the policy for a type of action.
func isRecorded(m *v1alpha1.EtcdMember, typ v1alpha1.MemberActionType) bool {
	record := m.Status.ActionPolicy
	return record != nil && (isInFirstPolicy(typ) || slices.Contains(ptr.Deref(record.AdditionalTypes, nil), typ))
}

func isRecordComplete(m *v1alpha1.EtcdMember) bool {
	return !slices.ContainsFunc(probedTypes, func(typ v1alpha1.MemberActionType) bool { return !isRecorded(m, typ) })
}

// policy finds out for which types of action the admission policy checks the task's verb.
type policy struct {
	client client.Client

	mu      sync.Mutex
	results map[v1alpha1.MemberActionType]probeResult
}

type probeResult struct {
	// inForceSince is when a probe first found the policy in force. It is zero if the last probe did not find the policy.
	inForceSince time.Time
	// missingAt is when the policy was last found missing.
	missingAt time.Time
}

// probe reports whether the policy is in force for a type, by a dry run that only such a policy denies as invalid.
func (p *policy) probe(ctx context.Context, m *v1alpha1.EtcdMember, typ v1alpha1.MemberActionType) (bool, error) {
	annotation := v1alpha1.AnnotationActionTypeProbe
	if isInFirstPolicy(typ) {
		annotation, typ = v1alpha1.AnnotationActionPolicyProbe, v1alpha1.MemberActionArchive
	}
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, annotation, typ)
	err := p.client.Patch(ctx, m.DeepCopy(), client.RawPatch(types.MergePatchType, patch), client.DryRunAll)
	inForce := apierrors.IsInvalid(err) && strings.Contains(err.Error(), "'"+policyName+"'")
	if err != nil && !apierrors.IsInvalid(err) && !apierrors.IsForbidden(err) {
		return false, fmt.Errorf("checking policy %s with a dry run for EtcdMember %s/%s: %w", policyName, m.Namespace, m.Name, err)
	}
	p.remember(typ, inForce)
	return inForce, nil
}

func (p *policy) remember(typ v1alpha1.MemberActionType, inForce bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !inForce {
		p.results[typ] = probeResult{missingAt: time.Now()}
	} else if p.results[typ].inForceSince.IsZero() {
		p.results[typ] = probeResult{inForceSince: time.Now()}
	}
}

// confirmedSince returns since when the policy is known to be in force for a type, or the zero time. It shares one probe among all members.
func (p *policy) confirmedSince(ctx context.Context, m *v1alpha1.EtcdMember, typ v1alpha1.MemberActionType) (time.Time, error) {
	if last := p.lastResult(typ); !last.inForceSince.IsZero() || time.Since(last.missingAt) < probeInterval {
		return last.inForceSince, nil
	}
	_, err := p.probe(ctx, m, typ)
	return p.lastResult(typ).inForceSince, err
}

func (p *policy) lastResult(typ v1alpha1.MemberActionType) probeResult {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.results[typ]
}

// record completes status.actionPolicy of a member, and updates m. It omits the types for which the policy or the CustomResourceDefinition is
// outdated.
func (p *policy) record(ctx context.Context, m *v1alpha1.EtcdMember) error {
	record := cmp.Or(m.Status.ActionPolicy.DeepCopy(), &v1alpha1.MemberActionPolicy{ConfirmedAt: metav1.Now()})
	var added []v1alpha1.MemberActionType
	for _, typ := range probedTypes {
		if isRecorded(m, typ) {
			continue
		}
		since, err := p.confirmedSince(ctx, m, typ)
		if err != nil {
			return err
		}
		if since.IsZero() {
			break
		}
		// A later confirmation concerns only its own type, so a waiting action of another type still runs after an upgrade.
		isNewerThanPolicy := m.CreationTimestamp.After(since.Add(maxClockSkew))
		if stored := m.Spec.Action; stored != nil && !isNewerThanPolicy && (isInFirstPolicy(typ) || stored.Type == typ) {
			record.UncheckedAction = stored.ID
		}
		if added = append(added, typ); !isInFirstPolicy(typ) {
			record.AdditionalTypes = new(append(ptr.Deref(record.AdditionalTypes, nil), typ))
		}
	}
	if len(added) == 0 {
		return nil
	}
	if err := patchStatus(ctx, p.client, m, "actionPolicy", record); err != nil {
		return err
	}
	for _, typ := range added {
		if !isRecorded(m, typ) {
			p.remember(typ, false) // An older CustomResourceDefinition drops the field, so writing it to the other members would be useless.
		}
	}
	return nil
}

// patchStatus writes a field of the status that only the controller may change, and updates m. The resource version ensures that the value describes
// the action that is really stored.
func patchStatus(ctx context.Context, c client.Client, m *v1alpha1.EtcdMember, field string, value any) error {
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"resourceVersion": m.ResourceVersion},
		"status":   map[string]any{field: value},
	})
	if err == nil {
		err = c.Status().Patch(ctx, m, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(v1alpha1.FieldManagerActions))
	}
	if err != nil {
		return fmt.Errorf("writing status.%s of EtcdMember %s/%s: %w", field, m.Namespace, m.Name, err)
	}
	return nil
}
