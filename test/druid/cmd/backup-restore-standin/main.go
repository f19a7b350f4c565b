// Command backup-restore-standin fakes the two programs in druid's etcd pods, within the limits that package test/druid lists. `start-etcd`
// is the etcd wrapper, `server` is the backup sidecar, and `restore` is the sidecar's restore command. `install` copies this program into a
// pod, and `own` makes the sidecar's user the owner of the store's directory.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

func main() {
	log.SetFlags(log.Ltime | log.Lmicroseconds)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	root := &cobra.Command{Use: "backup-restore-standin", SilenceUsage: true, SilenceErrors: true}
	root.AddCommand(installCommand(), wrapperCommand(), serverCommand(), restoreCommand(), ownCommand())
	err := root.ExecuteContext(ctx)
	stop()
	if exit := (&exec.ExitError{}); errors.As(err, &exit) {
		log.Print("etcd: ", err)
		os.Exit(max(exit.ExitCode(), 1))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func installCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "install DIR",
		Short: "Copy this program into a directory",
		Args:  cobra.ExactArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			self, err := os.Executable()
			if err != nil {
				return fmt.Errorf("finding this program's own file: %w", err)
			}
			from, err := os.Open(self)
			if err != nil {
				return fmt.Errorf("reading this program: %w", err)
			}
			defer from.Close()
			// Keep the file name, because pods run the program by that name.
			to, err := os.OpenFile(filepath.Join(args[0], filepath.Base(self)), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o755)
			if err != nil {
				return fmt.Errorf("installing this program: %w", err)
			}
			_, err = io.Copy(to, from)
			if err := errors.Join(err, to.Close()); err != nil {
				return fmt.Errorf("installing this program: %w", err)
			}
			return nil
		},
	}
}

func ownCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "own DIR",
		Short: "Make a directory that of the user whom sidecars run as",
		Args:  cobra.ExactArgs(1),
		RunE:  func(_ *cobra.Command, args []string) error { return os.Chown(args[0], sidecarUser, sidecarUser) },
	}
}

// sidecarUser is the user that druid's pods run as, and its group.
const sidecarUser = 65532

// client holds the connection settings for the member in this pod.
type client struct {
	endpoint string
	tls      etcd.TLSFiles
}

func (c *client) flags(command *cobra.Command) {
	f := command.Flags()
	f.StringVar(&c.endpoint, "endpoints", "", "client URL of the member in this pod")
	f.StringVar(&c.tls.CA, "cacert", "", "CA of etcd's certificates")
	f.StringVar(&c.tls.Cert, "cert", "", "certificate of a client")
	f.StringVar(&c.tls.Key, "key", "", "its key")
}

// connect returns a client that connects to the endpoint on the first request.
func (c *client) connect(endpoint string) (*etcd.Client, error) {
	return etcd.New(etcd.Config{Endpoint: endpoint, TLS: c.tls})
}
