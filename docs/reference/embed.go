// Package reference has the pages that the plugin prints without a network.
package reference

import _ "embed" // for the directive

// TaskReasons has a table with a row for each reason.
//
//go:embed task-reasons.md
var TaskReasons string

// EtcdOperator has the manual steps for the operators that use no StatefulSet.
//
//go:embed etcd-operator.md
var EtcdOperator string
