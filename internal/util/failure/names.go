package failure

import "fmt"

// Noun says what an argument names.
type Noun string

// The things that arguments name.
const (
	Cluster Noun = "cluster"
	Member  Noun = "member"
	Task    Noun = "task"
	Archive Noun = "archive"
	Finding Noun = "finding"
)

// NameError reports an argument that is missing, or that names nothing.
type NameError struct {
	error
	Noun Noun
	// Name is the argument without its kind. It is empty if the argument is missing.
	Name string
	// Known has the valid names that the caller has already read. It may be incomplete.
	Known []string
}

// Unknownf returns the error for a name that was not found.
func Unknownf(noun Noun, name string, known []string, format string, a ...any) error {
	return &NameError{fmt.Errorf(format, a...), noun, name, known}
}

// Missingf returns the error for a name that was not given.
func Missingf(noun Noun, format string, a ...any) error { return Unknownf(noun, "", nil, format, a...) }
