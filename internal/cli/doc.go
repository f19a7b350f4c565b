// Package cli assembles the plugin from its commands, and prints their help.
//
// Each family of commands has a package whose name ends with cmd. The families share the packages invocation, sharedflags, printing, reading
// and following. A command has options that are completed, validated and run. The operations themselves are in the other folders of internal,
// so that a controller can use them too. No package imports controller-runtime, so that the plugin starts fast and stays small.
//
// The tests of this package run whole command lines.
package cli
