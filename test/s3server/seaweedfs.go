package s3server

import (
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/conda"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
)

// Conda returns the path of a program from a conda-forge package. If the program is not in PATH, micromamba installs the package in the
// project's cache.
func Conda(t testing.TB, pkg, program string) string {
	t.Helper()
	if path, err := exec.LookPath(program); err == nil {
		return path
	}
	bin, err := conda.Install(t.Context(), pkg, pkg)
	if err != nil {
		t.Fatalf("this test needs %s in PATH, or micromamba to install it: %v", program, err)
	}
	return filepath.Join(bin, program)
}

// SeaweedFS returns the command line and the environment of a server that runs all components on one address. The S3 port is 8333 unless
// the caller appends a flag.
func SeaweedFS(t testing.TB, dir, ip string) (command, env []string) {
	t.Helper()
	return []string{
		Conda(t, "seaweedfs", "weed"), "server", "-s3", "-dir=" + dir, "-ip=" + ip, "-master.telemetry=false", "-s3.port.iceberg=0",
		"-master.volumeSizeLimitMB=1024", "-volume.max=100", "-filer.localSocket=" + dir + "/filer.sock", "-s3.localSocket=" + dir + "/s3.sock",
	}, []string{"AWS_ACCESS_KEY_ID=" + memory.KeyID, "AWS_SECRET_ACCESS_KEY=" + memory.SecretKey}
}

// StartSeaweedFS is like Start, but always runs a SeaweedFS process.
func StartSeaweedFS(t testing.TB) *Server {
	t.Helper()
	dir, address := t.TempDir(), ""
	command, env := SeaweedFS(t, dir, "127.0.0.1")
	for _, flag := range []string{"master.port.grpc", "master.port", "volume.port.grpc", "volume.port", "filer.port.grpc", "filer.port", "s3.port.grpc", "s3.port"} {
		address = apiserver.FreePort(t)
		_, port, _ := net.SplitHostPort(address)
		command = append(command, fmt.Sprintf("-%s=%s", flag, port))
	}
	var cmd *exec.Cmd
	start := func() {
		cmd = exec.Command(command[0], command[1:]...)
		cmd.Dir, cmd.Env, cmd.SysProcAttr = dir, env, apiserver.DieWithParent()
		must(t, cmd.Start())
	}
	s := &Server{Direct: "http://" + address}
	s.Stop = func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}
	s.Restart = func() {
		start()
		Connect(t, address, nil)
	}
	start()
	t.Cleanup(s.Stop)
	return s.serve(t)
}
