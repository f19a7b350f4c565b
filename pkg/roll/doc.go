// Package roll decides the next step of a task on a running etcd cluster. It does no I/O. NewView turns observed facts into a View, Decide
// returns the next step, and Plan simulates the task to its end. The executor carries out what Decide returns, and the plugin prints what Plan
// returns.
//
// This package only contains the public names. internal/roll has the code, and defines the terms.
package roll
