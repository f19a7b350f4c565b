package safety

import (
	"encoding/json"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Filled is an annotation on a PVC. It records that a task has put existing data on the new volume (RulePruneOnlyReplaced).
type Filled struct {
	Volume string `json:"volume"`
	Task   string `json:"task"`
	// Since is when the first PVC with that data was created. It is zero if the time is unknown.
	Since time.Time `json:"since,omitzero"`
}

// FilledOf returns the record in a PVC's annotations. Annotations can be copied to other PVCs, so a record is valid only for the volume
// that the record names.
func FilledOf(annotations map[string]string, volume string) (f Filled, ok bool) {
	text := annotations[v1alpha1.AnnotationFilled]
	if text == "" || json.Unmarshal([]byte(text), &f) != nil || f.Volume != volume || f.Task == "" {
		return Filled{}, false
	}
	return f, true
}

// String returns the value of the annotation.
func (f Filled) String() string {
	f.Since = f.Since.UTC()
	text, _ := json.Marshal(f) // Strings and a time that came from JSON cannot fail.
	return string(text)
}
