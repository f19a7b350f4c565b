package krew

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/version"
)

// goreleaser has the parts of .goreleaser.yaml that must agree with other files.
type goreleaser struct {
	Builds []struct {
		ID, Main, Binary string
		Goos, Goarch     []string
		Flags, Env       []string
		Ldflags          []string
	}
	Archives []struct {
		IDs             []string `json:"ids"`
		NameTemplate    string   `json:"name_template"`
		Formats         []string
		FormatOverrides []struct {
			Goos    string
			Formats []string
		} `json:"format_overrides"`
	}
	Checksum struct {
		NameTemplate string `json:"name_template"`
	}
}

func readGoreleaser(t *testing.T) (config goreleaser) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(read(t, ".goreleaser.yaml")), &config); err != nil {
		t.Fatal(err)
	}
	if len(config.Builds) != 3 || len(config.Archives) != 1 {
		t.Fatalf(".goreleaser.yaml has %d builds and %d archives, want 3 and 1", len(config.Builds), len(config.Archives))
	}
	return config
}

// archives are the names of a release's archives.
func archives(t *testing.T, tag string) []string {
	t.Helper()
	config := readGoreleaser(t)
	archive := config.Archives[0]
	name, err := template.New("name").Option("missingkey=error").Parse(archive.NameTemplate)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, build := range config.Builds {
		if !slices.Contains(archive.IDs, build.ID) {
			continue
		}
		for _, goos := range build.Goos {
			formats := archive.Formats
			for _, o := range archive.FormatOverrides {
				if o.Goos == goos {
					formats = o.Formats
				}
			}
			for _, arch := range build.Goarch {
				var out bytes.Buffer
				if err := name.Execute(&out, map[string]any{"Env": map[string]string{"VERSION": tag}, "Os": goos, "Arch": arch}); err != nil {
					t.Fatal(err)
				}
				names = append(names, out.String()+"."+formats[0])
			}
		}
	}
	return names
}

// TestSameBuild: a release has what 'make build' builds, with the same flags, and stripped.
func TestSameBuild(t *testing.T) {
	makefile := readMakefiles(t)
	if !regexp.MustCompile(`(?m)^LDFLAGS := -s -w `).MatchString(makefile) {
		t.Error("Makefile: LDFLAGS does not strip the binaries")
	}
	for line := range strings.Lines(makefile) {
		if strings.Contains(line, "go build") && strings.Contains(line, "./cmd/") && !strings.Contains(line, "LDFLAGS)") {
			t.Errorf("Makefile builds without LDFLAGS: %s", line)
		}
	}
	programs, err := filepath.Glob(filepath.Join(root, "cmd", "*"))
	if err != nil {
		t.Fatal(err)
	}
	built := map[string]bool{}
	for _, b := range readGoreleaser(t).Builds {
		built[b.Binary] = true
		if b.Main != "./cmd/"+b.Binary || !slices.Equal(b.Ldflags, []string{"{{ .Env.LDFLAGS }}"}) || len(b.Flags)+len(b.Env) > 0 {
			t.Errorf(".goreleaser.yaml builds %s in another way than the Makefile: %+v", b.ID, b)
		}
	}
	for _, program := range programs {
		if !built[filepath.Base(program)] {
			t.Errorf(".goreleaser.yaml does not build %s", program)
		}
	}
}

// TestReleaseNames: the Makefile, the workflow and the docs use the names that files and images have.
func TestReleaseNames(t *testing.T) {
	checksums := strings.ReplaceAll(readGoreleaser(t).Checksum.NameTemplate, "{{ .Env.VERSION }}", "$(VERSION)")
	if !strings.Contains(readMakefiles(t), "dist/"+checksums) {
		t.Errorf("Makefile does not read %s", checksums)
	}
	script := read(t, "config/samples/ci/install-etcdmember.sh")
	for _, name := range []string{archives(t, "${version}")[0], strings.ReplaceAll(readGoreleaser(t).Checksum.NameTemplate, "{{ .Env.VERSION }}", "${version}")} {
		if !strings.Contains(script, name) {
			t.Errorf("config/samples/ci/install-etcdmember.sh does not install %s", name)
		}
	}
	workflow := read(t, ".github/workflows/release.yaml")
	for _, want := range []string{
		"for image in agent controller plugin;", `"dist/images/$image" "$PACKAGES/$image:`,
		"subject-name: ${{ env.PACKAGES }}/agent", "subject-name: ${{ env.PACKAGES }}/controller",
		"subject-name: ${{ env.PACKAGES }}/plugin",
	} {
		if !strings.Contains(workflow, want) {
			t.Errorf("the workflow does not push and attest all images, because it lacks %s", want)
		}
	}
	if strings.Contains(workflow, "ghcr.io/etcdmember") {
		t.Error("the workflow works only for the owner etcdmember")
	}
}

// TestOtherOwner checks that the Makefile and the programs derive the same images from the repository that builds them.
func TestOtherOwner(t *testing.T) {
	defer func(repository string) { version.Repository = repository }(version.Repository)
	version.Repository = "Some-Team/etcd-tool"
	t.Setenv("GITHUB_REPOSITORY", version.Repository)
	show := `show: ; @echo '$(LDFLAGS)'; $(FOR_OWNER) .krew.yaml config/chart/Chart.yaml config/chart/values.yaml`
	cmd := exec.Command("make", "-C", "../..", "-f", "Makefile", "-f", "-", "show")
	cmd.Stdin = strings.NewReader(show)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for text, want := range map[string]bool{
		"version.Repository=Some-Team/etcd-tool ":              true,
		"https://github.com/Some-Team/etcd-tool/releases/":     true,
		"repository: ghcr.io/some-team/agent":                  true,
		"repository: " + version.ImageRepository("controller"): true,
		"https://github.com/etcdmember":                        false,
		"ghcr.io/etcdmember":                                   false,
	} {
		if strings.Contains(string(out), text) != want {
			t.Errorf("the release contains %q: got %t, want %t", text, !want, want)
		}
	}
}

// readMakefiles returns the rules that build the programs and a release.
func readMakefiles(t *testing.T) string {
	t.Helper()
	return read(t, "Makefile") + read(t, "hack/make/release.mk")
}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
