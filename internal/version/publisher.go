package version

import "strings"

// Repository is the repository on GitHub that publishes this build, as OWNER/NAME. The Makefile sets the value through the linker.
var Repository = "etcdmember/kubectl-etcdmember"

// ImageRepository returns where this build's owner publishes the image "agent" or "controller". The tag is the version, such as v0.1.0.
func ImageRepository(image string) string {
	owner, _, _ := strings.Cut(Repository, "/")
	return "ghcr.io/" + strings.ToLower(owner) + "/" + image
}
