package shapes

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"embed"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"text/template"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
	"github.com/etcdmember/kubectl-etcdmember/test/lowcpu"
)

//go:embed manifests/*.yaml
var manifests embed.FS

// asHelm are kubectl's flags for applying as Helm 4 does.
var asHelm = []string{"--server-side", "--field-manager=helm"}

func (c *Cluster) startPlain(t *testing.T) {
	c.Name, c.Service = "etcd", "etcd"
	c.claimTemplates, c.dbPath = []string{"etcd-data"}, "member/snap/db"
	c.install(t, manifest{file: "plain.yaml", image: c.Lab.Image(t, "etcd:"+lab.Etcd37)})
}

func (c *Cluster) startOdd(t *testing.T) {
	c.Name, c.Service, c.Container, c.Log = "store", "store-members", "server", c.Storage
	c.firstOrdinal, c.claimTemplates, c.dbPath = 1, []string{"state", "journal"}, "etcd/POD.etcd/member/snap/db"
	c.install(t, manifest{file: "odd.yaml", image: c.Lab.Image(t, "etcd:"+lab.Etcd35), flags: []string{"--server-side"}})
}

func (c *Cluster) startTLS(t *testing.T) {
	c.Name, c.Service = "tenant-etcd", "tenant-etcd"
	c.domain, c.claimTemplates, c.dbPath = "svc.cluster.local", []string{"data"}, "member/snap/db"
	c.issueCertificates(t)
	c.install(t, manifest{file: "tls.yaml", image: c.Lab.Image(t, "etcd:"+lab.Etcd36), flags: asHelm})

	// The original chart enables authentication in a post-install hook.
	c.WaitReady(t)
	client := c.Client(t)
	waitFor(t, "authentication is on", func(ctx context.Context) error {
		_, err := client.UserAddWithOptions(ctx, "root", "", &clientv3.UserAddOptions{NoPassword: true})
		if err == nil || errors.Is(err, rpctypes.ErrUserAlreadyExist) {
			_, err = client.UserGrantRole(ctx, "root", "root")
		}
		if err == nil {
			_, err = client.AuthEnable(ctx)
		}
		return err
	})
}

func (c *Cluster) issueCertificates(t *testing.T) {
	c.Secrets = []string{c.Name + "-certs", c.Name + "-root-client-certs"}
	ca := e2e.MustGet[*pki.Authority](t)(pki.NewAuthority("etcd-ca"))
	var names []string
	for _, pod := range c.Pods() {
		names = append(names, c.Host(pod))
	}
	issue := func(s pki.Subject) pki.Pair { return e2e.MustGet[pki.Pair](t)(ca.Issue(s)) }
	server := issue(pki.Subject{CommonName: "etcd", Names: names, Server: true, Client: true})
	peer := issue(pki.Subject{CommonName: "etcd", Names: names, Server: true, Client: true})
	root := issue(pki.Subject{CommonName: "root", Client: true})
	c.createSecret(t, c.Secrets[0], corev1.SecretTypeOpaque, map[string][]byte{
		"ca.crt": ca.Cert, "ca.key": ca.Key, "server.pem": server.Cert, "server-key.pem": server.Key, "peer.pem": peer.Cert, "peer-key.pem": peer.Key,
	})
	c.createSecret(t, c.Secrets[1], corev1.SecretTypeTLS, map[string][]byte{corev1.TLSCertKey: root.Cert, corev1.TLSPrivateKeyKey: root.Key})
	c.tls = &tls.Config{RootCAs: ca.Pool(), Certificates: []tls.Certificate{e2e.MustGet[tls.Certificate](t)(root.TLS())}}
}

func (c *Cluster) startChart(t *testing.T) {
	c.Name, c.Service, c.Password = "test-etcd", "test-etcd-headless", cmp.Or(c.Password, PasswordFile)
	c.domain, c.claimTemplates, c.dbPath = "svc.cluster.local", []string{"data"}, "data/member/snap/db"
	c.createChartSecrets(t)
	c.createSnapshotVolume(t)
	c.install(t, chart{image: c.Lab.Image(t, "scripted-etcd")})
	if c.Password == NoPassword {
		return
	}
	waitFor(t, "the start script has turned authentication on", func(ctx context.Context) error {
		return c.with(ctx, c.Pods()[0], func(ctx context.Context, client *clientv3.Client) error {
			s, err := client.AuthStatus(ctx)
			if err == nil && !s.Enabled {
				err = e2e.ErrNotYet
			}
			return err
		})
	})
}

func (c *Cluster) createChartSecrets(t *testing.T) {
	key, _, err := pki.NewSigningKey()
	e2e.NoError(t, err)
	c.createSecret(t, c.Name+"-jwt-token", corev1.SecretTypeOpaque, map[string][]byte{"jwt-token.pem": key})
	if c.Password != NoPassword {
		c.RootPassword, c.Secrets = cmp.Or(c.RootPassword, rand.Text()), []string{c.Name}
		c.createSecret(t, c.Name, corev1.SecretTypeOpaque, map[string][]byte{"etcd-root-password": []byte(c.RootPassword)})
	}
}

func (c *Cluster) install(t *testing.T, o owner) {
	t.Helper()
	c.owner = o
	e2e.NoError(t, o.reconcile(t, c))
}

func (c *Cluster) createSecret(t *testing.T, name string, kind corev1.SecretType, data map[string][]byte) {
	t.Helper()
	secret := &corev1.Secret{Name: name, Type: kind, Data: data}
	_, err := c.Lab.Client().CoreV1().Secrets(c.Namespace).Create(t.Context(), secret, metav1.CreateOptions{})
	e2e.NoError(t, err)
}

// manifest is an owner who applies a file.
type manifest struct {
	file, image string
	flags       []string
}

func (m manifest) reconcile(t *testing.T, c *Cluster) error {
	return c.apply(t, render(t, m.file, struct {
		*Cluster
		Class, Size, Image string
		Env                []corev1.EnvVar
	}{c, c.Storage.Class, c.Storage.Size, m.image, lowcpu.PodEnv()}), m.flags...)
}

// chart is an owner that behaves like Helm.
type chart struct{ image string }

func (h chart) reconcile(t *testing.T, c *Cluster) error {
	values := e2e.MustGet[[]byte](t)(json.Marshal(map[string]any{
		"image": h.image, "replicaCount": c.Replicas(), "password": c.Password, "preStop": c.PreStop, "extraEnv": lowcpu.PodEnv(),
		"disasterRecovery": c.DisasterRecovery, "provisionalSeconds": int(c.Provisional.Seconds()), "loopback": c.Loopback,
		"persistence": map[string]string{"storageClass": c.Storage.Class, "size": c.Storage.Size},
	}))
	engine := exec.CommandContext(t.Context(), "go", "run", "./template", e2e.RepoPath("test/shapes/manifests/chart"), c.Namespace, "1.0.0", "v1.36.0")
	var stderr bytes.Buffer
	engine.Dir, engine.Stdin, engine.Stderr = e2e.RepoPath("hack/tools/helm"), bytes.NewReader(values), &stderr
	objects, err := engine.Output()
	if err != nil {
		t.Fatalf("rendering the chart: %v\n%s", err, &stderr)
	}
	release := strings.TrimSuffix(c.Name, "-etcd") // the engine always uses the release name "test"
	return c.apply(t, []byte(strings.NewReplacer("test-etcd", c.Name, "instance: test", "instance: "+release).Replace(string(objects))), asHelm...)
}

func render(t *testing.T, file string, values any) []byte {
	t.Helper()
	var out bytes.Buffer
	e2e.NoError(t, template.Must(template.ParseFS(manifests, "manifests/"+file)).Execute(&out, values))
	return out.Bytes()
}

func (c *Cluster) apply(t *testing.T, objects []byte, flags ...string) error {
	t.Helper()
	file := filepath.Join(t.TempDir(), "objects.yaml")
	e2e.NoError(t, os.WriteFile(file, objects, 0o600))
	_, err := c.Lab.TryKubectl(t.Context(), append([]string{"apply", "-n", c.Namespace, "-f", file}, flags...)...)
	return err
}
