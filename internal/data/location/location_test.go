package location

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

var all = []Kind{File, Stream, Claim, Bucket, Backup, Member, Archive, Auto}

func TestParse(t *testing.T) {
	for text, want := range map[string]Location{
		"main.db": {File, "", "main.db"}, "file=main.db": {File, "", "main.db"}, "file=pvc/x": {File, "", "pvc/x"}, "./backup": {File, "", "./backup"},
		`C://main.db`: {File, "", `C://main.db`}, "-": {Kind: Stream}, "backup": {Kind: Backup}, "auto": {Kind: Auto},
		"member=main-0": {Member, "main-0", ""}, "archive=pvc-1": {Archive, "pvc-1", ""},
		"pvc/backups": {Claim, "backups", ""}, "pvc/backups/etcd/main/": {Claim, "backups", "etcd/main"}, "pvc/backups/../../etc/pki": {Claim, "backups", "etc/pki"},
		"s3://backups": {Bucket, "backups", ""}, "S3://backups//a/b.db": {Bucket, "backups", "a/b.db"},
		"": {}, "file=": {}, "member=": {}, "pvc/": {}, "s3://": {}, "s3://b": {}, "s3:/backups": {}, "s3://host:9000/backups": {}, "gs://backups": {}, "file:///x": {},
	} {
		if got, err := Parse(text, all...); got != want || (err == nil) != (want.Kind != "") {
			t.Errorf("%q: %+v, %v", text, got, err)
		}
	}
	if got, err := Parse("auto", File, Claim); err != nil || got != (Location{File, "", "auto"}) {
		t.Errorf("where auto has no meaning: %+v, %v", got, err)
	}
}

// TestParseProperties: a location is read back from its text, its path leads nowhere else, and a URL is a file only with file=.
func TestParseProperties(t *testing.T) {
	pieces := []string{"s3://", "gs://", "pvc/", "file=", "member=", "archive=", "backup", "auto", "-", "/", "/", "..", ".", "abc", "x.db", ":", "@", "?", " ", "\x1b", "ü"}
	random, kinds := seeds.Rand(t), map[Kind]bool{}
	for range 50_000 {
		text := ""
		for range 1 + random.IntN(6) {
			text += pieces[random.IntN(len(pieces))]
		}
		l, err := Parse(text, all...)
		if err != nil {
			if strings.Contains(err.Error(), "@") {
				t.Fatalf("%q is repeated: %v", text, err)
			}
			continue
		}
		kinds[l.Kind] = true
		if again, err := Parse(l.String(), all...); again != l {
			t.Fatalf("%q is %+v, but %q is %+v, %v", text, l, l, again, err)
		}
		if l.Kind == File && url.MatchString(text) {
			t.Fatalf("%q is a file", text)
		}
		if l.Kind != Claim && l.Kind != Bucket {
			continue
		}
		if parts := strings.Split(l.Path, "/"); l.Path != "" && (slices.Contains(parts, "..") || slices.Contains(parts, "")) {
			t.Fatalf("%q has path %q", text, l.Path)
		}
		if dir, file := l.Split(); dir.Join(file) != l {
			t.Fatalf("%+v is split into %+v and %q", l, dir, file)
		}
	}
	if len(kinds) != len(all) {
		t.Errorf("only %v were drawn", kinds)
	}
}

func TestServer(t *testing.T) {
	for endpoint, want := range map[string]string{
		"": "https://s3.amazonaws.com", "s3.test:9000": "https://s3.test:9000", "http://[::1]:9000/": "http://[::1]:9000",
		"https://s3.test/backups": "", "https://id:key@s3.test": "", "ftp://s3.test": "", "https://": "", "https://s3.test?x": "",
	} {
		if got, err := (S3{Endpoint: endpoint}).Server(); (err == nil) != (want != "") || (err == nil && got.String() != want) {
			t.Errorf("%q: %v, %v", endpoint, got, err)
		}
	}
}
