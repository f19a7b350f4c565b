// Package member groups the code about a single member that the programs share. Package adopt creates the EtcdMember, and bootstrap permits
// a first start. Package membership decides when a member may be added or removed. Package lifecycle defines the states, and observe
// derives them without an agent. Package action carries out spec.action.
//
// These packages may import the model, the API types, internal/etcd, internal/logs and internal/kube.
package member
