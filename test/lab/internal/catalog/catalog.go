// Package catalog says which images the lab has, what they are called, and what is in them.
package catalog

import (
	"path/filepath"

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/build"
)

// The references of the lab's images. The registry name does not resolve, so a node fails instead of pulling a missing image from
// elsewhere.
const (
	Registry   = "etcdmember.local"
	Pause      = Registry + "/pause:1"
	Agent      = Registry + "/agent:dev"
	Controller = Registry + "/controller:dev"
	// BackupRestore fakes druid's backup sidecar and etcd wrapper.
	BackupRestore = Registry + "/backup-restore-standin:dev"
)

// OldPatch is a patch release of etcd with known defects in its membership changes. The lab's etcd 3.5 can report this version.
const OldPatch = "3.5.21"

// Etcd is the reference of an etcd version ("3.7.3").
func Etcd(version string) string { return Registry + "/etcd:" + version }

// EtcdSpec is the image of an etcd. Version 3.4 has no etcdutl.
func EtcdSpec(b build.Built) images.Spec {
	s := images.Spec{Ref: Etcd(b.Version), Files: map[string]string{}, Entrypoint: []string{"/usr/local/bin/etcd"}}
	for _, name := range []string{"etcd", "etcdctl", "etcdutl"} {
		if b.Has(name) {
			s.Files["/usr/local/bin/"+name] = b.Path(name)
		}
	}
	return s
}

// ScriptedEtcdSpec is the image of an etcd that shell scripts start. Its tag and paths have the form of Bitnami's image.
func ScriptedEtcdSpec(etcd, busybox build.Built, scripts string) images.Spec {
	const dir = "/opt/bitnami/scripts/etcd/"
	s := EtcdSpec(etcd)
	s.Ref, s.Entrypoint = Registry+"/scripted/etcd:"+etcd.Version+"-debian-12-r0", []string{dir + "entrypoint.sh"}
	s.Files["/bin/sh"] = busybox.Path("busybox")
	for _, name := range []string{"entrypoint.sh", "healthcheck.sh", "prestop.sh", "common.sh"} {
		s.Files[dir+name] = filepath.Join(scripts, name)
	}
	return s
}
