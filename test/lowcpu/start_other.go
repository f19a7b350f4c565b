//go:build !linux

package lowcpu

import "os/exec"

// Start starts a command. Timer slack is available only on Linux.
func Start(cmd *exec.Cmd) error { return cmd.Start() }
