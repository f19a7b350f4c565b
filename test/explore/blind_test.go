package explore

import (
	"os"
	"slices"
	"strings"
	"testing"
)

func TestDocsShowBlindSpots(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/status.md")
	if err != nil {
		t.Fatal(err)
	}
	table := "| fault | missed by | reason |\n|---|---|---|\n"
	for _, b := range blindSpots {
		table += "| " + b.fault + " | " + b.reporter + " | " + b.reason + " |\n"
	}
	if !strings.Contains(string(page), "\n"+table+"\n") {
		t.Errorf("status.md lacks this table:\n%s", table)
	}
}

func TestEveryLastingFaultIsTried(t *testing.T) {
	for name := range lastingFaults {
		if !slices.Contains(ReportFaults(Adopted), name) {
			t.Errorf("the judge for reports does not try %s", name)
		}
	}
}
