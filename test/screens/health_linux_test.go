// Package screens keeps what a terminal shows of a cluster's health. The reports in testdata were saved on the lab, from the plain sample.
package screens

import (
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/etcdmember/kubectl-etcdmember/pkg/cli"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// shown returns the standard output of a command about a report.
func shown(t *testing.T, columns uint16, command, report string) string {
	t.Helper()
	t.Setenv("NO_COLOR", "1")
	return e2e.ShownAt(t, columns, func(terminal *os.File) {
		cli.Main(t.Context(), &cli.Factory{
			IOStreams: genericiooptions.IOStreams{In: strings.NewReader(""), Out: terminal, ErrOut: io.Discard},
			Config:    genericclioptions.NewConfigFlags(true),
			Now:       time.Now,
		}, append(strings.Fields(command), "-n", "me", "-f", "testdata/"+report+".tar.gz"))
	})
}

// TestHealthScreens compares the screens with the files in testdata. UPDATE_GOLDEN=1 writes the files.
func TestHealthScreens(t *testing.T) {
	for _, columns := range []uint16{80, 120} {
		var got string
		for _, report := range []string{"healthy", "frozen", "one-lost", "two-lost"} {
			for _, command := range []string{"status", "doctor"} {
				got += fmt.Sprintf("$ %s # %s\n%s\n", command, report, shown(t, columns, command, report))
			}
		}
		file := fmt.Sprintf("testdata/health-%d.txt", columns)
		if os.Getenv("UPDATE_GOLDEN") != "" {
			e2e.NoError(t, os.WriteFile(file, []byte(got), 0o644))
		}
		want, err := os.ReadFile(file)
		e2e.NoError(t, err)
		if d := cmp.Diff(string(want), got); d != "" {
			t.Errorf("%s (-want +got):\n%s", file, d)
		}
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
