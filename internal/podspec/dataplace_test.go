package podspec

import (
	"cmp"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestDataPlace(t *testing.T) {
	const (
		onClaim  = `{command: [etcd, --data-dir=/data]}`
		offClaim = `{command: [etcd, --data-dir=/tmp]}`
		hidden   = `{command: [/start.sh]}`
		annotate = "kubectl annotate sts main -n etcd --overwrite etcdmember.github.io/etcd-flags="
	)
	for name, c := range map[string]struct {
		// next is like running if it is empty. unknown is the end of that text.
		running, next, annotation, ephemeral, unknown string
	}{
		"on a claim":         {running: onClaim},
		"by the entrypoint":  {running: `{env: [{name: ETCD_DATA_DIR, value: /data/db}]}`},
		"the agent":          {running: `{command: [/agent/etcdmember-agent, run, --, etcd, --data-dir=/data]}`},
		"configuration file": {running: `{args: [--config-file, "/files/$(POD).yaml"]}`},
		"a mount below":      {running: `{command: [etcd, --data-dir=/d], volumeMounts: [{name: data, mountPath: /d/member}]}`},
		"mounted elsewhere":  {running: onClaim, next: `{command: [etcd, --data-dir=/d], volumeMounts: [{name: data, mountPath: /d}]}`},
		"the file overrides": {
			running:   `{command: [etcd, --data-dir=/data, --config-file=/files/bare.yaml], workingDir: /w}`,
			ephemeral: "pod main-2 has its database in /w/bare.etcd, which is on none of its PVCs",
		},
		"the log": {running: `{command: [etcd, --data-dir=/data, --wal-dir=/files]}`, ephemeral: "pod main-2 has its WAL in /files, which is on none of its PVCs"},
		"no pod":  {next: offClaim, ephemeral: "the replacement pod of main-2 has its database in /tmp, which is on none of its PVCs"},
		"a corrected template": {
			running: offClaim, next: onClaim,
			ephemeral: "pod main-2 has its database in /tmp outside its PVCs, but the replacement pod would look in /member/snap on PVC data-main-2",
		},
		"moved, with an old annotation": {
			running: script("etcd --data-dir=/data"), next: script("etcd --data-dir=/tmp"), annotation: "--data-dir=/data",
			ephemeral: "pod main-2 has its database in /member/snap on PVC data-main-2, but the replacement pod would look in /tmp outside its PVCs",
		},
		"moved from the annotated place": {
			running: hidden, next: onClaim, annotation: "--data-dir=/data/db",
			ephemeral: "pod main-2 has its database in /db/member/snap on PVC data-main-2, but the replacement pod would look in /member/snap on PVC data-main-2",
		},
		"a wrong annotation":   {running: offClaim, annotation: "--data-dir=/data", ephemeral: "pod main-2 has its database in /tmp, which is on none of its PVCs"},
		"a link, annotated":    {running: script("ln -s /data /d; etcd --data-dir=/d"), annotation: "--data-dir=/data"},
		"hidden, annotated":    {running: hidden, annotation: "--data-dir=/data/$(HOSTNAME)"},
		"hidden":               {running: hidden, next: onClaim, unknown: annotate + "'--data-dir=DIR' --field-manager=etcdmember"},
		"the placeholder kept": {running: hidden, annotation: "--data-dir=DIR --name a'b", unknown: annotate + `'--name a'\''b --data-dir=DIR' --field-manager=etcdmember`},
	} {
		annotated := func(container string) *Pod {
			if container == "" {
				return nil
			}
			p := podOf(t, container)
			p.Set.Annotations = map[string]string{v1alpha1.AnnotationEtcdFlags: c.annotation}
			return &p
		}
		got := DataPlace(annotated(c.running), *annotated(cmp.Or(c.next, c.running)))
		if got.Ephemeral != c.ephemeral || !strings.HasSuffix(got.Unknown, c.unknown) || (got.Unknown == "") != (c.unknown == "") {
			t.Errorf("%s: got %+v, want %q, %q", name, got, c.ephemeral, c.unknown)
		}
	}
}

// TestNextPodIsJudged: a locked database proves only what the running pod uses.
func TestNextPodIsJudged(t *testing.T) {
	named, hidden := podOf(t, `{command: [etcd, --data-dir=/data/db]}`), podOf(t, `{command: [/start.sh]}`)
	if got := DataPlace(&named, hidden); !strings.HasSuffix(got.Ephemeral, "etcd-flags='--data-dir=DIR' --field-manager=etcdmember") {
		t.Errorf("a template that hides the directory: %+v", got)
	}
	if a, b := WALDir(named), WALDir(podOf(t, `{command: [etcd, --data-dir=/data, --wal-dir=/log]}`)); a != "/db/member/wal" || b != "" {
		t.Errorf("the WAL is looked for in %q and %q", a, b)
	}
	if a, b := DatabaseDir(named), DatabaseDir(hidden); a != "/db/member/snap" || b != "/" {
		t.Errorf("the database is looked for in %s and %s", a, b)
	}
}
