// Package access derives from an Etcd or a StatefulSet how clients reach the members. The package does no I/O. Both internal/inspect/source and the controller's
// observer use this package, so the plugin and the controller connect in the same way.
//
// A workload only names the Secrets for these connections. Their content never enters the model, which reports and documents print.
package access

// DefaultClientPort is etcd's default.
const DefaultClientPort = 2379
