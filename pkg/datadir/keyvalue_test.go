package datadir

import (
	"math/rand/v2"
	"testing"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// TestModRevision compares it with proto.Unmarshal, on sound and damaged values.
func TestModRevision(t *testing.T) {
	r, refused := rand.New(rand.NewPCG(1, 2)), 0
	const runs = 50_000
	for range runs {
		data, err := proto.Marshal(&mvccpb.KeyValue{Key: []byte("key"), CreateRevision: r.Int64(), ModRevision: r.Int64() >> r.IntN(64), Value: make([]byte, r.IntN(8))})
		must(t, err)
		for range r.IntN(3) {
			data[r.IntN(len(data))] = byte(r.Uint32())
		}
		data = data[:len(data)-r.IntN(2)*r.IntN(len(data))]
		var want mvccpb.KeyValue
		wantErr := proto.Unmarshal(data, &want)
		got, ok := modRevision(data)
		if ok != (wantErr == nil) || ok && got != want.GetModRevision() {
			t.Fatalf("%x: got %d, %v; want %d, %v", data, got, ok, want.GetModRevision(), wantErr)
		}
		if !ok {
			refused++
		}
	}
	if refused < runs/10 || refused > runs*9/10 {
		t.Errorf("%d of %d values were refused: one kind is hardly tried", refused, runs)
	}
}
