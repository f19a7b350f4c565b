package helperpod

import (
	"fmt"
	"os"
)

const (
	// Version is the version of this agent's helper commands, and MinVersion is the lowest version with which the controller works.
	Version, MinVersion = 3, 2
	// RepeatingVersion is the first version whose Log is never silent.
	RepeatingVersion = 3
)

// EnvVersionFile is the variable with the file to which the container that installs the agent writes its declaration.
const EnvVersionFile = "ETCDMEMBER_PROBE_SUPPORT_FILE"

const declarationFormat = "helper version %d"

// Declaration is how this agent declares its Version.
var Declaration = fmt.Sprintf(declarationFormat, Version)

// DeclareVersion writes the Declaration to the file that the controller has named. It does nothing if no file is named.
func DeclareVersion() error {
	file := os.Getenv(EnvVersionFile)
	if file == "" {
		return nil
	}
	if err := os.WriteFile(file, []byte(Declaration), 0o600); err != nil {
		return fmt.Errorf("writing the container's termination message: %w", err)
	}
	return nil
}

// VersionOf returns the version that an agent has declared, or 0 if the agent has declared none.
func VersionOf(declaration string) (version int) {
	_, _ = fmt.Sscanf(declaration, declarationFormat, &version) // Other text leaves the version at 0.
	return version
}
