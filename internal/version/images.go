package version

import "regexp"

// These are the image repositories of the default owner. A release of another owner has other images.
const (
	ControllerRepository = "ghcr.io/etcdmember/controller"
	AgentRepository      = "ghcr.io/etcdmember/agent"
)

// released matches the versions that are released. Other builds have versions such as v0.1.0-5-g1a2b3c4, or a pseudo-version of Go.
var released = regexp.MustCompile(`^v\d+\.\d+\.\d+(-(alpha|beta|rc)\.?\d+)?$`)

// AgentImage returns the published agent image for this version, or an empty string if this build is not a release.
func AgentImage() string {
	if !IsRelease(Version) {
		return ""
	}
	return ImageRepository("agent") + ":" + Version
}

// IsRelease reports whether a version is released, so that its images are published.
func IsRelease(version string) bool { return released.MatchString(version) }
