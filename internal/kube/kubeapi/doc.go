// Package kubeapi has helpers for code that changes objects on a user's behalf: dry runs, paginated lists, object names, and explanations
// of failed requests.
package kubeapi
