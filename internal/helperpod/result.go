package helperpod

import (
	"encoding/json"
	"fmt"
	"os"
)

const (
	// ResultFile is where Kubernetes reads a container's termination message.
	ResultFile = "/dev/termination-log"
	// MaxResult is the maximum length of a termination message.
	MaxResult = 4096
)

// WriteResult writes a result in JSON.
func WriteResult(file string, result any) error {
	text, err := json.Marshal(result)
	if err == nil && len(text) > MaxResult {
		err = fmt.Errorf("the result has %d bytes, but Kubernetes keeps only %d", len(text), MaxResult)
	}
	if err == nil {
		err = os.WriteFile(file, text, 0o600)
	}
	if err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	return nil
}
