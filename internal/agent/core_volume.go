package agent

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// volumeFacts describe the data volume.
type volumeFacts struct {
	// mount identifies the volume according to the API. It is nil if unknown.
	mount *v1alpha1.Volume
	// files is the state of the volume's file system. It is nil if unknown.
	files *fileSystem
	// identifying is true until the first attempt to find out mount has ended.
	identifying bool
}

// volume returns the status.volume to publish, with the identity from the API and the sizes from the file system. The values of an earlier
// agent are ignored, because the PVC may have been recreated with the same name.
func (f *volumeFacts) volume() *v1alpha1.Volume {
	if f.mount == nil && f.files == nil {
		return nil
	}
	v := &v1alpha1.Volume{}
	if f.mount != nil {
		v = f.mount.DeepCopy()
	}
	if f.files != nil {
		v.Capacity, v.Available, v.ReadOnly = quantity(f.files.capacity), quantity(f.files.available), new(f.files.readOnly)
	}
	return v
}

// identify records the data volume. mount is nil if the data is not on a PVC or the volume is unknown.
func (c *core) identify(mount *v1alpha1.Volume, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mount, c.identifying = mount, false
	c.noteStale(now)
}

// mounted returns what is known about the volume, and whether the first identification attempt has ended.
func (c *core) mounted() (*v1alpha1.Volume, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mount, !c.identifying
}

// space reports whether the data volume is read-only, and the free space in bytes. The free space is -1 if unknown.
func (c *core) space() (readOnly bool, available int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.files == nil {
		return false, -1
	}
	return c.files.readOnly, c.files.available
}
