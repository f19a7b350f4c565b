// Command krew renders .krew.yaml, the template of the krew manifest, with a release's tag and the checksums of its archives. It reads the
// template from standard input, and writes the manifest to standard output.
package main

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path"
	"strings"
	"text/template"
)

func main() {
	tag := flag.String("tag", "", "the release's tag, such as v0.1.0")
	checksums := flag.String("checksums", "", "file with a SHA-256 and a name of an archive on each line, as sha256sum writes it")
	archive := flag.String("archive", "", "the only archive, instead of --checksums, for 'kubectl krew install --manifest --archive'")
	flag.Parse()
	if err := run(*tag, *checksums, *archive, os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "error: can't render the krew manifest:", err)
		os.Exit(1)
	}
}

func run(tag, checksums, archive string, in io.Reader, out io.Writer) (err error) {
	if tag == "" || (checksums == "") == (archive == "") {
		return errors.New("--tag and either --checksums or --archive are required")
	}
	var sums checksumFunc
	if archive != "" {
		sums, err = sumArchive(archive)
	} else {
		sums, err = readSums(checksums)
	}
	if err != nil {
		return err
	}
	text, err := io.ReadAll(in)
	if err != nil {
		return fmt.Errorf("reading the template: %w", err)
	}
	manifest, err := execute(string(text), tag, sums)
	if err != nil {
		return err
	}
	_, err = io.WriteString(out, manifest)
	return err
}

// checksumFunc returns the SHA-256 of the archive with the given name, or an empty string if the archive is unknown.
type checksumFunc func(name string) string

// sumArchive gives every platform the checksum of one archive. krew reads only the entry of the platform on which krew runs.
func sumArchive(file string) (checksumFunc, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("reading the archive: %w", err)
	}
	sum := fmt.Sprintf("%x", sha256.Sum256(content))
	return func(string) string { return sum }, nil
}

// readSums reads a file in the format of sha256sum.
func readSums(file string) (checksumFunc, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("reading the checksums: %w", err)
	}
	sums := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if fields := strings.Fields(line); len(fields) == 2 {
			sums[strings.TrimPrefix(fields[1], "*")] = fields[0]
		}
	}
	return func(name string) string { return sums[name] }, nil
}

// execute renders a template as krew-release-bot does, but takes the checksums from a file instead of downloading the archives.
func execute(text, tag string, sums checksumFunc) (string, error) {
	funcs := template.FuncMap{"addURIAndSha": func(uri, tag string) (string, error) {
		uri, err := execute(uri, tag, sums)
		if err != nil {
			return "", err
		}
		sum := sums(path.Base(uri))
		if sum == "" {
			return "", fmt.Errorf("there is no checksum of %s", path.Base(uri))
		}
		return fmt.Sprintf("uri: %s\n    sha256: %q", uri, sum), nil
	}}
	tmpl, err := template.New(".krew.yaml").Option("missingkey=error").Funcs(funcs).Parse(text)
	if err != nil {
		return "", err
	}
	var out strings.Builder
	err = tmpl.Execute(&out, map[string]string{"TagName": tag})
	return out.String(), err
}
