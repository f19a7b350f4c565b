package explore

import (
	"bytes"
	_ "embed"
	"fmt"
	"maps"
	"strings"
	"text/template"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"
)

// The name of the StatefulSet, the Service and the ConfigMap in every scenario.
const (
	setName = "e"
	setRef  = "sts/" + setName
)

func podName(ordinal int) string   { return fmt.Sprint(setName, "-", ordinal) }
func claimName(ordinal int) string { return "data-" + podName(ordinal) }

// storage is what a PVC requests.
type storage struct {
	Class     string
	MiB       int64
	Annotated bool
}

func storageOf(c *corev1.PersistentVolumeClaim) storage {
	return storage{*c.Spec.StorageClassName, c.Spec.Resources.Requests.Storage().Value() >> 20, c.Annotations["example.com/encrypted"] != ""}
}

// manifest is the owner's desired state of the cluster.
type manifest struct {
	Cluster
	Namespace, Image, AgentImage string
	OwnerUID                     types.UID
	Replicas, Revision, QuotaMiB int
	Template                     storage
	Rotated, KeepsClaims         bool
	// Ordered sets podManagementPolicy OrderedReady, and PullsAlways sets imagePullPolicy Always.
	Ordered, PullsAlways bool
	// Founder names a pod that bootstraps a separate cluster when starting on an empty volume.
	Founder string
	// Mistakes replace settings of etcd.
	Mistakes map[string]any
}

//go:embed statefulset.yaml.tmpl
var setText string

var setTemplate = template.Must(template.New("set").Funcs(template.FuncMap{
	"variable": func(flag string) string { return "ETCD_" + strings.ToUpper(strings.ReplaceAll(flag, "-", "_")) },
}).Parse(setText))

func (m manifest) scheme(port int) string {
	if (m.Has("tls", "druid") && port == 2379) || (m.Has("peer-tls") && port == 2380) {
		return "https"
	}
	return "http"
}

func (m manifest) url(pod string, port int) string {
	service := setName
	if m.Has("druid") {
		service += "-peer"
	}
	return fmt.Sprintf("%s://%s.%s.%s.svc:%d", m.scheme(port), pod, service, m.Namespace, port)
}

// Endpoints are the client URLs, by ordinal.
func (m manifest) Endpoints() (urls []string) {
	for i := range m.Members {
		urls = append(urls, m.url(podName(i), 2379))
	}
	return urls
}

// Settings returns the etcd settings of a pod, keyed by flag name.
func (m manifest) Settings(pod string) map[string]any {
	var peers []string
	for i := range m.Members {
		peers = append(peers, podName(i)+"="+m.url(podName(i), 2380))
	}
	if pod == m.Founder {
		peers = []string{pod + "=" + m.url(pod, 2380)}
	}
	dir := "/data/etcd"
	if m.Has("data-off-volume") {
		dir = "/var/lib/etcd"
	}
	settings := map[string]any{
		"name": pod, "data-dir": dir, "quota-backend-bytes": m.QuotaMiB << 20,
		"listen-client-urls": m.scheme(2379) + "://0.0.0.0:2379", "advertise-client-urls": m.url(pod, 2379),
		"listen-peer-urls": m.scheme(2380) + "://0.0.0.0:2380", "initial-advertise-peer-urls": m.url(pod, 2380),
		"initial-cluster": strings.Join(peers, ","), "initial-cluster-state": "new",
		"heartbeat-interval": 250, "election-timeout": 2000, "listen-metrics-urls": "http://0.0.0.0:2381",
	}
	if m.Has("agents") {
		delete(settings, "initial-cluster")
		delete(settings, "initial-cluster-state")
		// As in an older cluster, a member that rejoins gets the leader's database, and not its whole log.
		settings["snapshot-count"], settings["snapshot-catchup-entries"] = 20, 10
	}
	maps.Copy(settings, m.Mistakes)
	security := map[string]any{"cert-file": "/tls/tls.crt", "key-file": "/tls/tls.key", "trusted-ca-file": "/tls/ca.crt", "client-cert-auth": true}
	if m.Has("tls") && m.Has("config-file") {
		settings["client-transport-security"] = security
	} else if m.Has("tls") {
		maps.Copy(settings, security)
	}
	if m.Has("peer-tls") {
		for name, value := range security {
			settings["peer-"+name] = value
		}
	}
	return settings
}

func (m manifest) configMap() *corev1.ConfigMap {
	c := &corev1.ConfigMap{Name: setName, Data: map[string]string{}}
	for i := range m.Members {
		text, _ := yaml.Marshal(m.Settings(podName(i))) // strings and numbers can't fail
		c.Data[podName(i)+".yaml"] = string(text)
	}
	return c
}

// render returns the StatefulSet as text and as an object.
func (m manifest) render() ([]byte, *appsv1.StatefulSet, error) {
	var text bytes.Buffer
	if err := setTemplate.Execute(&text, m); err != nil {
		return nil, nil, err
	}
	set := &appsv1.StatefulSet{}
	return text.Bytes(), set, yaml.UnmarshalStrict(text.Bytes(), set)
}
