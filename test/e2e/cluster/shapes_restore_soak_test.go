//go:build soak

package cluster

import (
	"context"
	"path/filepath"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// shapeRestores is a shape that is restored in each way, one after the other.
type shapeRestores struct {
	*shapes.Cluster
	twin       *shapes.Cluster
	writes     *ledger
	hibernated bool
	// file is a snapshot, and held are the writes that were acknowledged before it.
	file string
	held []string
}

// TestShapesRestore restores each shape into a new cluster, from its only survivor, and from a file after all volumes were erased.
func TestShapesRestore(t *testing.T) {
	tier.In(t, tier.SoakShapes)
	t.Parallel()
	for _, row := range shapeRows {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			s := &shapeRestores{Cluster: shapes.Start(t, row.options), hibernated: row.hibernated, file: filepath.Join(t.TempDir(), "snapshot.db")}
			s.twin = s.Twin(t)
			for _, c := range []*shapes.Cluster{s.Cluster, s.twin} {
				if c.Kind == shapes.TLS {
					c.Lab.Kubectl(t, "annotate", "-n", c.Namespace, c.Ref, v1alpha1.AnnotationCASecret+"="+c.Secrets[0], v1alpha1.AnnotationClientTLSSecret+"="+c.Secrets[1])
				}
			}
			s.Secrets = slices.Concat(s.Secrets, s.twin.Secrets)
			s.StartController(t)
			s.Lab.LoadImages(t, "agent")
			s.writes = startLedger(t, s.Cluster)
			s.held = s.writes.grown(t)
			s.Plugin(t, "snapshot", s.Ref, "--to", s.file, e2e.Patiently).Contains(t, 0)
			if s.Kind != shapes.Druid {
				s.Plugin(t, "adopt", s.Ref).Contains(t, 0)
			}
			_ = (s.Members == 1 || t.Run("survivor", s.fromSurvivor)) && t.Run("file", s.fromFile) && t.Run("into", s.into)
		})
	}
}

func (s *shapeRestores) restore(t *testing.T, args ...string) {
	t.Helper()
	if r := s.Plugin(t, append([]string{"restore", s.Ref, "--yes", "--timeout=10m", e2e.Patiently}, args...)...); r.Code != 0 {
		t.Fatalf("exit code %d", r.Code)
	}
}

// fromSurvivor erases one follower and damages the other, at once. The leader has every write that was acknowledged.
func (s *shapeRestores) fromSurvivor(t *testing.T) {
	leader := s.Leader(t)
	others := slices.DeleteFunc(s.Pods(), func(pod string) bool { return pod == leader })
	// Their containers stay down, or an empty member might join again.
	for _, pod := range others {
		s.Lab.Crash(t, s.Namespace, pod, s.Container)
	}
	if s.hibernated {
		s.Hibernate(t)
	}
	if s.Kind == shapes.TLS { // its peers are hidden while they are not ready, so an empty member bootstraps between two kills, and gets the log
		s.Damage(t, others[0])
	} else {
		s.Erase(t, others[0])
	}
	s.Damage(t, others[1])
	s.restore(t)
	s.Wake(t)
	wantKeys(t, s.Cluster, s.writes.grown(t))
}

// fromFile leaves no volume that shows where the data belongs. The owner stops the members first, or they would found an empty cluster.
func (s *shapeRestores) fromFile(t *testing.T) {
	s.Hibernate(t)
	for _, pod := range s.Pods() {
		s.Erase(t, pod)
	}
	if s.Kind == shapes.Druid {
		e2e.WaitFor(t, e2e.Settled, "the controller has deleted the EtcdMembers", func(context.Context) error {
			if s.Lab.Kubectl(t, "get", "etcdmembers", "-n", s.Namespace, "-o", "name") != "" {
				return e2e.ErrNotYet
			}
			return nil
		})
	}
	before := len(s.writes.acknowledged())
	s.restore(t, "--from", "file="+s.file, "--allow-data-loss") // the writes since the snapshot
	s.Wake(t)
	s.held = append(s.held, s.writes.grown(t)[before:]...)
	wantKeys(t, s.Cluster, s.held)
}

func (s *shapeRestores) into(t *testing.T) {
	args := []string{"--into", s.twin.Name}
	if s.hibernated { // no member gives a snapshot
		s.Plugin(t, "snapshot", s.Ref, "--to", s.file+".last", e2e.Patiently).Contains(t, 0)
		s.Hibernate(t)
		args = append(args, "--from", "file="+s.file+".last", "--allow-data-loss") // The stopped cluster's PVCs are not read.
	}
	s.restore(t, args...)
	s.twin.WaitRestored(t)
	wantKeys(t, s.twin, s.held)
}

// TestRestoreSharedClaim restores a snapshot that only another user may read, on a volume whose owners the kubelet leaves as they are.
func TestRestoreSharedClaim(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	s := &shapeRestores{Cluster: shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 1})}
	s.StartController(t)
	s.Lab.LoadImages(t, "agent")
	dir, core := "/tmp/"+s.Namespace, s.Lab.Client().CoreV1()
	s.Lab.Exec(t, "mkdir", "-m", "777", dir)
	shared, size := []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}, corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("128Mi")}
	e2e.MustGet[*corev1.PersistentVolume](t)(core.PersistentVolumes().Create(t.Context(), &corev1.PersistentVolume{
		Name: s.Namespace,
		Spec: corev1.PersistentVolumeSpec{
			AccessModes: shared, Capacity: size, PersistentVolumeSource: corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: dir}},
		},
	}, metav1.CreateOptions{}))
	t.Cleanup(func() {
		_ = core.PersistentVolumes().Delete(context.WithoutCancel(t.Context()), s.Namespace, metav1.DeleteOptions{})
	})
	e2e.MustGet[*corev1.PersistentVolumeClaim](t)(core.PersistentVolumeClaims(s.Namespace).Create(t.Context(), &corev1.PersistentVolumeClaim{
		Name: "shared",
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: shared, Resources: corev1.VolumeResourceRequirements{Requests: size}, StorageClassName: new(""), VolumeName: s.Namespace,
		},
	}, metav1.CreateOptions{}))
	held := startLedger(t, s.Cluster).grown(t)
	s.Plugin(t, "adopt", s.Ref).Contains(t, 0)
	s.Plugin(t, "snapshot", s.Ref, "--to", "pvc/shared", "--agent-image", lab.AgentImage, e2e.Patiently).Contains(t, 0)
	s.Lab.Exec(t, "chown", "-R", "65532:65532", dir)
	s.Lab.Exec(t, "chmod", "-R", "go=", dir)
	s.Hibernate(t)
	s.Erase(t, s.Pods()[0])
	s.restore(t, "--from", "pvc/shared", "--allow-data-loss")
	s.Wake(t)
	wantKeys(t, s.Cluster, held)
	s.Lab.Exec(t, "rm", "-r", dir)
}
