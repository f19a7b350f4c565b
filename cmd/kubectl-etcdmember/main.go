// Command kubectl-etcdmember is the kubectl plugin 'kubectl etcdmember'.
package main

import (
	"context"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	_ "time/tzdata"

	_ "k8s.io/client-go/plugin/pkg/client/auth"
	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

func main() { os.Exit(run()) }

func run() int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// A second interrupt ends the program immediately, even during an operation that ignores the first, such as a login.
	context.AfterFunc(ctx, stop)
	// client-go logs errors in addition to returning or retrying them, and the commands already report the relevant errors. The flag -v
	// enables the log again.
	klog.SetLogger(klog.Logger{})
	args := os.Args[1:]
	// To complete a plugin's arguments, kubectl runs kubectl_complete-NAME. krew installs a single executable, so that name can be a
	// symbolic link to this program.
	if strings.HasPrefix(filepath.Base(os.Args[0]), "kubectl_complete-") {
		args = append([]string{"__complete"}, args...)
	}
	return cli.Main(ctx, invocation.NewFactory(), args)
}
