// Package founding provides aliases for the code that bootstraps a new cluster. The package exists only for compatibility.
//
// Deprecated: bootstrap clusters with 'kubectl etcdmember adopt --bootstrap', or with the controller and the annotation
// v1alpha1.AnnotationBootstrap. Both use the same code.
package founding
