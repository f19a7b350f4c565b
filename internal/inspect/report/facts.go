package report

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// APIVersion and Kind are the type of FactsFile.
	APIVersion = "cli.etcdmember.github.io/v1"
	Kind       = "ClusterReport"
	// FactsFile has the facts that '-f' reads back. A folder with a file of this name is a report.
	FactsFile = "etcdmember-report.json"
	// TimeLease is the name of a synthetic Lease, without a namespace, that records when the objects in a report were read.
	TimeLease = "etcdmember-report"
)

// Facts hold what was known about clusters at one time. Evaluating the facts again produces the same findings.
type Facts struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// At is the time of the report. FreshnessUnknown and Offline are as in health.Options.
	At               time.Time `json:"at"`
	FreshnessUnknown bool      `json:"freshnessUnknown,omitempty"`
	Offline          bool      `json:"offline,omitempty"`
	// ControllerDown and ControllerCure are as in health.Options.
	ControllerDown string `json:"controllerDown,omitempty"`
	ControllerCure string `json:"controllerCure,omitempty"`
	// Version is the version of the plugin that wrote the report.
	Version string `json:"version"`
	// Problems are read errors that do not belong to a single cluster.
	Problems []model.Problem `json:"problems,omitempty"`
	// Clusters are encoded with the field names of model.Cluster. Empty fields are omitted.
	Clusters []model.Cluster `json:"clusters"`
}

// Redact returns a redacted copy of the facts. The object names in the facts are added to the allow-list for all later texts.
func (r *Redactor) Redact(f Facts) (Facts, error) {
	document, err := decoded(f)
	if err != nil {
		return Facts{}, err
	}
	r.keepFields("", document)
	r.KeepNames(document)
	raw, err := json.Marshal(r.Tree(document))
	if err != nil {
		return Facts{}, fmt.Errorf("can't write the facts: %w", err)
	}
	var redacted Facts
	if err := json.Unmarshal(raw, &redacted); err != nil {
		return Facts{}, fmt.Errorf("can't write the facts: %w", err)
	}
	return redacted, nil
}

// keepFields adds the field names to the allow-list, because the facts could not be parsed without them. Label keys come from users, and
// are not added.
func (r *Redactor) keepFields(field string, v any) {
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			r.keepFields(field, item)
		}
	case map[string]any:
		if field == "Labels" {
			return
		}
		for name, item := range v {
			r.kept[name] = true
			r.keepFields(name, item)
		}
	}
}

// Encode returns the content of FactsFile.
func (f Facts) Encode() ([]byte, error) {
	f.APIVersion, f.Kind = APIVersion, Kind
	document, err := decoded(f)
	if err != nil {
		return nil, err
	}
	return json.MarshalIndent(document, "", " ")
}

// decoded returns the facts as generic JSON. Empty fields are omitted, because each member has about a hundred of them.
func decoded(f Facts) (any, error) {
	raw, err := json.Marshal(f)
	if err != nil {
		return nil, fmt.Errorf("can't write the facts: %w", err)
	}
	var document any
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber() // revisions can have more digits than a float
	if err := d.Decode(&document); err != nil {
		return nil, fmt.Errorf("can't write the facts: %w", err)
	}
	return prune(document), nil
}

// prune removes empty fields. Empty lists are kept, because an empty list means "none" and an absent list means "unknown".
func prune(v any) any {
	switch v := v.(type) {
	case map[string]any:
		for name, item := range v {
			item = prune(item)
			empty, isObject := item.(map[string]any)
			zero := item == "" || item == false || item == json.Number("0") || item == "0001-01-01T00:00:00Z"
			if item == nil || zero || (isObject && len(empty) == 0) {
				delete(v, name)
			} else {
				v[name] = item
			}
		}
	case []any:
		for i := range v {
			v[i] = prune(v[i])
		}
	}
	return v
}
