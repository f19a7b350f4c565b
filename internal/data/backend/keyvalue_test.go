package backend

import (
	"math/rand/v2"
	"testing"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// TestParseKeyValue compares it with proto.Unmarshal, on sound and damaged values.
func TestParseKeyValue(t *testing.T) {
	r, refused := rand.New(rand.NewPCG(1, 2)), 0
	const runs = 50_000
	for range runs {
		data, err := proto.Marshal(&mvccpb.KeyValue{Key: []byte("key"), CreateRevision: r.Int64(), Version: 3, Lease: r.Int64(), ModRevision: r.Int64() >> r.IntN(64), Value: make([]byte, r.IntN(8))})
		if err != nil {
			t.Fatal(err)
		}
		for range r.IntN(3) {
			data[r.IntN(len(data))] = byte(r.Uint32())
		}
		data = data[:len(data)-r.IntN(2)*r.IntN(len(data))]
		var want mvccpb.KeyValue
		wantErr := proto.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(data, &want)
		kv, ok := parseKeyValue(data)
		got := &mvccpb.KeyValue{Key: kv.key, Value: kv.value, CreateRevision: kv.created, ModRevision: kv.modified, Version: kv.version, Lease: kv.lease}
		if ok != (wantErr == nil) || ok && !proto.Equal(got, &want) {
			t.Fatalf("%x: got %v, %v; want %v, %v", data, got, ok, &want, wantErr)
		}
		if !ok {
			refused++
		}
	}
	if refused < runs/10 || refused > runs*9/10 {
		t.Errorf("%d of %d values were refused: one kind is hardly tried", refused, runs)
	}
}
