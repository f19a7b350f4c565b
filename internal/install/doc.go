// Package install installs, upgrades and removes the Kubernetes objects that package manifests defines. All checks run before the first
// change. Objects that belong to another project are never overwritten or deleted.
//
// The package may import config, the API types, internal/kube, internal/member and the task client.
package install
