// Package failure marks the errors that a caller treats differently from others: refusals, timeouts and wrong names.
package failure

import (
	"errors"
	"fmt"
)

// Cause is what a program can learn about a refusal. Both fields may be empty.
type Cause struct {
	// Reason is in CamelCase. OtherTask names the unfinished task that is in the way.
	Reason, OtherTask string
}

type refused struct {
	error
	cause Cause
}

func (e refused) Unwrap() error { return e.error }

// Refusef returns a refusal: a safety rule forbids the operation, or the object belongs to another program. Trying again changes nothing.
func Refusef(format string, a ...any) error { return Cause{}.Refusef(format, a...) }

// Refusef returns a refusal with this cause.
func (c Cause) Refusef(format string, a ...any) error { return refused{fmt.Errorf(format, a...), c} }

// CauseOf returns the cause of a refusal. It returns the zero value for other errors.
func CauseOf(err error) Cause {
	e, _ := errors.AsType[refused](err)
	return e.cause
}

// IsRefused reports whether an error is, or wraps, a refusal.
func IsRefused(err error) bool { return errors.As(err, &refused{}) }

type timeout struct{ error }

func (e timeout) Unwrap() error { return e.error }

// Timeoutf returns the error for an operation that was begun, but did not end in the time that the caller allowed.
func Timeoutf(format string, a ...any) error { return timeout{fmt.Errorf(format, a...)} }

// IsTimeout reports whether an error is, or wraps, an error from Timeoutf.
func IsTimeout(err error) bool { return errors.As(err, &timeout{}) }
