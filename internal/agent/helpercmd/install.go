package helpercmd

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
)

// binaryName is the agent's file name where it is installed.
const binaryName = "etcdmember-agent"

func newInstallCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "install DIR",
		Short: "Copy this program to a directory, for a container whose image does not include the agent",
		Long: `Copy this program to DIR/` + binaryName + `, for a container whose image does not include the agent.

An init container of the agent's image runs this command on a volume that is shared with etcd's container, which then runs
DIR/` + binaryName + `. Nothing is written if the same program is there already.`,
		Args: cobra.ExactArgs(1),
		RunE: func(command *cobra.Command, args []string) error {
			self, err := os.Executable()
			if err != nil {
				return fmt.Errorf("finding this program's own file: %w", err)
			}
			path := filepath.Join(args[0], binaryName)
			copied, err := install(self, path)
			if err != nil {
				return err
			}
			if copied {
				fmt.Fprintln(command.OutOrStdout(), "installed", path)
			} else {
				fmt.Fprintln(command.OutOrStdout(), path, "is up to date")
			}
			return helperpod.DeclareVersion()
		},
	}
}

// install atomically copies the program to path, and reports whether a write was needed.
func install(program, path string) (copied bool, err error) {
	from, err := os.Open(program)
	if err != nil {
		return false, fmt.Errorf("opening the program to install: %w", err)
	}
	defer from.Close()
	same, err := isProgram(path, from)
	if err != nil || same {
		return false, err
	}
	if _, err := from.Seek(0, io.SeekStart); err != nil {
		return false, fmt.Errorf("reading the program to install: %w", err)
	}
	temporary, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+"-")
	if err != nil {
		return false, fmt.Errorf("installing %s: %w. The directory must be a volume that this user can write to", path, err)
	}
	defer os.Remove(temporary.Name())
	_, err = io.Copy(temporary, from)
	if err == nil {
		err = temporary.Chmod(0o755)
	}
	if err == nil {
		// After a power failure the name must not exist without the content.
		err = temporary.Sync()
	}
	if err := errors.Join(err, temporary.Close()); err != nil {
		return false, fmt.Errorf("writing a copy of %s to %s: %w", program, temporary.Name(), err)
	}
	if err := os.Rename(temporary.Name(), path); err != nil {
		return false, fmt.Errorf("replacing the installed copy of %s: %w", program, err)
	}
	return true, nil
}

// isProgram says whether the file at path is executable for all users and has the content of want.
func isProgram(path string, want io.Reader) (bool, error) {
	info, err := os.Lstat(path)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("looking for %s: %w", path, err)
	case info.IsDir():
		return false, fmt.Errorf("installing %s: this path is a directory. Remove the directory", path)
	case !info.Mode().IsRegular() || info.Mode().Perm() != 0o755:
		return false, nil
	}
	got, err := os.Open(path)
	if err != nil {
		return false, fmt.Errorf("comparing %s with this program: %w", path, err)
	}
	defer got.Close()
	same, err := sameBytes(got, want)
	if err != nil {
		return false, fmt.Errorf("comparing %s with this program: %w", path, err)
	}
	return same, nil
}

func sameBytes(a, b io.Reader) (bool, error) {
	one, other := make([]byte, 64<<10), make([]byte, 64<<10)
	for {
		n, errA := io.ReadFull(a, one)
		m, errB := io.ReadFull(b, other)
		if !bytes.Equal(one[:n], other[:m]) {
			return false, nil
		}
		// Both parts have the same length, so either both files have ended or none.
		switch {
		case errA == nil && errB == nil:
		case isEOF(errA) && isEOF(errB):
			return true, nil
		default:
			return false, errors.Join(errA, errB)
		}
	}
}

func isEOF(err error) bool { return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) }
