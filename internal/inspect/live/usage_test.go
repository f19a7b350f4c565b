package live

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// keptKeys is a member with keys. It answers ranges as etcd does.
type keptKeys struct {
	fakeEtcd
	sizes    map[string]int
	requests []*pb.RangeRequest
	// before runs before each answer.
	before func(request int) error
}

func (k *keptKeys) Range(_ context.Context, r *pb.RangeRequest) (*pb.RangeResponse, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.requests = append(k.requests, r)
	if k.before != nil {
		if err := k.before(len(k.requests)); err != nil {
			return nil, err
		}
	}
	switch {
	case !r.Serializable || r.Limit <= 0:
		return nil, errors.New("not a small read from this member alone")
	case r.Revision > 0 && r.Revision < k.compact:
		return nil, rpctypes.ErrGRPCCompacted
	}
	var keys []string
	for key := range k.sizes {
		if key >= string(r.Key) && (string(r.RangeEnd) == "\x00" || key < string(r.RangeEnd)) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	answer := &pb.RangeResponse{Header: &pb.ResponseHeader{MemberId: k.id, Revision: k.revision}, Count: int64(len(keys)), More: len(keys) > int(r.Limit)}
	for _, key := range keys[:min(len(keys), int(r.Limit))] {
		answer.Kvs = append(answer.Kvs, &mvccpb.KeyValue{Key: []byte(key), Value: make([]byte, k.sizes[key])})
	}
	return answer, nil
}

// client connects to it at its URL, without Kubernetes.
func (k *keptKeys) client(t *testing.T) *MemberClient {
	t.Helper()
	noLeak(t)
	e := NewEndpoints(Options{Timeout: patience, Dialer: network(map[string]string{"n1": serveMember(t, k, nil)})})
	client, err := e.Client(&model.Member{Name: "cp-1", Live: model.Known(model.Live{Endpoint: "http://n1:2379"}, model.SourceLive, time.Now())})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}

func nothing(*model.Usage) {}

func sums(u *model.Usage) string {
	prefixes, _ := u.Prefixes()
	var parts []string
	for _, p := range prefixes {
		parts = append(parts, fmt.Sprintf("%s %d %d", p.Prefix, p.Keys, p.Bytes))
	}
	return strings.Join(parts, ", ")
}

// TestUsagePages: pages are small, of one revision, and have fewer keys where values are large. One that is too large all the same is read again in parts.
func TestUsagePages(t *testing.T) {
	k := &keptKeys{sizes: map[string]int{"\x01": 1}}
	k.revision = 70
	for i := range 600 {
		k.sizes[fmt.Sprintf("/registry/leases/%04d", i)] = 79
	}
	for i := range 20 {
		k.sizes[fmt.Sprintf("/registry/secrets/%03d", i)] = 1<<20 - 21
	}
	for i := range 40 {
		k.sizes[fmt.Sprintf("/registry/zebras/%03d", i)] = 80
	}
	u := &model.Usage{}
	r := newUsageScan(k.client(t).Client, u)
	for more := true; more; {
		var err error
		if more, _, err = r.page(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if want := fmt.Sprintf("/registry/secrets/ 20 %d, /registry/leases/ 600 60000, /registry/zebras/ 40 4000,  1 2", 20<<20); sums(u) != want {
		t.Errorf("got %s; want %s", sums(u), want)
	}
	if u.Total != 661 || u.Revision != 70 || u.LastRevision != 70 {
		t.Errorf("got %+v", u)
	}
	var limits []int64
	for i, request := range k.requests {
		limits = append(limits, request.Limit)
		if i > 0 && request.Revision != 70 {
			t.Errorf("page %d is of revision %d", i, request.Revision)
		}
	}
	// 16+32+64+128+256 leases, then the rest of them with all secrets, which is too large, and again with an eighth of the keys until they fit.
	if !slices.Equal(limits[:7], []int64{16, 32, 64, 128, 256, 500, 62}) || !slices.Contains(limits, 1) || limits[len(limits)-1] < 16 {
		t.Errorf("pages of %d keys", limits)
	}
}

// TestUsageWhileCompacted: a compaction removes the revision that is read. The rest is read at the newest one, and no key counts twice.
func TestUsageWhileCompacted(t *testing.T) {
	k := &keptKeys{sizes: map[string]int{}}
	k.revision = 5
	for i := range 100 {
		k.sizes[fmt.Sprintf("a/b/%03d", i)] = 3
	}
	k.before = func(request int) error {
		if request == 2 || request == 4 {
			k.revision += 10
			k.compact = k.revision
		}
		return nil
	}
	u, err := k.client(t).Usage(t.Context(), 0, nothing)
	if err != nil || sums(u) != "a/b/ 100 1000" || u.Revision != 5 || u.LastRevision != 25 {
		t.Errorf("got %s, %+v, %v", sums(u), u, err)
	}
}

// TestUsageStops: what was read until then is returned.
func TestUsageStops(t *testing.T) {
	k := &keptKeys{sizes: map[string]int{}}
	for i := range 100 {
		k.sizes[fmt.Sprintf("a/b/%03d", i)] = 3
	}
	ctx, cancel := context.WithCancel(t.Context())
	u, err := k.client(t).Usage(ctx, 0, func(*model.Usage) { cancel() })
	if !errors.Is(err, context.Canceled) || u.Keys != firstKeys || u.Total != 100 {
		t.Errorf("interrupted: %+v, %v", u, err)
	}
	for name, tc := range map[string]struct {
		err  error
		want string
	}{
		"denied":    {rpctypes.ErrGRPCPermissionDenied, "permission denied: the user needs role root, or permission to read all keys"},
		"no user":   {rpctypes.ErrGRPCUserEmpty, "etcd asks for a password, and none is known"},
		"corrupt":   {rpctypes.ErrGRPCCorrupt, "corrupt cluster"},
		"compacted": {rpctypes.ErrGRPCCompacted, "compacted"}, // at revision 0 this is no answer of etcd, and must not be asked for ever
	} {
		k := &keptKeys{sizes: k.sizes, before: func(request int) error {
			if request == 1 && name != "compacted" {
				return nil
			}
			return tc.err
		}}
		if u, err := k.client(t).Usage(t.Context(), 0, nothing); err == nil || !strings.Contains(err.Error(), tc.want) || u == nil || name != "compacted" && u.Keys != firstKeys {
			t.Errorf("%s: %+v, %v", name, u, err)
		}
	}
}
