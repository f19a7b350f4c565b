package source

import (
	"reflect"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestTemplateSettings(t *testing.T) {
	for fields, want := range map[string]templateSettings{
		`args: [--quota-backend-bytes=1, --quota-backend-bytes, "2"]`:                                                  {quota: 2},
		`args: [--quota-backend-bytes=1, --config-file=/e.yaml]`:                                                       {},
		`args: ["--advertise-client-urls=http://a:1", "--advertise-client-urls=https://[::1]:2,http://b:3"]`:           {clientScheme: "https", clientPort: 2, neverCompacts: true},
		`args: ["--initial-advertise-peer-urls=$(S)://a:1"], env: [{name: S, value: https}]`:                           {peerScheme: "https"},
		`command: [sh, -c, "# --quota-backend-bytes=1\nexec etcd --advertise-client-urls http://$(hostname -f):4001"]`: {clientScheme: "http", clientPort: 4001, neverCompacts: true},
		`args: ["--advertise-client-urls=http://a", --auto-compaction-retention=1h]`:                                   {clientScheme: "http"},
		`args: ["--advertise-client-urls=http://a"], envFrom: [{configMapRef: {name: a}}]`:                             {clientScheme: "http"},
	} {
		var set statefulSetObject
		if err := yaml.Unmarshal([]byte(`spec: {template: {spec: {containers: [{name: etcd, `+fields+`}]}}}`), &set); err != nil {
			t.Fatal(err)
		}
		if got := *set.settings(); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, want %+v", fields, got, want)
		}
	}
}
