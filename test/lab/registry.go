package lab

import (
	"context"
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"golang.org/x/crypto/bcrypt"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/control"
)

// registryScript runs the registry until standard input is closed, because nsenter does not forward signals.
const registryScript = `dir=$(mktemp -d) && cd "$dir" && echo "$3" >users && cat >config.yml <<END
version: 0.1
log: {level: error, accesslog: {disabled: true}}
storage: {filesystem: {rootdirectory: $dir/images}}
auth: {htpasswd: {realm: lab, path: $dir/users}}
http: {addr: "$2"}
END
"$1" serve config.yml & read -r _; kill $!; rm -r "$dir"`

// StartRegistry runs an OCI registry with one user until the test ends. The nodes and this machine use the same loopback address, which
// needs no TLS.
func (l *Lab) StartRegistry(t *testing.T, user, password string) (address string) {
	t.Helper()
	if l.IsOwn() {
		t.Fatal(errOwn)
	}
	program, err := l.launcher.Registry(t.Context())
	fatalIf(t, err)
	hash, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	fatalIf(t, err)
	door, err := net.Listen("tcp", "127.0.0.1:0")
	fatalIf(t, err)
	address = door.Addr().String()
	cmd := exec.Command(filepath.Join(l.launcher.Layout.Bin(), "lab"), "exec", "--", "sh", "-c", registryScript, "sh", program, address, fmt.Sprintf("%s:%s", user, hash))
	input, err := cmd.StdinPipe()
	fatalIf(t, err)
	fatalIf(t, cmd.Start())
	t.Cleanup(func() {
		_, _ = door.Close(), input.Close()
		_ = cmd.Wait()
	})
	fatalIf(t, wait.PollUntilContextTimeout(t.Context(), 200*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		conn, err := l.Dial(ctx, address)
		return err == nil && conn.Close() == nil, nil
	}))
	go func() {
		for {
			outside, err := door.Accept()
			if err != nil {
				return
			}
			if inside, err := l.Dial(context.Background(), address); err == nil {
				go control.Join(outside, inside)
			} else {
				_ = outside.Close()
			}
		}
	}()
	return address
}
