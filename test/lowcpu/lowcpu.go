// Package lowcpu makes the programs that tests start use less processor time. Dozens of them share two cores, and would spend a quarter
// of their time on waking threads and collecting small heaps.
package lowcpu

import (
	"flag"
	"os"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// PodEnv returns the environment for a small Go program, such as an etcd member. GOMAXPROCS is 1, except in benchmarks and in soak tests,
// which should expose races.
func PodEnv() []corev1.EnvVar {
	env := []corev1.EnvVar{{Name: "GOGC", Value: "400"}}
	if bench := flag.Lookup("test.bench"); tier.Soaking() || bench != nil && bench.Value.String() != "" {
		return env
	}
	return append(env, corev1.EnvVar{Name: "GOMAXPROCS", Value: "1"})
}

// Environ is this process's environment with PodEnv, for such a program on this machine.
func Environ() []string {
	env := os.Environ()
	for _, v := range PodEnv() {
		env = append(env, v.Name+"="+v.Value)
	}
	return env
}
