// Package etcdproc runs etcd as a child process of the agent. Parse reads the command line that the agent was given, Command.Line adds the
// flags for entering the cluster, and Start starts etcd. Only internal/agent uses this package.
package etcdproc
