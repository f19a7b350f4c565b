package podspec

import (
	"flag"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// TestFlagsAsEtcd compares random command lines with package flag, by which etcd reads them.
func TestFlagsAsEtcd(t *testing.T) {
	r := seeds.Rand(t)
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	for range 500 {
		line, variable := "", pick("", "v")
		for range r.IntN(6) {
			line += pick(" -", " --") + pick("debug", "debug=false", "name=", pick("name", "name-x")+pick("=", " ")+pick("a", "b=c", "-1", "name"))
		}
		args, etcd := strings.Fields(line), flag.NewFlagSet("etcd", flag.ContinueOnError)
		want := etcd.String("name", variable, "")
		etcd.String("name-x", "", "")
		etcd.Bool("debug", false, "")
		if err := etcd.Parse(args); err != nil {
			t.Fatal(err)
		}
		if got := Lookup("name", args, func(string) string { return variable }).Value; got != *want {
			t.Errorf("%s: looked up %q, want %q", line, got, *want)
		}
		for _, command := range [][]string{append([]string{"etcd"}, args...), {"sh", "-c", "exec etcd" + line + " # --name=z"}} {
			c := &corev1.Container{Command: command, Env: []corev1.EnvVar{{Name: "ETCD_NAME", Value: variable}}}
			if got := Read(Pod{Container: c}).Flags.Get("name"); got != *want {
				t.Errorf("%q: read %q, want %q", command, got, *want)
			}
		}
	}
}
