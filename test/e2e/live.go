package e2e

import (
	"context"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
)

// LiveStatus is the result of querying the members of a cluster.
type LiveStatus struct {
	printer.ClusterStatus
	Code int
	Took time.Duration
}

func (a LiveStatus) Member(name string) printer.MemberStatus {
	for _, m := range a.Members {
		if m.Name == name {
			return m
		}
	}
	return printer.MemberStatus{}
}

// NotAsked returns the message of a member's MemberNotAsked finding, or an empty string.
func (a LiveStatus) NotAsked(subject string) string {
	for _, f := range a.Findings {
		if f.Subject == subject && f.Code == "MemberNotAsked" {
			return f.Message
		}
	}
	return ""
}

func (a LiveStatus) Codes(subject string) []string {
	var codes []string
	for _, f := range a.Findings {
		if f.Subject == subject && f.Severity != "Notice" {
			codes = append(codes, f.Code)
		}
	}
	return codes
}

// NoSpaceAlarm raises or clears the NOSPACE alarm of the member that the client is connected to.
func NoSpaceAlarm(t *testing.T, client *clientv3.Client, action pb.AlarmRequest_AlarmAction) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), Settled)
	defer cancel()
	s, err := client.Status(ctx, client.Endpoints()[0])
	NoError(t, err)
	_, err = pb.NewMaintenanceClient(client.ActiveConnection()).Alarm(ctx, &pb.AlarmRequest{Action: action, MemberID: s.Header.MemberId, Alarm: pb.AlarmType_NOSPACE})
	NoError(t, err)
}
