package backend

import (
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/boltfile"
)

// keyValue is an mvccpb.KeyValue that points into its encoding. proto.Unmarshal would copy every value of the database.
type keyValue struct {
	key, value                        []byte
	created, modified, version, lease int64
}

func parseKeyValue(data []byte) (kv keyValue, ok bool) {
	const keyField, createdField, modifiedField, versionField, valueField, leaseField = 1, 2, 3, 4, 5, 6
	var numbers [leaseField + 1]uint64
	var texts [leaseField + 1][]byte
	for len(data) > 0 {
		field, kind, size := protowire.ConsumeField(data)
		if size < 0 || field > protowire.MaxValidNumber {
			return kv, false
		}
		switch _, _, tag := protowire.ConsumeTag(data); {
		case field > leaseField:
		case kind == protowire.VarintType:
			numbers[field], _ = protowire.ConsumeVarint(data[tag:])
		case kind == protowire.BytesType:
			texts[field], _ = protowire.ConsumeBytes(data[tag:])
		}
		data = data[size:]
	}
	return keyValue{
		key: texts[keyField], value: texts[valueField], created: int64(numbers[createdField]), modified: int64(numbers[modifiedField]),
		version: int64(numbers[versionField]), lease: int64(numbers[leaseField]),
	}, true
}

// parseElement decodes an element of the "key" bucket.
func parseElement(b *boltfile.File, key, value []byte) (Revision, keyValue, error) {
	r, ok := ParseRevision(key)
	if !ok {
		return r, keyValue{}, b.Corrupt("%.40x is not a revision", key)
	}
	kv, ok := parseKeyValue(value)
	switch {
	case len(value) == 0: // Written by "etcdutl snapshot restore --bump-revision".
	case !ok:
		return r, kv, b.Corrupt("revision %d.%d has an unreadable value", r.Main, r.Sub)
	case !r.Tombstone && kv.modified != r.Main:
		return r, kv, b.Corrupt("revision %d.%d has the value of revision %d", r.Main, r.Sub, kv.modified)
	}
	return r, kv, nil
}

// KeyName returns the name of the key that a value of bucket key belongs to. The result ok is false if the value is unreadable.
func KeyName(value []byte) (name []byte, ok bool) {
	kv, ok := parseKeyValue(value)
	return kv.key, ok
}
