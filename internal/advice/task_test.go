package advice

import (
	"fmt"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestTaskOfCommand(t *testing.T) {
	cluster := model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}
	roll := Plugin("roll-volumes").For(cluster)
	for _, c := range []struct {
		steps Steps
		want  string
	}{
		{Do("replace it", Replace(cluster, "main-1", "--fenced")), "{replace [sts/main main-1 --fenced]}"},
		{Do("grow", roll.With("--size 2Gi")), "{roll-volumes [sts/main --size 2Gi]}"},
		{Do("move", roll.With("--storage-class CLASS")), "{ []}"},
		{Do("restore", Plugin("restore").For(cluster)), "{ []}"},
		{Do("at the node", Plugin("defrag --endpoints https://a:2379")), "{ []}"},
		{Do("save", Plugin("snapshot").For(cluster)).Do("then", roll), "{ []}"},
		{Lead("roll", Do("", roll).After(", but first add a member")), "{ []}"},
	} {
		if got := fmt.Sprint(c.steps.FirstTask()); got != c.want {
			t.Errorf("%s: got %s, want %s", c.steps, got, c.want)
		}
	}
}
