package etcd

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestFlags(t *testing.T) {
	for name, c := range map[string]struct {
		of   Container
		want []string
	}{
		"command, arguments and variables": {
			Container{Command: []string{"etcd", "--data-dir=/data"}, Args: []string{"-name", "x", "--debug"}, Env: []string{"ETCD_ENABLE_V2=true", "HOME=/"}},
			[]string{"data-dir", "debug", "enable-v2", "name"},
		},
		"those of the agent are not etcd's": {Container{Command: []string{"/agent", "run", "--cert=x", "--", "etcd", "--name=x"}}, []string{"name"}},
		"a shell command":                   {Container{Command: []string{"/bin/sh", "-c", "exec etcd --name=x \\\n  --experimental-initial-corrupt-check"}}, []string{"experimental-initial-corrupt-check", "name"}},
		"none":                              {Container{}, nil},
	} {
		if d := cmp.Diff(c.want, c.of.Flags()); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

func TestFlag(t *testing.T) {
	c := Container{Command: []string{"etcd", "--a=1"}, Args: []string{"--b", "2", "--c"}, Env: []string{"ETCD_D_E=3", "ETCD_A=4"}}
	for name, want := range map[string]string{"a": "1", "b": "2", "c": "", "d-e": "3", "f": ""} {
		if got := c.Flag(name); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}

func TestChangeFlags(t *testing.T) {
	for name, c := range map[string]struct {
		command, args, remove, set []string
		wantCommand, wantArgs      []string
		fails                      bool
	}{
		"in the command": {
			command: []string{"etcd", "--a=1", "--b", "2", "--c", "--d=3"}, remove: []string{"a", "b", "c"}, set: []string{"e=4=5"},
			wantCommand: []string{"etcd", "--d=3", "--e=4=5"},
		},
		"replaced in the arguments": {command: []string{"etcd"}, args: []string{"-a=1", "--b=2"}, set: []string{"a=3"}, wantCommand: []string{"etcd"}, wantArgs: []string{"--b=2", "--a=3"}},
		"without a command":         {set: []string{"a=3"}, wantArgs: []string{"--a=3"}},
		"not the agent's": {
			command: []string{"agent", "run", "--cert=x", "--", "etcd", "--cert=y"}, remove: []string{"cert"},
			wantCommand: []string{"agent", "run", "--cert=x", "--", "etcd"},
		},
		"a shell command":              {command: []string{"sh", "-c", "etcd --a=1"}, remove: []string{"a"}, fails: true},
		"a shell command as it is":     {command: []string{"sh", "-c", "etcd --a=1"}, wantCommand: []string{"sh", "-c", "etcd --a=1"}},
		"a value with a space is none": {args: []string{"--a=1 2", "--b=3"}, remove: []string{"b"}, wantArgs: []string{"--a=1 2"}},
	} {
		command, args, err := ChangeFlags(c.command, c.args, c.remove, c.set)
		if (err != nil) != c.fails {
			t.Errorf("%s: %v", name, err)
		}
		if d := cmp.Diff([][]string{c.wantCommand, c.wantArgs}, [][]string{command, args}); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

func TestMayRunAgent(t *testing.T) {
	for want, containers := range map[bool][]Container{
		true: {
			{Name: "etcd", Image: "etcd", Command: []string{"/bin/etcdmember-agent", "run", "--", "etcd"}},
			{Name: "watcher", Image: "mirror/a", Args: []string{"sidecar"}},
			{Name: "watcher", Image: "ghcr.io/etcdmember/agent"},
		},
		false: {
			{Name: "etcd", Image: "etcdmember.example/etcd:3.6.0", Args: []string{"--name=a"}},
			{Name: "etcd", Image: "etcd", Command: []string{"/bin/etcd", "--advertise-client-urls=http://a.b.etcdmember:2379"}},
			{Name: "agent", Image: "ghcr.io/etcdmember/agent", Args: []string{"install", "/bin"}},
		},
	} {
		for _, c := range containers {
			if c.MayRunAgent() != want {
				t.Errorf("%+v: want %t", c, want)
			}
		}
	}
}
