// Package etcd queries a single etcd member. A Client keeps one connection, tries each call once, and never exceeds a call's timeout.
package etcd

import "github.com/etcdmember/kubectl-etcdmember/internal/etcd"

type (
	// Config says how to reach one member.
	Config = etcd.Config
	// Dialer opens a connection to an address.
	Dialer = etcd.Dialer
	// Client talks to exactly one member.
	Client = etcd.Client
	// Status is what a member reports about itself, even without a quorum.
	Status = etcd.Status
	// TLSSource provides the certificates for a connection, and TLSFiles reads them from files.
	TLSSource = etcd.TLSSource
	TLSFiles  = etcd.TLSFiles
)

// New returns a client. The client connects at its first call.
func New(config Config) (*Client, error) { return etcd.New(config) }
