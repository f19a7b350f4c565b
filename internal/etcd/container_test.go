package etcd

import (
	"slices"
	"testing"
)

// A shell's script has more after a directory than space.
func TestUsedVolumesOfAShell(t *testing.T) {
	for _, script := range []string{
		"DATA_DIR=/var/lib/etcd; exec etcd --data-dir=$DATA_DIR",
		"(etcd --data-dir=/var/lib/etcd)",
		"etcd --data-dir /var/lib/etcd& wait",
	} {
		c := Container{Name: "etcd", Command: []string{"/bin/sh", "-ec", script}, Mounts: []Mount{{Volume: "data", Path: "/var/lib/etcd"}}}
		if got := c.readSettings().UsedVolumes([]string{"data"}); !slices.Equal(got, []string{"data"}) {
			t.Errorf("%s: its data is on %v", script, got)
		}
	}
}

// A directory below the volume that is named after the pod: the data's volume comes first, since what is asked of size is asked of it.
func TestUsedVolumesByPod(t *testing.T) {
	c := Container{Name: "etcd", Command: []string{"etcd", "--data-dir=/var/etcd/db/$(POD_NAME)", "--wal-dir=/wal/$(POD_NAME)"},
		Mounts: []Mount{{Volume: "wal", Path: "/wal"}, {Volume: "db", Path: "/var/etcd/db"}}}
	if got := c.readSettings().UsedVolumes([]string{"wal", "db"}); !slices.Equal(got, []string{"db", "wal"}) {
		t.Errorf("%v", got)
	}
}

// TestDataVolumeWithoutFlags: where the directories are in a file, a volume that is named like a log is not taken for that of the database.
func TestDataVolumeWithoutFlags(t *testing.T) {
	for volumes, want := range map[[2]string]string{
		{"journal", "state"}: "state", {"etcd-wal", "etcd"}: "etcd", {"data", "wal"}: "data", {"catalog", "other"}: "catalog", {"wal", "log"}: "wal",
	} {
		c := Container{Args: []string{"--config-file=/etc/etcd.yaml"}, Mounts: []Mount{{Volume: volumes[0], Path: "/a"}, {Volume: volumes[1], Path: "/b"}}}
		if got := c.readSettings().UsedVolumes(volumes[:]); len(got) != 2 || got[0] != want {
			t.Errorf("%v: %v, want %s first", volumes, got, want)
		}
	}
}
