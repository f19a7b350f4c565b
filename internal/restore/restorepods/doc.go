// Package restorepods reads and changes the Kubernetes objects of a restore. ReadRestore collects the facts for package decide. The other
// methods of Client carry out the steps, and are idempotent. Package restore defines the terms.
//
// Each new volume is first provisioned for a temporary PVC that the task owns. Workers write the new data to that volume. PlaceVolumes then
// binds the volume to a PVC with the member's own PVC name. A role label says what each worker and temporary PVC is for.
package restorepods
