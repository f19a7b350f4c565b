// Package screens keeps what a terminal shows of a cluster's health, and of mistakes. The reports in testdata were saved on the lab, from the plain sample.
package screens

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// shown returns the standard output of a command about a report.
func shown(t *testing.T, columns uint16, command, report string) string {
	t.Helper()
	return run(t, columns, false, append(strings.Fields(command), "-n", "me", "-f", "testdata/"+report+".tar.gz"))
}

// run returns what a command prints on a pseudo-terminal. The command has no kubeconfig.
func run(t *testing.T, columns uint16, withErrors bool, args []string) string {
	t.Helper()
	t.Setenv("NO_COLOR", "1")
	flags := genericclioptions.NewConfigFlags(true)
	*flags.KubeConfig = filepath.Join(t.TempDir(), "none")
	return e2e.ShownAt(t, columns, func(terminal *os.File) {
		streams := genericiooptions.IOStreams{In: strings.NewReader(""), Out: terminal, ErrOut: io.Discard}
		if withErrors {
			streams.ErrOut = terminal
		}
		cli.Main(t.Context(), &invocation.Factory{IOStreams: streams, Config: flags, Now: time.Now}, args)
	})
}

// wantGolden compares screens with a file. UPDATE_GOLDEN=1 writes the file.
func wantGolden(t *testing.T, file, got string) {
	t.Helper()
	if os.Getenv("UPDATE_GOLDEN") != "" {
		e2e.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	e2e.NoError(t, err)
	if d := cmp.Diff(string(want), got); d != "" {
		t.Errorf("%s (-want +got):\n%s", file, d)
	}
}

func TestMistakeScreens(t *testing.T) {
	for _, columns := range []uint16{80, 120} {
		var got string
		for _, command := range []string{
			"stauts plain -n etcd", "abort plain -n etcd", "backup create plain -n etcd", "rollout undo plain -n etcd",
			"roll-volumes plain -n etcd --storageclass fast", "roll-volumes plain -n etcd -size 1Gi",
		} {
			got += fmt.Sprintf("$ %s\n%s\n", command, run(t, columns, true, strings.Fields(command)))
		}
		wantGolden(t, fmt.Sprintf("testdata/mistakes-%d.txt", columns), got)
	}
}

func TestHealthScreens(t *testing.T) {
	for _, columns := range []uint16{80, 120} {
		var got string
		for _, report := range []string{"healthy", "frozen", "one-lost", "two-lost"} {
			for _, command := range []string{"status", "doctor"} {
				got += fmt.Sprintf("$ %s # %s\n%s\n", command, report, shown(t, columns, command, report))
			}
		}
		wantGolden(t, fmt.Sprintf("testdata/health-%d.txt", columns), got)
	}
}

func TestTwoLostVolumesAreExplainedBriefly(t *testing.T) {
	short, wide := shown(t, 80, "doctor", "two-lost"), shown(t, 80, "doctor -o wide", "two-lost")
	if rows := strings.Count(short, "\n"); rows > 15 || !strings.HasSuffix(short, "  kubectl etcdmember restore sts/plain -n me\n") {
		t.Errorf("got %d rows, want at most 15 that end with the restore:\n%s", rows, short)
	}
	if strings.Contains(short, "NoLeaderKnown") || !strings.Contains(wide, "NoLeaderKnown") {
		t.Errorf("only -o wide must show NoLeaderKnown:\n%s\n%s", short, wide)
	}
}
