package datadir

import "google.golang.org/protobuf/encoding/protowire"

// modRevisionField is the number of mod_revision in mvccpb.KeyValue.
const modRevisionField = 3

// modRevision checks the encoding of an mvccpb.KeyValue, and returns its revision. proto.Unmarshal would copy every value of the database.
func modRevision(kv []byte) (revision int64, ok bool) {
	for len(kv) > 0 {
		field, kind, size := protowire.ConsumeField(kv)
		if size < 0 || field > protowire.MaxValidNumber {
			return 0, false
		}
		if field == modRevisionField && kind == protowire.VarintType {
			_, _, tag := protowire.ConsumeTag(kv)
			value, _ := protowire.ConsumeVarint(kv[tag:])
			revision = int64(value)
		}
		kv = kv[size:]
	}
	return revision, true
}
