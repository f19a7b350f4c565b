package cluster

import (
	"fmt"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// plainUser runs the plugin without --live, on a cluster without EtcdMembers.
type plainUser struct {
	*lab.Etcd
	lab   *lab.Lab
	flags []string
}

func startUnadopted(t *testing.T, o lab.EtcdOptions) plainUser {
	l := lab.Get(t)
	e := l.StartEtcd(t, l.Namespace(t), o)
	return plainUser{e, l, []string{"-n", e.Namespace}}
}

// with returns a user who has only these ClusterRoles in the namespace.
func (u plainUser) with(t *testing.T, roles ...string) plainUser {
	u.lab.Kubectl(t, "apply", "--server-side", "--force-conflicts", "-f", "../../../config/rbac/live.yaml")
	name := strings.Join(roles, "-") + "-" + u.Namespace
	for _, role := range roles {
		u.lab.Kubectl(t, "create", "rolebinding", "-n", u.Namespace, name+"-"+role, "--clusterrole="+role, "--user="+name)
	}
	u.flags = append([]string{"--as=" + name}, u.flags...)
	return u
}

// sees waits until a command ends with the exit code, and prints the texts.
func (u plainUser) sees(t *testing.T, command string, code int, texts ...string) (r e2e.Result) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		r = e2e.Invocation{Kubeconfig: u.lab.Kubeconfig()}.Run(t, append(strings.Fields(command), u.flags...)...)
		for _, text := range texts {
			if r.Code != code || !strings.Contains(r.Stdout+r.Stderr, text) {
				return fmt.Errorf("%s: got %+v, want exit code %d and %q", command, r, code, text)
			}
		}
		return nil
	})
	return r
}

// TestDefaultQuery checks what users with different permissions learn about an alarm, without any flag.
func TestDefaultQuery(t *testing.T) {
	t.Parallel()
	admin := startUnadopted(t, lab.EtcdOptions{TLS: true, Mutate: func(set *appsv1.StatefulSet) {
		apart := corev1.PodAffinityTerm{LabelSelector: set.Spec.Selector, TopologyKey: corev1.LabelHostname}
		set.Spec.Template.Spec.Affinity = &corev1.Affinity{
			PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{apart}},
		}
	}})
	withoutSecrets, viewer := admin.with(t, "view", "etcdmember-live"), admin.with(t, "view")
	drain := "doctor --drain " + admin.GetPod(t, admin.Pod(0)).Spec.NodeName

	admin.sees(t, "status --exit-code", 0, "Healthy. 3 of 3 voters healthy", "PEER-TLS")
	withoutSecrets.sees(t, "status --exit-code", 0, "Healthy. 3 of 3 voters healthy", "*Leader")
	withoutSecrets.sees(t, "doctor --hash", 2, "Unknown.", "you may not get secrets/")
	viewer.sees(t, "clusters --exit-code", 2, "Unknown", "note: etcd was not queried: you may not get and create pods/portforward")
	viewer.sees(t, "status --exit-code --live=false", 0, "Healthy. 3 of 3 voters ready")
	viewer.sees(t, drain+" --live=false", 2, "you may not get and create pods/portforward")
	withoutSecrets.sees(t, drain, 0, "2 of 3 voters stay healthy", "as far as namespace "+admin.Namespace+" is concerned")

	e2e.NoSpaceAlarm(t, admin.Client(t, admin.Pod(1)), pb.AlarmRequest_ACTIVATE)
	for _, u := range []plainUser{admin, withoutSecrets} {
		u.sees(t, "doctor", 1, "refuses writes", "CRITICAL AlarmRaised")
		u.sees(t, "clusters --exit-code", 1, "AlarmRaised")
		u.sees(t, "describe "+admin.Pod(1), 0, "NOSPACE")
	}
}

// TestDefaultQueryDoesNotLogIn checks that only a requested query, or the plan of an advised task, uses the password. A login adds an entry to the WAL.
func TestDefaultQueryDoesNotLogIn(t *testing.T) {
	t.Parallel()
	u := startUnadopted(t, lab.EtcdOptions{Replicas: 1})
	client := u.Client(t)
	e2e.NoSpaceAlarm(t, client, pb.AlarmRequest_ACTIVATE)
	u.Etcdctl(t, "user", "add", "root:secret")
	u.Etcdctl(t, "auth", "enable")
	u.lab.Kubectl(t, "create", "secret", "generic", "root", "-n", u.Namespace, "--from-literal=password=secret")
	u.lab.Kubectl(t, "annotate", "sts", u.Name, "-n", u.Namespace, "etcdmember.github.io/password-secret=root")
	index := func(flags string) string {
		return u.sees(t, "status sts/"+u.Name+" -o jsonpath={.verdict}{.members[0].raftAppliedIndex} "+flags, 0, "Degraded").Stdout
	}
	before := index("")
	u.sees(t, "clusters --exit-code", 1, "AlarmRaised")
	if after := index(""); after != before || after == "Degraded" {
		t.Errorf("plain commands have changed the applied index from %s to %s", before, after)
	}
	if index("--live"); index("") == before {
		t.Errorf("the applied index is still %s after --live, so this test cannot see a login", before)
	}
}

// TestDefaultQueryOfPodAddress checks a healthy etcd that a port-forward cannot reach at its client port.
func TestDefaultQueryOfPodAddress(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	for _, tc := range []struct {
		flag string
		code int
		want string
	}{
		{"--listen-client-urls=", 0, "Healthy. 1 of 1 voters healthy"},
		{"--listen-", 2, "add 127.0.0.1 to --listen-client-urls"},
	} {
		u := startUnadopted(t, lab.EtcdOptions{Replicas: 1, Mutate: func(set *appsv1.StatefulSet) {
			c := &set.Spec.Template.Spec.Containers[0]
			address := &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "status.podIP"}}
			c.Env = append(c.Env, corev1.EnvVar{Name: "POD_ADDRESS", ValueFrom: address})
			for _, args := range [][]string{c.Command, c.Args} {
				for i, arg := range args {
					if strings.HasPrefix(arg, tc.flag) {
						args[i] = strings.Replace(arg, "0.0.0.0", "$(POD_ADDRESS)", 1)
					}
				}
			}
		}})
		if r := u.sees(t, "doctor", tc.code, tc.want); strings.Contains(r.Stdout, "hangs") {
			t.Errorf("doctor says that etcd hangs:\n%s", r.Stdout)
		}
	}
}
