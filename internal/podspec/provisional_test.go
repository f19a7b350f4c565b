package podspec

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestProvisionalTime(t *testing.T) {
	const short, long = model.ShortProvisionalStart, model.LongProvisionalStart
	const chart = `{env: [{name: ETCD_ON_K8S, value: "yes"}`
	for container, want := range map[string][2]time.Duration{ // The times are those of main-0 and main-2.
		`{command: [etcd, --data-dir=/data/x]}`:     {},
		`{command: [tini, --, etcd]}`:               {},
		`{args: [--data-dir=/data/x]}`:              {},
		`{image: "quay.io/coreos/etcd:v3.6.1"}`:     {},
		`{image: example.com/etcd}`:                 {long, long},
		`{command: [/image/start.sh]}`:              {long, long},
		`{command: [/image/launcher, --name=main]}`: {long, long},

		chart + `]}`: {short, short},
		chart + `, {name: ETCD_ROOT_PASSWORD_FILE, value: /secret}]}`:                        {long, short},
		chart + `, {name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {key: password}}}]}`: {long, short},
		chart + `], envFrom: [secretRef: {}]}`:                                               {long, short},

		script("mkdir -p /data/x; etcd --data-dir=/data/x"):                      {},
		script("if test -e /x; then exec etcd --name=a; fi; exec etcd --name=b"): {},
		script("(sleep 9; etcdctl auth enable) & exec etcd"):                     {},
		script("etcd & sleep 25; kill %1; wait; exec etcd"):                      {long, long},
		script("(exec etcd) & sleep 25; kill %1; wait; exec etcd"):               {long, long},
		script("timeout 25 etcd --data-dir=/data/x; exec etcd"):                  {long, long},
		script("/image/setup.sh; exec etcd"):                                     {long, long},
	} {
		for i, name := range []string{"main-0", "main-2"} {
			pod := podOf(t, container)
			pod.Name = name
			if got := Read(pod).ProvisionalFor; got != want[i] {
				t.Errorf("%s of %s: got %s, want %s", name, container, got, want[i])
			}
		}
	}
}
