package host

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

// invoke-rc.d runs policyFile before starting a service. The exit code 101 forbids the start.
const (
	policyFile = "/usr/sbin/policy-rc.d"
	policy     = "#!/bin/sh\n# Written by the etcdmember lab while it installs packages.\nexit 101\n"
	// keptSuffix marks the machine's own policy while the lab's policy is in force.
	keptSuffix = ".etcdmember-lab"
)

// withoutServices calls install while a policy file forbids starting services. A signal cancels install instead of
// ending the process, so that the previous policy is restored after Ctrl-C too.
func withoutServices(ctx context.Context, file string, install func(context.Context) error) (err error) {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	if err := os.Rename(file, file+keptSuffix); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("setting %s aside: %w", file, err)
	}
	defer func() { err = errors.Join(err, restorePolicy(file)) }()
	if err := os.WriteFile(file, []byte(policy), 0o755); err != nil {
		_ = os.Remove(file)
		return fmt.Errorf("forbidding services to start: %w", err)
	}
	return install(ctx)
}

// restorePolicy removes the lab's policy, and puts back the machine's own policy if there was one.
func restorePolicy(file string) error {
	if text, err := os.ReadFile(file); err == nil && string(text) == policy {
		if err := os.Remove(file); err != nil {
			return fmt.Errorf("allowing services to start again: %w", err)
		}
	}
	if _, err := os.Lstat(file + keptSuffix); err != nil {
		return nil
	}
	return os.Rename(file+keptSuffix, file)
}
