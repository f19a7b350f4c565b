package podspec

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

var configMaps = map[string]map[string]string{
	"files": {
		"main-2.yaml": "name: second\ndata-dir: /data/second\nwal-dir: /log/wal\ninitial-advertise-peer-urls: https://main-2.peer:2381",
		"bare.yaml":   "name: bare",
		"start.sh":    "#!/bin/bash\nset -eu\n. /files/common.sh\nexec etcd --data-dir \"$DIR\" \"$@\"",
		"common.sh":   "DIR=/data/member-${HOSTNAME##*-}",
		"druid.yaml":  "initial-advertise-peer-urls:\n  seed-main-12: [http://wrong:2380]\n  seed-main-2: [https://main-2.peer:2380]",
	},
	"variables": {"DATA_DIR": "/data/listed"},
}

// podOf returns pod main-2 of a StatefulSet with claims data and log, whose container is given as YAML. It has the variable POD, and default mounts.
func podOf(t *testing.T, container string) Pod {
	t.Helper()
	c := &corev1.Container{Name: "etcd"}
	if err := yaml.UnmarshalStrict([]byte(container), c); err != nil {
		t.Fatal(err)
	}
	c.Env = slices.Insert(c.Env, 0, corev1.EnvVar{Name: "POD", ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.name"}}})
	if c.VolumeMounts == nil {
		c.VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}, {Name: "log", MountPath: "/log/"}, {Name: "files", MountPath: "/files"}}
	}
	set := &appsv1.StatefulSet{}
	const spec = `{metadata: {name: main, namespace: etcd}, spec: {volumeClaimTemplates: [metadata: {name: data}, metadata: {name: log}], template: {spec: {volumes: [
		{name: files, configMap: {name: files}}, {name: items, projected: {sources: [configMap: {name: files, items: [{key: main-2.yaml, path: etcd.yaml}]}]}}]}}}}`
	if err := yaml.UnmarshalStrict([]byte(spec), set); err != nil {
		t.Fatal(err)
	}
	return Pod{Set: set, Name: "main-2", Container: c, ConfigMap: func(name string) map[string]string { return configMaps[name] }}
}

func script(text string) string { return fmt.Sprintf("{command: [/bin/sh, -ec, %q]}", text) }

// summary has the directories, with "!" if they are certain, or "?" if there are none.
func summary(s Settings) string {
	text := cmp.Or(s.Layout.String(), "?")
	if s.Layout.Certain {
		text += "!"
	}
	return strings.TrimSpace(text + " " + strings.Join(s.PeerURLs, ","))
}

func TestRead(t *testing.T) {
	for _, c := range []struct{ name, container, want string }{
		{"flag", `{command: [etcd, --data-dir=/data]}`, "data!"},
		{"flag and value apart", `{command: [/usr/local/bin/etcd], args: [--data-dir, /data/db/, -wal-dir, /log]}`, "data/db and log!"},
		{"the default log", `{command: [etcd, --data-dir=/data, --wal-dir=/data/member/wal]}`, "data!"},
		{"pod's name", `{command: [etcd, "--data-dir=/data/$(POD)", "--initial-advertise-peer-urls=http://$(POD).a:1,http://$(POD).b:1"]}`,
			"data/main-2! http://main-2.a:1,http://main-2.b:1"},
		{"pod's index", `{command: [etcd, "--data-dir=/data/n$(I)"], env: [{name: I, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}]}`,
			"data/n2!"},
		{"pod's address", `{command: [etcd, "--data-dir=/data/$(IP)", "--initial-advertise-peer-urls=http://$(IP):1"],
			env: [{name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]}`, "?"},
		{"undefined variable", `{command: [etcd, "--data-dir=/data/$(HOSTNAME)"]}`, "?"},
		{"subPath", `{command: [etcd, --data-dir=/data/db], volumeMounts: [{name: data, mountPath: /data, subPath: etcd}]}`, "data/etcd/db!"},
		{"subPathExpr", `{command: [etcd, --data-dir=/data], volumeMounts: [{name: data, mountPath: /data, subPathExpr: "of/$(POD)"}]}`, "data/of/main-2!"},
		{"one claim twice", `{command: [etcd, --data-dir=/d, --wal-dir=/d/w], volumeMounts: [{name: data, mountPath: /d/w, subPath: b}, {name: data, mountPath: /d, subPath: a}]}`,
			"data/a and data/b!"},
		{"on no claim", `{command: [etcd, --data-dir=/database]}`, "?!"},
		{"log on no claim", `{command: [etcd, --data-dir=/data, --wal-dir=/tmp/wal]}`, "?!"},
		{"default directory", `{command: [etcd, "--name=$(POD)"], workingDir: /data}`, "data/main-2.etcd!"},
		{"default directory of etcd's image", `{image: "quay.io/coreos/etcd:v3.6.0", volumeMounts: [{name: data, mountPath: /var/lib/etcd}]}`, "data/default.etcd"},
		{"default directory of another image", `{command: [etcd, "--name=$(POD)"]}`, "?"},
		{"entrypoint with a variable", `{env: [{name: ETCD_DATA_DIR, value: "/data/$(POD)"}]}`, "data/main-2"},
		{"entrypoint without one", `{workingDir: /data}`, "?"},
		{"envFrom", `{command: [etcd], envFrom: [{prefix: ETCD_, configMapRef: {name: variables}}]}`, "data/listed!"},
		{"envFrom a Secret", `{command: [etcd, --data-dir=/data], envFrom: [secretRef: {name: s}]}`, "data"},
		{"the agent", `{command: [/bin/etcdmember-agent, run, --name=x, --, etcd, --data-dir=/data/db]}`, "data/db!"},
		{"configuration file", `{args: [--config-file, "/files/$(POD).yaml", --data-dir=/data/ignored]}`, "data/second and log/wal https://main-2.peer:2381"},
		{"configuration file by items", `{command: [etcd, --config-file=/etc/e.yaml],
			volumeMounts: [{name: items, mountPath: /etc/e.yaml, subPath: etcd.yaml}, {name: data, mountPath: /data}, {name: log, mountPath: /log}]}`,
			"data/second and log/wal! https://main-2.peer:2381"},
		{"configuration file with defaults", `{command: [etcd, --config-file=/files/bare.yaml], workingDir: /data}`, "data/bare.etcd!"},
		{"unreadable configuration file", `{command: [etcd, --config-file=/secret/e.yaml, --data-dir=/data]}`, "?"},
		{"script in a ConfigMap", `{command: [/files/start.sh, --wal-dir, /log/wal]}`, "data/member-2 and log/wal"},
		{"script in the image", `{command: [bash, /opt/start.sh]}`, "?"},
		{"script", script("H=$(hostname)\nexec etcd --name $H \\\n --data-dir=/data/${H} --initial-advertise-peer-urls http://${H}.peer:2380"),
			"data/main-2 http://main-2.peer:2380"},
		{"script with a directory", script(`cd /data && exec gosu etcd etcd --name "$POD"`), "data/main-2.etcd"},
		{"script with a default", script(`export ETCD_DATA_DIR="${DIR:-/data/db}"; etcd --version; etcd`), "data/db"},
		{"script with a variable of the image", script(`etcd --data-dir=$ROOT/data`), "?"},
		{"script with a command's output", script(`etcd --data-dir=/data/$(cat /etc/id)`), "?"},
		{"script with equal branches", script(`start() { exec etcd --data-dir /data/db $X; }
			if [ -d /data/db ]; then start; fi; exec etcd --data-dir /data/db --initial-advertise-peer-urls=http://$POD:1`), "data/db http://main-2:1"},
		{"script with different branches", script(`if [ -d /data/a ]; then exec etcd --data-dir=/data/a; fi; exec etcd --data-dir=/data/b`), "?"},
		{"script with a conditional value", script(`D=/data/a; [ -f /x ] && D=/data/b; exec etcd --data-dir=$D`), "?"},
		{"script with an array", script(`A=(--name x); A+=(--data-dir=/data/db); exec etcd "${A[@]}"`), "data/db"},
		{"script that writes a configuration", script("cat >/tmp/e.yaml <<END\ndata-dir: /data/$POD\nname: $X\nEND\nexec etcd --config-file /tmp/e.yaml"), "data/main-2"},
		{"the last flag", `{command: [etcd, --data-dir=/tmp], args: [--debug, --data-dir, /data]}`, "data!"},
		{"relative directory", `{command: [etcd, --data-dir=../data/db], workingDir: /log}`, "data/db!"},
		{"no default beside a Secret", `{command: [etcd], workingDir: /data, envFrom: [secretRef: {name: s}]}`, "?"},
		{"no default beside unknown flags", script(`cd /data; etcd $FLAGS`), "?"},
		{"no default beside a file of the image", script(`cd /data; . /etc/default/etcd; etcd`), "?"},
		{"no default behind an unreadable script", `{image: quay.io/coreos/etcd, command: [/secret/run.sh], workingDir: /data}`, "?"},
		{"script with comments", script("# etcd --data-dir=/log\netcd --data-dir=/data # --data-dir=/tmp"), "data"},
		{"script that does not export", script(`ETCD_DATA_DIR=/data; etcd`), "?"},
		{"script that exports all", script(`set -ea; ETCD_DATA_DIR=/data; etcd`), "data"},
		{"script that collects flags", script(`A="--data-dir /data"; [ -f /x ] && A="$A --debug"; etcd $A`), "data"},
		{"script that may override a flag", script(`set -- --data-dir /data; [ -f /x ] && set -- "$@" --data-dir=/log; etcd "$@"`), "?"},
		{"script with another starter", script(`etcdutl snapshot restore --data-dir=/tmp/x; exec taskset 1 etcd --data-dir=/data`), "data"},
		{"script that returns", script(`f() { [ -f /x ] && return; exit 1; }; f; if etcd --data-dir=/data; then :; fi`), "data"},
		{"script that calls itself", script(`f() { f; f; }; etcd --data-dir=/data; f`), "?"},
		{"script that doubles a value", script("A=/data/x" + strings.Repeat("; A=$A$A", 64) + "; etcd --data-dir=$A"), "?"},
	} {
		s := Read(podOf(t, c.container))
		if got := summary(s); got != c.want || (s.Layout.Data == "") == (s.Layout.Why == "") {
			t.Errorf("%s: %s (%s), want %s", c.name, got, s.Layout.Why, c.want)
		}
	}
}

func TestAnnotation(t *testing.T) {
	p := podOf(t, `{command: [etcd, --config-file=/secret/e.yaml], volumeMounts: [{name: data, mountPath: /data, subPath: etcd}]}`)
	p.Set.Annotations = map[string]string{v1alpha1.AnnotationEtcdFlags: "--data-dir=/data/$(HOSTNAME) --initial-advertise-peer-urls http://$(POD):1"}
	if got := summary(Read(p)); got != "data/etcd/main-2! http://main-2:1" || !Read(p).Layout.Annotated {
		t.Error(got)
	}
}

func TestReadSidecar(t *testing.T) {
	p := podOf(t, `{args: [server, --data-dir=/data/new.etcd, --config-file=/files/druid.yaml]}`)
	p.Set.Spec.Template.Spec.Containers, p.Container = []corev1.Container{*p.Container}, &corev1.Container{Args: []string{"start-etcd"}}
	if got := summary(Read(p)); got != "data/new.etcd! https://main-2.peer:2380" {
		t.Error(got)
	}
}

// TestScriptsAsShell: a directory that is read in a random script is the one that a real shell passes to etcd.
func TestScriptsAsShell(t *testing.T) {
	seed := seeds.One(t)
	r, known := rand.New(rand.NewPCG(seed, 0)), 0
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	value := func() string {
		return pick("x", "'y'", "$A", `"$B"`, "${POD##*-}", "${POD%-*}", "${A#x}", "${C:-z}", "$(echo w)", "${POD##*[!0-9]}", "${B%%y*}")
	}
	var statement func(depth int) string
	statement = func(depth int) string {
		assign := pick("A", "B") + "=" + value() + value()
		if depth > 1 {
			return assign
		}
		test := pick("[ a = a ]", "[ a = b ]", "true", "false", "! true")
		return pick(assign, assign, "export "+assign, test+" && "+assign, test+" || "+assign, "( "+assign+" )", assign+" true", "for A in p q; do B=$A; done",
			"if "+test+"; then "+statement(depth+1)+"; else "+statement(depth+1)+"; fi", "f() { "+assign+"; }; f", "g() { local "+assign+"; }; g",
			"read A </dev/null", "unset B", assign+" | true", assign+" & wait", "A+=v")
	}
	for range 120 {
		text := "A=a; B=b"
		for range r.IntN(4) {
			text += "; " + statement(0)
		}
		text += "; etcd --data-dir=/data/d" + value() + value()
		got := Read(podOf(t, script(text))).Layout.Data
		if got == "" {
			continue
		}
		known++
		shell := exec.CommandContext(t.Context(), "bash", "-c", `etcd() { echo "${1#*=/}"; }; `+text)
		shell.Env = []string{"POD=main-2"}
		if out, err := shell.Output(); err != nil || path.Clean(strings.TrimSpace(string(out))) != got {
			t.Errorf("%s\nhas %q (%v), and was read as %q", text, out, err, got)
		}
	}
	if known < 40 {
		t.Errorf("only %d scripts were read", known)
	}
}
