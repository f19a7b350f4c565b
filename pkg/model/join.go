package model

import (
	"cmp"
	"strings"
)

// DataLayout describes where a member's files are on the volumes. Each path begins with the name of a volume claim template.
type DataLayout struct {
	// Data is etcd's --data-dir. WAL is etcd's --wal-dir, or empty if that flag is not set.
	Data string `json:"data"`
	WAL  string `json:"wal,omitempty"`
	// UID and GID own the files. They matter where the container starts as root, and etcd runs as another user.
	UID int `json:"uid,omitempty"`
	GID int `json:"gid,omitempty"`
	// IDFile is the file in which a start script keeps the member's ID. OtherFiles names the remaining files that are not etcd's. Each field is
	// empty if there is no such file.
	IDFile     string `json:"idFile,omitempty"`
	OtherFiles string `json:"otherFiles,omitempty"`
}

// String names the directories.
func (l DataLayout) String() string {
	if l.WAL == "" {
		return l.Data
	}
	return l.Data + " and " + l.WAL
}

// Renamed returns the layout for another pod, assuming that the paths depend only on the pod's name.
func (l DataLayout) Renamed(from, to string) DataLayout {
	for _, p := range []*string{&l.Data, &l.WAL, &l.IDFile} {
		if template, below, ok := strings.Cut(*p, "/"); ok {
			*p = template + "/" + strings.ReplaceAll(below, from, to)
		}
	}
	return l
}

// DeclaredLayout is the layout according to the settings of a member's pod.
type DeclaredLayout struct {
	DataLayout
	// Certain is true if neither a script nor the image can override the settings. Annotated is true if a user declared the settings in an
	// annotation.
	Certain, Annotated bool
	// MayNeedFiles is true if an unknown script runs before etcd, and may need files that the script keeps beside etcd's data.
	MayNeedFiles bool
	// Why explains an empty layout.
	Why string
}

// JoinJob says how to prepare the new volumes of a member that joins.
type JoinJob struct {
	// Layout is zero if an agent or a backup sidecar starts the member on empty volumes. The job then only has to mount the volumes.
	Layout    DataLayout `json:"layout"`
	ClusterID string     `json:"clusterID"`
	// MemberID is the learner's ID. If MemberID is empty, the learner has not been added yet, and the job only tests the volumes.
	MemberID string `json:"memberID,omitempty"`
}

// JoinTestToken is the token of a job that only tests the volumes.
const JoinTestToken = "test"

// JoinRequestEnv is the variable with the name of a file. If it is set, the pod of a test stays until that file contains the learner's ID.
const JoinRequestEnv = "ETCDMEMBER_JOIN_REQUEST"

// Token returns the token that the job's pod reports in a CopyResult on completion.
func (j JoinJob) Token() string { return cmp.Or(j.MemberID, JoinTestToken) }

// Locator is the pod that looks up the DataLayout on a member's volumes.
type Locator struct {
	// Found is true if the pod has ended and reported a Layout. Otherwise Message explains why the pod failed or is not running.
	Exists, Ended, Found bool
	Layout               DataLayout
	Message              string
	// Lost says why the pod has ended without a result. Such a pod does not count as existing.
	Lost string
	// Attempts is how many locators the task has started on these volumes without progress.
	Attempts int
	// Exclusive is true if a locator cannot mount the volumes while the member's pod uses them.
	Exclusive bool
	// Declared is the layout according to the member's settings, which is available without a locator pod.
	Declared DeclaredLayout
}
