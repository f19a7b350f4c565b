// Package tally holds what the pipeline has concluded about a cluster and its members. What was observed is in package facts.
//
// A member's health is what users see in the member's row. A member's vote is what the member counts for in the quorum. The two can differ: a member
// with a failing volume is unhealthy, but still votes.
//
// Stages that draw conclusions get a *Cluster. All other code gets a View, which is read-only.
package tally
