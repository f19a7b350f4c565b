// Package drain decides whether a node may be drained, from the finished reports of all clusters. Each member on the node passes through the checks
// in checks.go. A check returns a Reason, or nil if it has nothing to say. The worst answer of all reasons is the answer for the node.
package drain
