// Package gather collects what a roll must know about a cluster's workload into a model.Workload. It changes nothing.
package gather
