// Command etcdmember-controller keeps EtcdMembers and carries out EtcdMemberTasks. See docs/reference/controller.md.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	_ "time/tzdata" // Schedules name time zones, and Windows and minimal images have no zone database.

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := controller.NewCommand().ExecuteContext(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}
