package following

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestCauseIsShownOnce(t *testing.T) {
	diagnoses := 0
	w := causeWatch{diagnose: func(context.Context, model.Key) (string, string) {
		diagnoses++
		return "main-0: a file is missing", "mount the file"
	}}
	var shown []string
	waiting := &v1alpha1.EtcdMemberTask{}
	for second := range int64(150) {
		waiting.Status.NeedsPerson = new(second >= 60 && second%10 < 5)
		if line := w.check(t.Context(), waiting, time.Unix(second, 0)); line != "" {
			shown = append(shown, line)
		}
	}
	if want := []string{"main-0: a file is missing. Next, mount the file"}; !slices.Equal(shown, want) || diagnoses != 2 {
		t.Errorf("got %q after %d diagnoses, want %q after 2", shown, diagnoses, want)
	}
}
