// Package kubetest has the objects and the fake API servers that the unit tests of internal/kube and of restore's pods share.
package kubetest
