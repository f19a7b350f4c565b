// Package source reads facts about etcd clusters into pkg/model, from a Kubernetes API server (server.go) or from files (files.go).
// clusters.go assembles the objects into clusters. The members themselves are queried by internal/inspect/live.
//
// Reading is lenient, because objects that other software has written can lack fields, have numbers instead of strings, or use states that
// this version does not know. A malformed field is reported as a Problem, and the corresponding fact is unknown. The rest of the object is
// still read.
package source
