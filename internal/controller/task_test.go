package controller

import (
	"os"
	"path/filepath"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"
)

// TestPodIdentity: pods with the same host name have different identities, and a restarted container keeps its own.
func TestPodIdentity(t *testing.T) {
	file := filepath.Join(t.TempDir(), "namespace")
	if err := os.WriteFile(file, []byte("etcd\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct{ name, uid, file, want string }{
		{"a pod", "uid-1", file, "host_uid-1"},
		{"another on the same host", "uid-2", file, "host_uid-2"},
		{"without the UID", "", file, "host_etcd"},
		{"no pod", "", file + "-not", "host"},
	} {
		if got := podIdentity("host", tc.uid, tc.file); got != tc.want {
			t.Errorf("%s: %s, want %s", tc.name, got, tc.want)
		}
	}
}

// TestDeploymentHasUID: config/controller sets the environment variable from which the controller derives its identity.
func TestDeploymentHasUID(t *testing.T) {
	data, err := os.ReadFile("../../config/controller/deployment.yaml")
	if err != nil {
		t.Fatal(err)
	}
	d := &appsv1.Deployment{}
	if err := yaml.UnmarshalStrict(data, d); err != nil {
		t.Fatal(err)
	}
	for _, v := range d.Spec.Template.Spec.Containers[0].Env {
		if v.Name == envPodUID && v.ValueFrom != nil && v.ValueFrom.FieldRef != nil && v.ValueFrom.FieldRef.FieldPath == "metadata.uid" {
			return
		}
	}
	t.Errorf("%s is not the pod's UID", envPodUID)
}
