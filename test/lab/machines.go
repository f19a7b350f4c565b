package lab

import (
	"bufio"
	"context"
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/catalog"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/host"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/sandbox"
)

var (
	//go:embed machine-boot.sh
	machineBoot string
	//go:embed machine-kubelet.sh
	machineKubelet string
)

// Machine has a private /etc, /var, process tree and network, so that printed commands for a node can run unchanged. A Machine is not a
// node of the lab's cluster.
type Machine struct {
	Name, Address string
	// Shared is a directory that the test and all machines share. The directory is in the machines' PATH, and contains their KUBECONFIG
	// file, named kubeconfig.
	Shared string
	// PowerOff kills all processes of the machine.
	PowerOff func()

	lab    *Lab
	config sandbox.Config
	pid    string
}

// StartMachines starts machines with addresses from 10.40.0.10. The machines reach only each other, through a bridge on the first machine.
func (l *Lab) StartMachines(t *testing.T, names ...string) []*Machine {
	t.Helper()
	if l.IsOwn() {
		t.Skip(errOwn)
	}
	var config sandbox.Config
	fatalIf(t, sandbox.ReadJSON(l.launcher.Layout.Config(), &config))
	shared, err := os.MkdirTemp(l.launcher.Layout.Run(), "machines-")
	fatalIf(t, err)
	t.Cleanup(func() { fatalIf(t, os.RemoveAll(shared)) })
	for _, program := range []string{"kubelet", "kube-apiserver"} {
		binary := "k8s"
		if config.Prebuilt {
			binary = program
		}
		fatalIf(t, os.Symlink(filepath.Join(config.Kubernetes, binary), filepath.Join(shared, program)))
	}
	var all []*Machine
	for i, name := range names {
		m := &Machine{Name: name, Address: fmt.Sprint("10.40.0.", 10+i), Shared: shared, lab: l, config: config}
		m.boot(t)
		if all = append(all, m); i == 0 {
			m.Run(t, "ip link add eth0 address 02:00:00:00:00:01 type bridge")
		} else {
			l.Exec(t, "ip", "link", "add", "eth0", "netns", m.pid, "type", "veth", "peer", "name", name, "netns", all[0].pid)
			all[0].Run(t, "ip link set "+name+" master eth0 up")
		}
		m.Run(t, "ip address add "+m.Address+"/24 dev eth0 && ip link set eth0 up")
	}
	return all
}

func fatalIf(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (m *Machine) labProgram() string { return filepath.Join(m.config.Layout.Bin(), "lab") }

func (m *Machine) boot(t *testing.T) {
	t.Helper()
	// With slave propagation, the machine does not keep the volumes of other tests mounted.
	cmd := exec.Command(m.labProgram(), "exec", "--", "unshare", "--mount", "--propagation=slave", "--net", "--uts", "--pid", "--fork", "sh", "-ec", machineBoot, m.Name)
	cmd.Stderr = os.Stderr
	power, err := cmd.StdinPipe()
	fatalIf(t, err)
	out, err := cmd.StdoutPipe()
	fatalIf(t, err)
	fatalIf(t, cmd.Start())
	m.PowerOff = sync.OnceFunc(func() {
		_ = power.Close()
		_ = cmd.Wait() // a failed boot is reported below
	})
	t.Cleanup(m.PowerOff)
	pid, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("machine %s has not booted: %v", m.Name, err)
	}
	m.pid = strings.TrimSpace(pid)
}

// Shell returns the command line that runs a script as root on the machine, with ~/bin in PATH. Append the script as the last argument.
func (m *Machine) Shell() []string {
	return []string{
		"env", "ETCDMEMBER_LAB_DIR=" + m.config.Layout.Dir, "TMPDIR=/tmp", // the caller may have another HOME
		m.labProgram(), "exec", "--", "nsenter", "--target", m.pid, "--mount", "--net", "--uts", "--pid", "env", "--chdir=/var/tmp", "HOME=/var/tmp",
		"PATH=/var/tmp/bin:" + m.Shared + ":" + m.config.Layout.Bin() + ":" + host.Path, "KUBECONFIG=" + m.Shared + "/kubeconfig", "SHARED=" + m.Shared, "sh", "-c",
	}
}

// Try runs a script and returns the output.
func (m *Machine) Try(ctx context.Context, script string) (string, error) {
	argv := append(m.Shell(), script)
	out, err := exec.CommandContext(ctx, argv[0], argv[1:]...).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("on %s: %.200s: %w\n%s", m.Name, script, err, out)
	}
	return string(out), err
}

// Run is Try for a script that must succeed.
func (m *Machine) Run(t *testing.T, script string) string {
	t.Helper()
	out, err := m.Try(t.Context(), script)
	fatalIf(t, err)
	return out
}

// StartKubelet starts a kubelet that runs the pods in /etc/kubernetes/manifests. It loads an image, such as etcd:3.6, and returns the image
// reference.
func (m *Machine) StartKubelet(t *testing.T, image string) string {
	t.Helper()
	archive, err := m.lab.launcher.Archive(t.Context(), image)
	fatalIf(t, err)
	archives := archive.Path
	for _, i := range m.config.Images {
		if i.Ref == catalog.Pause {
			archives += " " + i.Path
		}
	}
	// Use a separate cgroup, because a kubelet kills unknown pods in its cgroup.
	id, group := m.config.Layout.ID(), filepath.Base(m.Shared)+"-"+m.Name
	remove, err := sandbox.AddNodeCgroup(id, group)
	fatalIf(t, err)
	t.Cleanup(func() {
		m.PowerOff()
		fatalIf(t, remove())
	})
	m.Run(t, fmt.Sprintf("address=%s cgroup=%s pause=%s plugins=%s archives=%q\n%s",
		m.Address, sandbox.NodeCgroup(id, group), catalog.Pause, host.CNIPlugins, archives, machineKubelet))
	return archive.Ref
}
