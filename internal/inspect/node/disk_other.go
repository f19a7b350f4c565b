//go:build !linux

package node

import "github.com/etcdmember/kubectl-etcdmember/pkg/model"

// Control-plane nodes run Linux, so no member is on this machine.

func databaseAt(string) string { return "" }

func volumeOf(string) model.Volume { return model.Volume{} }

func volumeAt(string) model.Volume { return model.Volume{} }
