package task

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// maxMembers is the API's limit for spec.members.
const maxMembers = 15

// maxSize is the largest size of a volume, in bytes. Sums of larger sizes would overflow.
const maxSize = 1 << 60

// Validate checks a task's spec like the API server, and returns all errors, so that they can be reported before anything is sent.
func Validate(t *v1alpha1.EtcdMemberTask) error {
	s := &t.Spec
	var errs []error
	bad := func(field, format string, a ...any) {
		errs = append(errs, fmt.Errorf("spec.%s %s", field, fmt.Sprintf(format, a...)))
	}
	switch model.Kind(s.ClusterRef.Kind) {
	case model.KindEtcd, model.KindStatefulSet:
	default:
		bad("clusterRef.kind", "is %q, but must be %s or %s", s.ClusterRef.Kind, model.KindEtcd, model.KindStatefulSet)
	}
	if s.ClusterRef.Name == "" {
		bad("clusterRef.name", "is empty")
	}
	if n := len(s.Members); n == 0 || n > maxMembers {
		bad("members", "has %d members, but must have 1 to %d", n, maxMembers)
	}
	names := map[string]bool{}
	for _, m := range s.Members {
		switch {
		case m.Name == "" || m.UID == "":
			bad("members", "has a member without a name or a UID")
		case names[m.Name]:
			bad("members", "has %s twice", m.Name)
		}
		names[m.Name] = true
	}
	switch s.Desired {
	case v1alpha1.DesiredRun, v1alpha1.DesiredPaused, v1alpha1.DesiredAborted, "":
	default:
		bad("desired", "is %q, but must be Run, Paused or Aborted", s.Desired)
	}
	if d := s.ProgressDeadline; d != nil && d.Duration < 10*time.Second {
		bad("progressDeadline", "is %s, but must be at least 10s", d.Duration)
	}
	if d := s.TTLAfterFinished; d != nil && d.Duration < 0 {
		bad("ttlAfterFinished", "is %s, but must not be negative", d.Duration)
	}
	if s.Config.Replace != nil && len(s.Members) > 1 {
		bad("members", "has %d members, but only one can be replaced at a time", len(s.Members))
	}
	if r := s.Config.Replace; r != nil && r.Automatic != nil && (r.Fenced != nil || r.AllowDataLoss != nil) {
		bad("config.replace.automatic", "is set, which excludes fenced and allowDataLoss")
	}
	validateConfig(s.Config, bad)
	return errors.Join(errs...)
}

// report adds an error about a field of the spec.
type report func(field, format string, a ...any)

func validateConfig(c config, bad report) {
	typ, ok := TypeOf(c)
	if !ok {
		bad("config", "must have exactly one operation")
		return
	}
	if soak := ptr.Deref(Soak(c), 0); soak < 0 || soak > 24*time.Hour {
		bad("config."+string(typ)+".soak", "is %s, but must be between 0s and 24h", soak)
	}
	if IsMove(c) {
		validateDestination("config."+string(typ), c, bad)
	}
	if validate := typ.info().validate; validate != nil {
		validate(c, bad)
	}
}

func validateRollVolumes(c config, bad report) {
	r := c.RollVolumes
	renews := ptr.Deref(r.Renew, false) || IsMove(c)
	if r.StorageClassName == "" && r.Size == nil && r.VolumeAttributesClassName == "" && !renews {
		bad("config.rollVolumes", "changes nothing: set storageClassName, size, volumeAttributesClassName, renew, toNode or toZone")
	}
	if r.Size != nil && r.Size.Sign() <= 0 {
		bad("config.rollVolumes.size", "is %s, but must be greater than 0", r.Size)
	}
	if r.Size != nil && r.Size.CmpInt64(maxSize) > 0 {
		bad("config.rollVolumes.size", "is %s, but must be at most 1Ei", r.Size)
	}
	if r.Method != "" && r.Method != v1alpha1.RollByCopy && r.Method != v1alpha1.RollByRejoin {
		bad("config.rollVolumes.method", "is %q, but must be Copy or Rejoin", r.Method)
	}
	if d := r.MaxDowntime; d != nil && (d.Duration < time.Second || d.Duration > 24*time.Hour) {
		bad("config.rollVolumes.maxDowntime", "is %s, but must be between 1s and 24h", d.Duration)
	}
	if a := r.Archive; a != nil {
		validateArchive("config.rollVolumes.archive", *a, bad)
	}
}

func validateDefragment(c config, bad report) {
	if p := c.Defragment.MinimumFreePercent; p != nil && (*p < 0 || *p > 100) {
		bad("config.defragment.minimumFreePercent", "is %d, but must be between 0 and 100", *p)
	}
}

var (
	upgradeVersion = regexp.MustCompile(`^3\.[0-9]{1,3}\.[0-9]{1,3}$`)
	flagName       = regexp.MustCompile(`^[a-z][a-z0-9-]*$`)
)

func validateUpgrade(c config, bad report) {
	u := c.Upgrade
	if u.Image == "" {
		bad("config.upgrade.image", "is empty")
	}
	if u.Version != "" && !upgradeVersion.MatchString(u.Version) {
		bad("config.upgrade.version", "is %q, but must be like 3.6.12", u.Version)
	}
	for _, f := range u.SetFlags {
		if name, _, ok := strings.Cut(f, "="); !ok || !flagName.MatchString(name) {
			bad("config.upgrade.setFlags", "has %q, but must have NAME=VALUE without dashes", f)
		}
	}
	for _, f := range u.RemoveFlags {
		if !flagName.MatchString(f) {
			bad("config.upgrade.removeFlags", "has %q, but must have names without dashes", f)
		}
	}
}

func validateArchive(field string, a v1alpha1.Archive, bad report) {
	switch a.Mode {
	case v1alpha1.ArchiveRetainVolume, v1alpha1.ArchiveKeepAside, v1alpha1.ArchiveVolumeSnapshot, v1alpha1.ArchiveStore:
	default:
		bad(field+".mode", "is %q, but must be RetainVolume, KeepAside, VolumeSnapshot or Store", cmp.Or(string(a.Mode), "empty"))
		return
	}
	if (a.Mode == v1alpha1.ArchiveStore) != (a.StoreName != "") {
		bad(field+".storeName", "must be set if, and only if, mode is Store")
	}
	if a.VolumeSnapshotClassName != "" && a.Mode != v1alpha1.ArchiveVolumeSnapshot {
		bad(field+".volumeSnapshotClassName", "may be set only if mode is VolumeSnapshot")
	}
}
