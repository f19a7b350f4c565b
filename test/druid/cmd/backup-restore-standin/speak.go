package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// annotationTLS says whether peer TLS is configured. The running member may differ.
const annotationTLS = "member.etcd.gardener.cloud/tls-enabled"

// speak waits until the member runs, and for a learner also waits for learnerDelay. It then periodically renews the Lease, promotes a
// learner, and takes snapshots on the leader.
func (s *sidecar) speak(ctx context.Context) {
	status := s.wait(ctx)
	if status == nil {
		return
	}
	if status.Learner {
		log.Printf("member %s is a learner, and is left alone for %s", status.MemberID, s.learnerDelay)
		sleep(ctx, s.learnerDelay)
	}
	heartbeat, elections := time.NewTicker(s.heartbeat), time.NewTicker(reelection)
	defer heartbeat.Stop()
	defer elections.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-heartbeat.C:
			if err := s.renew(ctx); err != nil {
				log.Print(err)
			}
		case <-elections.C:
			if err := s.elect(ctx); err != nil {
				log.Print(err)
			}
		}
	}
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// wait returns the member's first status response, or nil if ctx ends first.
func (s *sidecar) wait(ctx context.Context) *etcd.Status {
	for ctx.Err() == nil {
		if status, err := s.local.Status(ctx); err == nil {
			return status
		}
		sleep(ctx, time.Second)
	}
	return nil
}

// renew renews the member's Lease, unless the member knows no leader.
func (s *sidecar) renew(ctx context.Context) error {
	set, err := s.settings()
	if err != nil {
		return err
	}
	status, err := s.local.Status(ctx)
	if err != nil {
		return fmt.Errorf("not renewing Lease %s: %w", set.name, err)
	}
	if status.Leader == 0 {
		return fmt.Errorf("not renewing Lease %s: there is no leader", set.name)
	}
	role := "Member" // a learner, too
	if status.IsLeader() {
		role = "Leader"
	}
	peerTLS := true
	for _, u := range set.peerURLs[set.name] {
		peerTLS = peerTLS && strings.HasPrefix(u, "https://")
	}
	holder := fmt.Sprintf("%x:%x:%s", uint64(status.MemberID), uint64(status.ClusterID), role)
	return s.patchLease(ctx, set.name, holder, map[string]string{annotationTLS: strconv.FormatBool(peerTLS)})
}

func (s *sidecar) patchLease(ctx context.Context, name, holder string, annotations map[string]string) error {
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"annotations": annotations},
		"spec":     map[string]any{"holderIdentity": holder, "renewTime": metav1.NowMicro()},
	})
	if err != nil {
		return fmt.Errorf("renewing Lease %s: %w", name, err)
	}
	if _, err := s.leases.Patch(ctx, name, types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
		return fmt.Errorf("renewing Lease %s: %w", name, err)
	}
	return nil
}

// holder returns the holder of a Lease. The holder is empty if the member has never joined.
func (s *sidecar) holder(ctx context.Context, name string) (string, error) {
	lease, err := s.leases.Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return "", fmt.Errorf("reading Lease %s: %w", name, err)
	}
	if lease.Spec.HolderIdentity == nil {
		return "", nil
	}
	return *lease.Spec.HolderIdentity, nil
}

// elect promotes a learner, or takes the snapshots that are due on the leader.
func (s *sidecar) elect(ctx context.Context) error {
	status, err := s.local.Status(ctx)
	if err != nil {
		return err
	}
	if status.Learner {
		cluster, err := s.connect(s.service)
		if err != nil {
			return err
		}
		defer cluster.Close()
		if err := cluster.PromoteMember(ctx, status.MemberID); err != nil && !etcd.IsNotLearner(err) {
			return err
		}
		log.Printf("member %s is promoted", status.MemberID)
		return nil
	}
	if !status.IsLeader() || s.fullLease == "" {
		return nil
	}
	if !s.caughtUp {
		if _, err := s.snapshot(ctx, s.deltaLease); err != nil {
			return err
		}
		s.caughtUp = true
	}
	for lease, period := range map[string]time.Duration{s.fullLease: 24 * time.Hour, s.deltaLease: s.deltaPeriod} {
		l, err := s.leases.Get(ctx, lease, metav1.GetOptions{})
		if err != nil {
			return fmt.Errorf("reading Lease %s: %w", lease, err)
		}
		if l.Spec.RenewTime != nil && time.Since(l.Spec.RenewTime.Time) < period {
			continue
		}
		if _, err := s.snapshot(ctx, lease); err != nil {
			return err
		}
	}
	return nil
}

// snapshot takes a full or delta snapshot, renews the given Lease, and returns the snapshot's last revision.
func (s *sidecar) snapshot(ctx context.Context, lease string) (int64, error) {
	status, err := s.local.Status(ctx)
	if err != nil {
		return 0, err
	}
	save := s.saveDelta
	if lease == s.fullLease {
		save = s.saveFull
	}
	err = save(ctx, status.Revision)
	if errors.Is(err, rpctypes.ErrCompacted) && lease != s.fullLease { // as after a restoration
		return s.snapshot(ctx, s.fullLease)
	}
	if err != nil {
		return 0, err
	}
	return status.Revision, s.patchLease(ctx, lease, strconv.FormatInt(status.Revision, 10), nil)
}
