package model

import (
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"
)

// ClaimIntent holds the intended settings of a cluster's PVCs where they differ from the volume claim templates. An empty field means that
// the template applies.
type ClaimIntent struct {
	StorageClass, AttributesClass string
	// Size is the size of the data PVC in bytes.
	Size int64
}

// storedIntent is the format in which an annotation stores a ClaimIntent.
type storedIntent struct {
	StorageClass    string             `json:"storageClassName,omitempty"`
	AttributesClass string             `json:"volumeAttributesClassName,omitempty"`
	Size            *resource.Quantity `json:"size,omitempty"`
}

// ParseClaimIntent parses the value of an annotation. An empty value is the zero intent.
func ParseClaimIntent(text string) (ClaimIntent, error) {
	var s storedIntent
	if text == "" {
		return ClaimIntent{}, nil
	}
	if err := json.Unmarshal([]byte(text), &s); err != nil {
		return ClaimIntent{}, fmt.Errorf(`it is not like {"storageClassName":"fast","size":"25Gi"}: %w`, err)
	}
	i := ClaimIntent{StorageClass: s.StorageClass, AttributesClass: s.AttributesClass}
	if s.Size != nil {
		i.Size = max(s.Size.Value(), 0)
	}
	return i, nil
}

// String returns the value of the annotation, which is empty for the zero intent.
func (i ClaimIntent) String() string {
	if i == (ClaimIntent{}) {
		return ""
	}
	s := storedIntent{StorageClass: i.StorageClass, AttributesClass: i.AttributesClass}
	if i.Size > 0 {
		s.Size = resource.NewQuantity(i.Size, resource.BinarySI)
	}
	text, _ := json.Marshal(s) // Marshaling strings cannot fail.
	return string(text)
}
