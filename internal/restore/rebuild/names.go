package rebuild

import (
	"encoding/json"
	"fmt"
	"path"
	"path/filepath"
	"slices"

	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.uber.org/zap"
)

// Before 3.6, etcd reads its members from the v2 store, where etcdutl records only their peer URLs. A restored member then has no name in the
// member list until its first start. etcd-druid's sidecar takes a member whose name is not listed for a new member, and deletes its data. This file
// adds the names, so that a restored member can start at any time.

// storeNode is a key or a directory of the v2 store, as etcd encodes it in a .snap file.
type storeNode struct {
	Path                        string
	CreatedIndex, ModifiedIndex uint64
	ExpireTime                  json.RawMessage
	Value                       string
	Children                    map[string]*storeNode
}

// child returns nil if the node or its child does not exist.
func (n *storeNode) child(name string) *storeNode {
	if n == nil {
		return nil
	}
	return n.Children[name]
}

// addNames gives the members their names in the .snap files of a data directory that etcdutl has just created.
func addNames(data string, members []Member) error {
	dir := filepath.Dir(databaseIn(data))
	files, err := filepath.Glob(filepath.Join(dir, "*.snap"))
	if err != nil {
		return fmt.Errorf("listing the restored .snap files: %w", err)
	}
	for _, file := range files {
		snapshot, err := snap.Read(zap.NewNop(), file)
		if err == nil && len(snapshot.Data) > 0 {
			snapshot.Data, err = withNames(snapshot.Data, members)
		}
		if err == nil {
			err = snap.New(zap.NewNop(), dir).SaveSnap(snapshot)
		}
		if err != nil {
			return fmt.Errorf("adding the members' names to %s: %w", file, err)
		}
	}
	return nil
}

// withNames returns an encoded v2 store in which every member has a name.
func withNames(encoded []byte, members []Member) ([]byte, error) {
	var store map[string]json.RawMessage
	if err := json.Unmarshal(encoded, &store); err != nil {
		return nil, err
	}
	var root *storeNode
	if err := json.Unmarshal(store["Root"], &root); err != nil {
		return nil, err
	}
	entries := root.child("0").child("members")
	if entries == nil {
		return encoded, nil
	}
	for _, entry := range entries.Children {
		if err := nameEntry(entry, members); err != nil {
			return nil, err
		}
	}
	var err error
	if store["Root"], err = json.Marshal(root); err != nil {
		return nil, err
	}
	return json.Marshal(store)
}

// nameEntry adds the name of the member that has the entry's peer URLs. It adds no client URLs, because those show that a member has started.
func nameEntry(entry *storeNode, members []Member) error {
	const key = "attributes"
	raft := entry.child("raftAttributes")
	if raft == nil || entry.child(key) != nil {
		return nil
	}
	var listed Member
	if err := json.Unmarshal([]byte(raft.Value), &listed); err != nil {
		return err
	}
	for _, m := range members {
		if slices.ContainsFunc(m.PeerURLs, func(u string) bool { return slices.Contains(listed.PeerURLs, u) }) {
			value, _ := json.Marshal(map[string]string{"name": m.Name}) // A map of strings can always be encoded.
			attributes := *raft
			attributes.Path, attributes.Value = path.Join(entry.Path, key), string(value)
			entry.Children[key] = &attributes
		}
	}
	return nil
}
