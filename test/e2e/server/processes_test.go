package server

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// processes are what clusters share whose members are processes of this machine: an API server with our kinds, and programs. It
// needs neither root nor the lab.
type processes struct {
	server      *apiServer
	agent, etcd string
}

func startProcesses(t *testing.T) *processes {
	t.Helper()
	p := &processes{server: startAPIServer(t), agent: e2e.BuildCommand(t, t.TempDir(), "etcdmember-agent"), etcd: apiserver.Binary(t, "etcd37", "etcd")}
	if r := p.server.plugin(t, "crd", "install"); r.Code != 0 {
		t.Fatalf("crd install: %+v", r)
	}
	return p
}

// TestProcesses runs clusters side by side, each in a namespace of one API server.
func TestProcesses(t *testing.T) {
	t.Parallel()
	p := startProcesses(t)
	for _, c := range []struct {
		name string
		test func(*testing.T, *processes)
	}{
		{"Supervisor", testSupervisor},
		{"SupervisorSingle", testSupervisorSingle},
		{"SupervisorDisputes", testSupervisorDisputes},
		{"SupervisorSurvivor", testSupervisorSurvivor},
		{"SupervisorIPv6", testSupervisorIPv6},
		{"SupervisorPassword", testSupervisorPassword},
		{"Agent", testAgentProcesses},
		{"Controller", testControllerEtcd},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.test(t, p)
		})
	}
}
