package model

import "time"

// StandingOrder is the user's order to replace a lost member without asking.
type StandingOrder struct {
	// After is how long a member must not have served.
	After time.Duration
	// Invalid says why the order cannot be understood. It is empty for a valid order.
	Invalid string `json:",omitempty"`
	Record  OrderRecord
}

// OrderRecord is what the controller remembers of a cluster's automatic replacements. The zero value means that there was none.
type OrderRecord struct {
	// Task is the name of the last automatic task, and Created is when that task was created.
	Task    string    `json:"task,omitempty"`
	Created time.Time `json:"created,omitzero"`
	// Ended is when that task ended. It is zero while the task is unfinished.
	Ended time.Time `json:"ended,omitzero"`
	// Replaced is when the last task ended that has given up a member's data, or may have done so.
	Replaced time.Time `json:"replaced,omitzero"`
	// Stopped says why the order has stopped. It is empty while the order is in force.
	Stopped string `json:"stopped,omitempty"`
}

// IsTaskUnfinished reports whether the record names a task whose end is not recorded yet.
func (r OrderRecord) IsTaskUnfinished() bool { return r.Task != "" && r.Ended.IsZero() }
