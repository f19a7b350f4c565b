// Package transfer sends a snapshot from one pod to other pods. Both sides have the same certificate and key, and trust no other
// certificate. The certificate comes from a Secret that exists only for one restore. Send and Receive upload a file from the plugin to a
// pod, without that certificate.
package transfer
