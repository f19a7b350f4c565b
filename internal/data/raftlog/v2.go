package raftlog

import (
	"strings"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
)

// IsV2 reports whether a request belongs to the v2 API. etcd up to 3.5 uses such requests to publish the names and versions of members.
// etcd 3.7 and later parses them as v3 requests, and panics if parsing fails or yields no ID (etcdserver/apply.Apply).
func IsV2(request []byte) bool {
	// Both forms of a v2 request begin with field 1 or 2, which v3 requests do not have. Other requests need not be parsed.
	const id, v2 = 1 << 3, 2<<3 | 2 // field number and wire type
	if len(request) == 0 || (request[0] != id && request[0] != v2) {
		return false
	}
	var r etcdserverpb.InternalRaftRequest
	return proto.Unmarshal(request, &r) != nil || (r.GetID() == 0 && r.GetHeader() == nil)
}

// V2KeysDir is the directory of the v2 store with the keys of clients. etcd keeps its membership in directory 0.
const V2KeysDir = "1"

// V2Write returns the path and value that a v2 request sets. Both are empty if the request sets nothing. The fields are decoded here,
// because etcd 3.7 and later lacks the request's type.
func V2Write(request []byte) (path, value string) {
	const methodField, pathField, valueField = 2, 3, 4
	fields := map[protowire.Number]string{}
	for len(request) > 0 {
		field, kind, size := protowire.ConsumeField(request)
		if size < 0 {
			return "", ""
		}
		if kind == protowire.BytesType {
			_, _, tag := protowire.ConsumeTag(request)
			fields[field], _ = protowire.ConsumeString(request[tag:])
		}
		request = request[size:]
	}
	if method := fields[methodField]; method != "PUT" && method != "POST" {
		return "", ""
	}
	return fields[pathField], fields[valueField]
}

// WritesV2Key says whether a request of the v2 API sets a key of a client.
func WritesV2Key(request []byte) bool {
	path, _ := V2Write(request)
	return strings.HasPrefix(path, "/"+V2KeysDir+"/")
}
