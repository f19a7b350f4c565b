package bootstrap

import (
	"errors"
	"fmt"
)

// RefusedError reports that a bootstrap must not happen. Either there is a sign that the cluster exists or existed, or another client is
// bootstrapping the cluster. Retrying does not help.
type RefusedError struct {
	Err error
	// Exists is true if a member has reported a cluster, which proves that the cluster exists or existed.
	Exists bool
}

// Error says what was refused, and how a person can override it.
func (e *RefusedError) Error() string { return e.Err.Error() }

// Unwrap returns the reason.
func (e *RefusedError) Unwrap() error { return e.Err }

// IsRefused reports whether an error is, or wraps, a RefusedError.
func IsRefused(err error) bool {
	return errors.As(err, new(*RefusedError))
}

// IsExisting reports whether an error is, or wraps, a RefusedError because a member has reported a cluster.
func IsExisting(err error) bool {
	var refused *RefusedError
	return errors.As(err, &refused) && refused.Exists
}

func refusef(format string, a ...any) error {
	return &RefusedError{Err: fmt.Errorf(format, a...)}
}

func existsf(format string, a ...any) error {
	return &RefusedError{Err: fmt.Errorf(format, a...), Exists: true}
}
