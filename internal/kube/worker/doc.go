// Package worker builds and creates workers, and reads their state. A worker is a short-lived helper pod that works on a cluster's volumes.
// The callers decide what each worker runs.
package worker
