// Package statefulset reads and changes a cluster's StatefulSet, including the stored manifest, the volume claim templates, the update
// strategy, the image and etcd's settings. It also protects the members from the StatefulSet controller, and protects their volumes while
// the StatefulSet is missing.
package statefulset
