package reportcmd

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// TestPageHasItsWarnings: on a terminal they are below the table, where the next page does not leave them behind.
func TestPageHasItsWarnings(t *testing.T) {
	s := listserver.Start(t, clitest.AnEtcd+clitest.EtcdsSet()+clitest.APod)
	s.Refuse("pods", http.StatusForbidden)
	var stdout, stderr clitest.Buffer
	f := &invocation.Factory{
		In: strings.NewReader(""), Out: &stdout, ErrOut: &stderr,
		Config: genericclioptions.NewConfigFlags(true), Now: time.Now,
	}
	config := s.Kubeconfig(t)
	f.Config.KubeConfig = &config
	o := &statusOptions{Reader: reading.NewReader(f)}
	o.AddFlags(pflag.NewFlagSet("test", pflag.ContinueOnError))
	if err := o.Reader.Complete(nil); err != nil {
		t.Fatal(err)
	}
	o.DeferWarnings = true
	w := watcher{statusOptions: o, last: map[model.Key]string{}, redraw: true}
	for range 2 {
		if err := w.refresh(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	pages := strings.Split(stdout.String(), "\x1b[H")
	if len(pages) != 3 || stderr.String() != "" {
		t.Fatalf("%q, stderr %q", pages, &stderr)
	}
	for _, page := range pages[1:] {
		table, warning := strings.Index(page, "etcd/main: "), strings.Index(page, "warning: Pods in namespace ns: can't be listed")
		if table < 0 || warning < table {
			t.Errorf("%q", page)
		}
	}
}

// TestFingerprint: a finding more, or one that is worse, is a change.
func TestFingerprint(t *testing.T) {
	r := func(findings ...health.Finding) string { return fingerprint(health.Report{Findings: findings}) }
	quota := health.Finding{Code: finding.DatabaseNearQuota, Severity: finding.Warning, Subject: "main-0", Message: "80 %"}
	worse, other, later := quota, quota, quota
	worse.Severity, other.Subject, later.Message = finding.Critical, "main-1", "81 %"
	if r() == r(quota) || r(quota) == r(worse) || r(quota) == r(other) {
		t.Error("what was found does not count")
	}
	if r(quota) != r(later) {
		t.Error("numbers in a message are no change")
	}
}
