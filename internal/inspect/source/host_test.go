package source

import (
	"encoding/json"
	"fmt"
	"testing"
)

func TestFilesOfPod(t *testing.T) {
	const pod = `{"metadata": {"annotations": {"kubernetes.io/config.mirror": "x"}}, "spec": {
		"containers": [{"name": "etcd", "image": "etcd:3.6.4", "command": ["etcd", "--data-dir=/host/d", %q], "env": [{"name": "POD", "valueFrom": {}}],
			"volumeMounts": [{"name": "h", "mountPath": "/host"}, {"name": "c", "mountPath": "/claim"}, {"name": "e", "mountPath": "/empty"}]}],
		"volumes": [{"name": "h", "hostPath": {"path": "/mnt"}}, {"name": "c", "persistentVolumeClaim": {"claimName": "c"}}, {"name": "e", "emptyDir": {}}]}}`
	for flag, want := range map[string]string{
		"--name=a": "/mnt/d,,false", "--wal-dir=/host/w": "/mnt/d,/mnt/w,true", "--wal-dir=/empty/$(POD)": ",,true", "--wal-dir=/claim/$(POD)": ",,false", "--wal-dir=$(POD)": ",,false",
	} {
		var o podObject
		if err := json.Unmarshal(fmt.Appendf(nil, pod, flag), &o); err != nil {
			t.Fatal(err)
		}
		p := o.pod()
		if got := fmt.Sprintf("%s,%s,%t", p.Host.DataDir, p.Host.WALDir, p.LogOffClaim); got != want {
			t.Errorf("%s: data, log and whether that is off the claims are %s, want %s", flag, got, want)
		}
	}
}
