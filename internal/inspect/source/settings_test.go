package source

import (
	"cmp"
	"reflect"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestTemplateSettings(t *testing.T) {
	for fields, want := range map[string]templateSettings{
		`args: [--quota-backend-bytes=1, --quota-backend-bytes, "2"]`:                                                  {quota: 2},
		`args: [--quota-backend-bytes=1, --config-file=/e.yaml]`:                                                       {},
		`args: ["--advertise-client-urls=http://a:1", "--advertise-client-urls=https://[::1]:2,http://b:3"]`:           {access: model.Access{Port: 2, TLS: true, TLSKnown: true}, neverCompacts: true},
		`args: ["--initial-advertise-peer-urls=$(S)://a:1"], env: [{name: S, value: https}]`:                           {peerScheme: "https"},
		`command: [sh, -c, "# --quota-backend-bytes=1\nexec etcd --advertise-client-urls http://$(hostname -f):4001"]`: {access: model.Access{Port: 4001, TLSKnown: true}, neverCompacts: true},
		`args: ["--advertise-client-urls=http://a", --auto-compaction-retention=1h]`:                                   {access: model.Access{TLSKnown: true}},
		`args: ["--advertise-client-urls=http://a"], envFrom: [{configMapRef: {name: a}}]`:                             {access: model.Access{TLSKnown: true}},
	} {
		var set statefulSetObject
		if err := yaml.Unmarshal([]byte(`spec: {template: {spec: {containers: [{name: etcd, `+fields+`}]}}}`), &set); err != nil {
			t.Fatal(err)
		}
		want.access.Port = cmp.Or(want.access.Port, access.DefaultClientPort)
		if got := *set.settings(); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, want %+v", fields, got, want)
		}
	}
}
