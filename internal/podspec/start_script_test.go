package podspec

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestErasesData(t *testing.T) {
	const three, variable = `{name: ETCD_INITIAL_CLUSTER, value: "a=x,b=y,c=z"}, `, `{name: ETCD_DISASTER_RECOVERY, `
	for container, want := range map[string]bool{
		`{env: [` + three + variable + `value: "yes"}]}`:                               true,
		`{env: [` + three + variable + `value: "True"}]}`:                              true,
		`{env: [` + three + variable + `value: "1"}]}`:                                 true,
		`{env: [` + three + variable + `valueFrom: {secretKeyRef: {key: k}}}]}`:        true,
		`{env: [` + three + variable + `value: "no"}]}`:                                false,
		`{env: [` + three + variable + `value: "yes"}, ` + variable + `value: "no"}]}`: false,
		`{env: [` + three + `]}`:                                                       false,

		`{env: [{name: ETCD_INITIAL_CLUSTER, value: "a=x"}, ` + variable + `value: "yes"}]}`:              false,
		`{env: [` + variable + `value: "yes"}]}`:                                                          false,
		`{env: [` + variable + `value: "yes"}], envFrom: [secretRef: {}]}`:                                true,
		`{env: [` + variable + `value: "yes"}], command: [etcd, "--initial-cluster=a=x,b=y"]}`:            true,
		`{env: [` + three + variable + `value: "yes"}], command: [etcd, --config-file=/image/etcd.yaml]}`: true,
	} {
		if got := Read(podOf(t, container)).ErasesData; got != want {
			t.Errorf("%s: got %t, want %t", container, got, want)
		}
	}
}

func TestScripted(t *testing.T) {
	for container, want := range map[string]bool{
		`{command: [etcd, --data-dir=/data/x]}`:          false,
		`{command: [etcdmember-agent, run, --, etcd]}`:   false,
		`{image: "gcr.io/etcd-development/etcd:v3.7.3"}`: false,
		`{image: "example.org/etcd:3.7.3"}`:              true,
		`{command: [/image/start.sh]}`:                   true,
		script("exec etcd --data-dir=/data/x"):           true,
	} {
		if got := Read(podOf(t, container)).Scripted; got != want {
			t.Errorf("%s: got %t, want %t", container, got, want)
		}
	}
	for volume, want := range map[string]bool{"data": true, "files": false} {
		pod := podOf(t, `{command: [etcd, --data-dir=/data/x]}`)
		pod.Set.Spec.Template.Spec.InitContainers = []corev1.Container{{VolumeMounts: []corev1.VolumeMount{{Name: volume}}}}
		if got := Read(pod).Scripted; got != want {
			t.Errorf("an init container on volume %s: got %t, want %t", volume, got, want)
		}
	}
}
