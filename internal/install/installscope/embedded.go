// Package installscope says where a controller runs, and in which namespaces it works. It defines the record through which the plugin finds
// a controller that runs inside another operator. The package does no I/O.
package installscope

import (
	"encoding/json"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"
)

// The record is a ConfigMap in a namespace that only administrators can write to. This matters because the plugin runs the recorded image,
// and grants the recorded ServiceAccount access to Secrets.
const (
	Namespace = "kube-system"
	Name      = "etcdmember-embedded"
	key       = "controller"
)

// RenewEvery is how often the controller writes the record.
const RenewEvery = 30 * time.Second

// lostAfter is the age at which a record expires. The value allows for a restart and for clock skew.
const lostAfter = 2 * time.Minute

// Record describes the controller and its host.
type Record struct {
	Namespace       string `json:"namespace"`
	ServiceAccount  string `json:"serviceAccount"`
	AgentImage      string `json:"agentImage,omitempty"`
	AgentPullSecret string `json:"agentPullSecret,omitempty"`
	SchemaVersion   int    `json:"schemaVersion"`
	// MembersOnly is true if the controller does not run tasks.
	MembersOnly bool      `json:"membersOnly,omitempty"`
	RenewTime   time.Time `json:"renewTime"`
}

// Host identifies the operator by ServiceAccount and namespace.
func (r *Record) Host() string { return r.ServiceAccount + " in namespace " + r.Namespace }

// Runs reports whether the controller still renews the record.
func (r *Record) Runs(now time.Time) bool { return now.Sub(r.RenewTime) < lostAfter }

// Data returns the data of the ConfigMap.
func (r *Record) Data() (map[string]string, error) {
	raw, err := json.Marshal(r)
	return map[string]string{key: string(raw)}, err
}

// Parse reads the data of the ConfigMap.
func Parse(data map[string]string) (*Record, error) {
	r := &Record{}
	if err := json.Unmarshal([]byte(data[key]), r); err != nil {
		return nil, fmt.Errorf("can't read ConfigMap %s/%s: %w", Namespace, Name, err)
	}
	if len(validation.IsDNS1123Label(r.Namespace))+len(validation.IsDNS1123Subdomain(r.ServiceAccount)) > 0 {
		return nil, fmt.Errorf("ConfigMap %s/%s names no ServiceAccount", Namespace, Name)
	}
	return r, nil
}
