// Package snapshotreport defines what the pod of a snapshot Job learns and reports about members with wrong data. The pod has no access to the
// API server. So the pod gets the known differences in a variable, and reports damage in the first line of its termination message.
package snapshotreport

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"
)

// Damage describes a member whose snapshot was damaged.
type Damage struct {
	// Endpoint is the member's client URL. MemberID is in lower-case hexadecimal.
	Endpoint string    `json:"endpoint"`
	MemberID string    `json:"memberID"`
	At       time.Time `json:"at"`
	Message  string    `json:"message"`
}

// Report is part of the result of a Job that has saved a snapshot.
type Report struct {
	Damaged []Damage `json:"damaged,omitempty"`
}

// WithFailure returns the termination message of a Job that has failed. The error is shortened, because the kubelet keeps only the last
// 4 KiB.
func (r Report) WithFailure(err error) []byte {
	text, _ := json.Marshal(r) // A Report has only strings and times.
	return fmt.Appendf(text, "\nerror: %.2000s", strings.ReplaceAll(err.Error(), "\n", "; "))
}

// Parse reads a termination message. The boolean is false if the message has no report, as after a failure that concerns no member.
func Parse(message string) (Report, bool) {
	var r Report
	line, _, _ := strings.Cut(message, "\n")
	err := json.Unmarshal([]byte(line), &r)
	return r, err == nil
}
