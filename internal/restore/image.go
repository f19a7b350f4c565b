package restore

import (
	"path"
	"regexp"
	"strings"
	"sync"
)

// A worker runs etcd and etcdutl to build the new data. The programs should have the members' minor version, because the storage format
// depends on that version. This file chooses an image that contains such programs.

// upstream has the images of the etcd project by minor version.
var upstream = map[string]string{
	"3.5": "gcr.io/etcd-development/etcd:v3.5.35",
	"3.6": "gcr.io/etcd-development/etcd:v3.6.16",
	"3.7": "gcr.io/etcd-development/etcd:v3.7.3",
}

// UpstreamImage returns the etcd project's image for a minor version. It returns an empty string if no image of that version is known to restore data.
func UpstreamImage(minor string) string { return upstream[minor] }

// Image returns the default image for workers that need etcd and etcdutl. That is the members' own image, except for etcd-druid's wrapper,
// which embeds etcd and contains neither program.
func Image(own, minor string) string {
	if image := upstream[minor]; image != "" && strings.Contains(own, "etcd-wrapper") {
		return image
	}
	return own
}

var minorVersion = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\d{1,3}\.\d{1,3}`) })

// Minor returns MAJOR.MINOR of the first version in a text.
func Minor(text string) string { return minorVersion().FindString(text) }

// MinorOfImage returns the minor version of etcd in an image's tag, or an empty string if the tag has no such version.
func MinorOfImage(image string) string {
	name, _, _ := strings.Cut(path.Base(image), "@")
	// Other tags, such as those of etcd-druid's wrapper, have a version number that is not etcd's.
	if _, tag, _ := strings.Cut(name, ":"); strings.HasPrefix(strings.TrimPrefix(tag, "v"), "3.") {
		return Minor(tag)
	}
	return ""
}
