package restore

import (
	"path"
	"regexp"
	"strings"
	"sync"
)

// upstream has the images of the etcd project by minor version.
var upstream = map[string]string{
	"3.5": "gcr.io/etcd-development/etcd:v3.5.35",
	"3.6": "gcr.io/etcd-development/etcd:v3.6.16",
	"3.7": "gcr.io/etcd-development/etcd:v3.7.3",
}

// UpstreamImage returns the etcd project's image for a minor version. It returns an empty string if no image of that version is known to restore data.
func UpstreamImage(minor string) string { return upstream[minor] }

// Image is the default image with etcd and etcdutl, for members of that image and minor version. etcd-druid's wrapper has etcd built in, and neither program.
func Image(own, minor string) string {
	if image := upstream[minor]; image != "" && strings.Contains(own, "etcd-wrapper") {
		return image
	}
	return own
}

var minorVersion = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\d{1,3}\.\d{1,3}`) })

// Minor is MAJOR.MINOR of the first version in a text.
func Minor(text string) string { return minorVersion().FindString(text) }

// MinorOfImage is the minor version of etcd that an image's tag names. Empty: it names none.
func MinorOfImage(image string) string {
	name, _, _ := strings.Cut(path.Base(image), "@")
	if _, tag, _ := strings.Cut(name, ":"); strings.HasPrefix(strings.TrimPrefix(tag, "v"), "3.") {
		return Minor(tag)
	}
	return ""
}
