// Package kubeclient has helpers for the packages that carry out a task's steps: uncached clients, patches with a UID precondition, the
// names of a task's objects, and the classification of refused requests. It does not import any of those packages.
package kubeclient
