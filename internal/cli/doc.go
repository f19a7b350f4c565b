// Package cli implements the plugin's commands. Each command has its own file, with options that are completed, validated and run. root.go
// registers the commands. The package does not import controller-runtime, so that the plugin starts fast and stays small.
//
// Commands that show clusters read and evaluate them through read.go. Commands that create tasks share task.go, taskplan.go and follow.go.
// exit.go defines the exit codes. The operations themselves are implemented in the packages below internal/, so that a controller can also
// use them.
package cli
