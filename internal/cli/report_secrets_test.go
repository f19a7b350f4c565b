package cli

import (
	"encoding/base64"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// identity are the fields that name something, which a report keeps.
var identity = []string{
	"apiVersion", "kind", "name", "namespace", "uid", "generateName", "resourceVersion", "nodeName", "claimName", "volumeName", "storageClass", "storageClassName",
	"image", "imageID", "containerID", "hostIP", "podIP", "ip", "serviceName", "serviceAccountName", "secretName", "holderIdentity", "id", "node", "driver", "etcdName", "volumeHandle",
}

// planter hides secrets in decoded objects.
type planter struct {
	random  *rand.Rand
	share   float64
	secrets []string
}

// hide returns a text with a new secret, in one of the forms in which secrets occur.
func (p *planter) hide() string {
	n := len(p.secrets)
	if n%5 == 0 { // digits are recognised only by what is beside them
		secret := fmt.Sprint(p.random.Uint64() | 1<<50)
		p.secrets = append(p.secrets, secret)
		forms := []string{"login -p %s", "unseal key 1: %s", `{"secret": {"value": %s}}`, "the password of root is %s"}
		return fmt.Sprintf(forms[p.random.IntN(len(forms))], secret)
	}
	secret := fmt.Sprintf("Zq%d/x+%%vK%d=", n, p.random.Uint64())
	if n%3 == 0 { // passwords can be letters only
		secret = "zqplanted" + strings.Map(func(r rune) rune { return r - '0' + 'g' }, fmt.Sprint(p.random.Uint64()))
	}
	p.secrets = append(p.secrets, secret)
	forms := []string{
		"%s", "--root-password=%s", "failed to log in as root with %s", `{"password":"%s","spec":{"user":"root"}}`, "password: %s",
		"-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n", "token=%s&version=1", "Authorization: Bearer %s", `put key:"/registry/secrets/ns/%s" value:"x"`,
	}
	switch form := p.random.IntN(len(forms) + 3); form {
	case len(forms):
		return "postgres://root:" + url.QueryEscape(secret) + "@db.example:5432/x"
	case len(forms) + 1:
		return base64.StdEncoding.EncodeToString([]byte(secret))
	case len(forms) + 2:
		return "https://bucket.example/snapshots?signature=" + url.QueryEscape(secret)
	default:
		return fmt.Sprintf(forms[form], secret)
	}
}

// plant replaces some of the strings, and adds fields.
func (p *planter) plant(field string, v any) any {
	switch v := v.(type) {
	case string:
		if !slices.Contains(identity, field) && p.random.Float64() < p.share {
			return p.hide()
		}
	case []any:
		for i := range v {
			v[i] = p.plant(field, v[i])
		}
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			if namesNodeOfVolume := field == "nodeAffinity" && name == "required"; !namesNodeOfVolume {
				v[name] = p.plant(name, v[name])
			}
		}
		if p.random.Float64() < p.share {
			v["extra"+p.hide()] = p.hide()
		}
	}
	return v
}

// TestReportHasNoSecrets plants secrets in random places of real objects. Neither they nor their encoded forms are in any file of the report.
func TestReportHasNoSecrets(t *testing.T) {
	const others = `
apiVersion: v1
kind: Secret
metadata: {name: s, namespace: shoot--lab--a}
data: {a: zqsecret}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: etcd-main, namespace: shoot--lab--a}
data: {a: zqsecret}
`
	seed := seeds.One(t)
	for i, share := range []float64{0.05, 0.3} {
		p := &planter{random: rand.New(rand.NewPCG(seed, uint64(i))), share: share, secrets: []string{"zqsecret"}}
		var planted strings.Builder
		for _, text := range append(strings.Split(string(readFile(t, objectsOf("03a-member-cut-80s"))), "\n---\n"), aRunningPod) {
			var o map[string]any
			if err := yaml.Unmarshal([]byte(strings.TrimSuffix(text, "---\n")), &o); err != nil {
				t.Fatal(err)
			}
			out, err := yaml.Marshal(p.plant("", o))
			if err != nil {
				t.Fatal(err)
			}
			planted.WriteString("---\n" + string(out))
		}
		dir := t.TempDir()
		from, to := filepath.Join(dir, "from.yaml"), filepath.Join(dir, "to.tar.gz")
		if err := os.WriteFile(from, []byte(planted.String()+"---"+others), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := here(t, "report", "-f", from, "--to", to, "--now", "2026-12-01T03:39:20Z"); got.code != 0 {
			t.Fatalf("seed %d: exit code %d: %s", seed, got.code, got.stderr)
		}
		if len(p.secrets) < 30 {
			t.Fatalf("only %d secrets were planted", len(p.secrets))
		}
		for name, text := range unpack(t, readFile(t, to)) {
			for _, secret := range p.secrets {
				for _, form := range []string{secret, url.QueryEscape(secret), base64.StdEncoding.EncodeToString([]byte(secret)), strings.TrimRight(secret, "=")} {
					if at := strings.Index(text, form); at >= 0 {
						t.Errorf("seed %d, share %g: %s has %q: %.200s", seed, share, name, form, text[max(0, at-80):])
					}
				}
			}
		}
	}
}
