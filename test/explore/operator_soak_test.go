//go:build soak

package explore

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestOperator lets the simulated operator repair each listed incident, and each pair of faults. With RESUME=1, the test skips the
// incidents that have ended well in an earlier run.
func TestOperator(t *testing.T) {
	tier.In(t, tier.SoakScenarios)
	product, seed, dir := install(t, programs()), seeds.One(t), fromRoot("bin/operator")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	repair := func(name string, in Incident) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			running, passed := filepath.Join(dir, name+".log"), filepath.Join(dir, name+".passed.log")
			if _, err := os.Stat(passed); err == nil && os.Getenv("RESUME") == "1" {
				t.Skip("this incident has ended well before")
			}
			log, err := os.Create(running)
			if err != nil {
				t.Fatal(err)
			}
			defer log.Close()
			t.Logf("the log is bin/operator/%s.log", name)
			t.Logf("%s needed %d rounds", name, RunOperator(t, product, in, log))
			if !t.Failed() {
				if err := os.Rename(running, passed); err != nil {
					t.Error(err)
				}
			}
		})
	}
	for _, name := range names(Incidents) {
		repair(name, Incidents[name])
	}
	for _, name := range Pairs() {
		repair(name, DrawPair(name, seed))
	}
}
