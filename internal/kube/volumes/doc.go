// Package volumes reads, retains, expands, swaps and archives PVCs and PersistentVolumes, and reads their StorageClasses. It does not run
// pods.
package volumes
