package etcd

import (
	"context"
	"math"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
)

// NoEnd makes a KeyRange unbounded when it is used as End. When it is also used as From, the range contains all keys.
const NoEnd = "\x00"

// KeyRange selects keys of one revision.
type KeyRange struct {
	// From is the first key of the range. End is the first key after the range.
	From, End string
	// Revision is the revision to read. Zero means the member's newest revision.
	Revision int64
	// Limit is the maximum number of returned keys. The member reads the value of each returned key, so Limit also bounds the member's
	// work.
	Limit int64
}

// KeySize is a key, and the number of bytes that its value has.
type KeySize struct {
	Key   string
	Value int
}

// KeyPage is the first part of a KeyRange.
type KeyPage struct {
	Header
	Keys []KeySize
	// Records has the same keys as etcd has returned them, with their values.
	Records []*mvccpb.KeyValue
	// Count is the number of keys in the whole range. More is true if the page does not contain all of these keys.
	Count int64
	More  bool
}

// KeySizes returns the sizes of keys in the member's own database, and needs no quorum. The timeout applies only to this call. With
// authentication, the user needs permission to read the range. See IsCompacted and IsTooLarge.
func (c *Client) KeySizes(ctx context.Context, keys KeyRange, timeout time.Duration) (*KeyPage, error) {
	most := maxMessage
	if keys.Limit == 1 {
		most = math.MaxInt32 // A page cannot be smaller than one key, whose size etcd limits (--max-request-bytes).
	}
	ask := func(ctx context.Context, r *pb.RangeRequest, _ ...grpc.CallOption) (*pb.RangeResponse, error) {
		return c.kv.Range(ctx, r, grpc.MaxCallRecvMsgSize(most))
	}
	r, err := callWithin(ctx, c, timeout, "the sizes of its keys", ask, &pb.RangeRequest{
		Key: []byte(keys.From), RangeEnd: []byte(keys.End), Revision: keys.Revision, Limit: keys.Limit, Serializable: true,
	})
	if err != nil {
		return nil, err
	}
	page := &KeyPage{Header: headerOf(r.GetHeader()), Count: r.GetCount(), More: r.GetMore(), Records: r.GetKvs(), Keys: make([]KeySize, 0, len(r.GetKvs()))}
	for _, kv := range r.GetKvs() {
		page.Keys = append(page.Keys, KeySize{Key: string(kv.GetKey()), Value: len(kv.GetValue())})
	}
	return page, nil
}

// IsTooLarge reports whether the response is larger than this package accepts. Request fewer keys.
func IsTooLarge(err error) bool {
	st, ok := grpcStatus(err)
	return ok && st.Code() == codes.ResourceExhausted && strings.Contains(st.Message(), "message larger than max")
}
