package safety

import (
	"encoding/json"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A volume that a StorageClass has retained is recognized only by the name of its former PVC. A restore reads the volume through a temporary PVC,
// which overwrites that name and the time of the release. The restore saves both, but writes no archive record. A record would let prune delete a
// volume that no task has ever touched (RulePruneOnlyReplaced).

// FormerClaim is an annotation on a PersistentVolume. It describes the PVC that used the volume before a restore has read the volume.
type FormerClaim struct {
	Name string `json:"name"`
	// Released is when the PVC was deleted. It is zero if the time is unknown.
	Released time.Time `json:"released,omitzero"`
	// Cluster is the cluster that the PVC belonged to. It is empty if the cluster is unknown.
	Cluster string `json:"cluster,omitempty"`
	// Temporary is the name of the PVC through which the volume was last read.
	Temporary string `json:"temporary"`
}

// FormerClaimOf returns the annotation of a volume whose claimRef has the given name. The annotation no longer applies once a person has bound
// the volume to another PVC.
func FormerClaimOf(annotations map[string]string, claim string) (f FormerClaim, ok bool) {
	text := annotations[v1alpha1.AnnotationFormerClaim]
	if text == "" || json.Unmarshal([]byte(text), &f) != nil || f.Temporary != claim {
		return FormerClaim{}, false
	}
	return f, true
}

// String returns the value of the annotation.
func (f FormerClaim) String() string {
	f.Released = f.Released.UTC()
	text, _ := json.Marshal(f) // Strings and a time that came from JSON cannot fail.
	return string(text)
}
