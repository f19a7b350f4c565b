// Package location reads the arguments of --to and --from, which say where a cluster's data is saved or taken from. It does no I/O.
package location

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Kind is a form of location, as help texts write it.
type Kind string

// These are the kinds of location. Each command accepts a subset.
const (
	File    Kind = "FILE"
	Stream  Kind = "-"
	Claim   Kind = "pvc/NAME[/PATH]"
	Bucket  Kind = "s3://BUCKET[/PATH]"
	Backup  Kind = "backup"
	Member  Kind = "member=NAME"
	Archive Kind = "archive=NAME"
	Auto    Kind = "auto"
)

// Location is a place with a cluster's data.
type Location struct {
	Kind Kind
	// Name is the name of the PVC, bucket, member or archive.
	Name string
	// Path is the local file, or a path on the PVC or in the bucket. A path on a PVC or in a bucket never leads outside, and has no slash
	// at either end.
	Path string
}

var (
	// url requires at least two characters before the colon, because a single letter is a Windows drive.
	url        = regexp.MustCompile(`^([a-zA-Z][a-zA-Z0-9+.-]+)://`)
	bucketName = regexp.MustCompile(`^[a-zA-Z0-9][a-zA-Z0-9._-]{1,61}[a-zA-Z0-9]$`)
)

// Parse reads a location of one of the given kinds. Text that matches no other kind is a file, and file=PATH is always a file. Errors do
// not repeat a URL, which may contain credentials.
func Parse(text string, kinds ...Kind) (Location, error) {
	l, err := parse(text)
	if err != nil {
		return Location{}, fmt.Errorf("%w: want %s", err, join(kinds))
	}
	if slices.Contains(kinds, l.Kind) {
		return l, nil
	}
	if slices.Contains(kinds, File) && slices.Contains([]Kind{Auto, Member, Archive}, l.Kind) {
		return Location{Kind: File, Path: text}, nil // scripts may have such names in --to
	}
	return Location{}, fmt.Errorf("%s does not work here: want %s", text, join(kinds))
}

func parse(text string) (Location, error) {
	for _, word := range []Kind{Stream, Backup, Auto} {
		if text == string(word) {
			return Location{Kind: word}, nil
		}
	}
	if m := url.FindStringSubmatch(text); m != nil {
		return parseURL(strings.ToLower(m[1]), text[len(m[0]):])
	}
	l := Location{Kind: File, Path: text}
	if file, is := strings.CutPrefix(text, "file="); is {
		l.Path = file
	} else if name, is := strings.CutPrefix(text, "member="); is {
		l = Location{Kind: Member, Name: name}
	} else if name, is := strings.CutPrefix(text, "archive="); is {
		l = Location{Kind: Archive, Name: name}
	} else if rest, is := strings.CutPrefix(text, "pvc/"); is {
		if l = within(Claim, rest); l.Name == "" {
			return l, errors.New("the name of the PVC is missing")
		}
	} else if strings.HasPrefix(text, "s3:") {
		return l, errors.New("the URL lacks the two slashes before its bucket")
	}
	if l.Name == "" && l.Path == "" {
		return l, errors.New("the name is empty")
	}
	return l, nil
}

func parseURL(scheme, rest string) (Location, error) {
	l := within(Bucket, rest)
	switch {
	case scheme == "http" || scheme == "https":
		return l, fmt.Errorf("%s:// is not supported (the address of an S3 server belongs in --s3-endpoint)", scheme)
	case scheme != "s3":
		return l, fmt.Errorf("%s:// is not supported", scheme)
	case strings.ContainsAny(l.Name, ":@") || strings.Contains(rest, "?"):
		return l, errors.New("an s3:// URL takes no credentials, server or options (see --s3-secret and --s3-endpoint)")
	case !bucketName.MatchString(l.Name):
		return l, errors.New("a bucket's name must have 3 to 63 letters, digits, dots or hyphens")
	}
	return l, nil
}

func within(kind Kind, text string) Location {
	name, rest, _ := strings.Cut(text, "/")
	return Location{Kind: kind, Name: name, Path: path.Join("/", rest)[1:]}
}

func join(kinds []Kind) string {
	words := make([]string, len(kinds))
	for i, kind := range kinds {
		words[i] = string(kind)
	}
	if last := len(words) - 1; last > 0 {
		return strings.Join(words[:last], ", ") + " or " + words[last]
	}
	return strings.Join(words, "")
}

// String formats the location so that Parse returns the same location.
func (l Location) String() string {
	switch l.Kind {
	case Claim:
		return "pvc/" + strings.TrimSuffix(l.Name+"/"+l.Path, "/")
	case Bucket:
		return "s3://" + strings.TrimSuffix(l.Name+"/"+l.Path, "/")
	case Member:
		return "member=" + l.Name
	case Archive:
		return "archive=" + l.Name
	case File:
		if plain, err := parse(l.Path); err != nil || plain != l {
			return "file=" + l.Path
		}
		return l.Path
	default:
		return string(l.Kind)
	}
}

// Split returns the directory and the snapshot's file name of a location on a PVC or in a bucket. Only a name that ends in .db counts as a
// snapshot.
func (l Location) Split() (dir Location, file string) {
	if path.Ext(l.Path) == ".db" {
		return l.Parent()
	}
	return l, ""
}

// Parent is Split for a location that is known to be a file.
func (l Location) Parent() (dir Location, file string) {
	l.Path, file = path.Split(l.Path)
	l.Path = strings.TrimSuffix(l.Path, "/")
	return l, file
}

// Join returns the location of a file in the directory l.
func (l Location) Join(file string) Location {
	l.Path = path.Join(l.Path, file)
	return l
}
