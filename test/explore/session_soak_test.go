//go:build soak

package explore

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"
	"testing"
	"time"
)

// usualTime is how long a scenario takes.
const usualTime = 3 * time.Minute

// session runs scenarios side by side. Each has its file, log and result in a folder.
type session struct {
	t       *testing.T
	product Product
	dir     string
	// wanted ends with SIGTERM. Scenarios that have begun are finished then.
	wanted context.Context
	// slots has an element for each scenario that runs.
	slots   chan struct{}
	running sync.WaitGroup
	names   []string
	// postponed need the lab for themselves, and wait for the end so that it is not emptied for each.
	postponed map[string]Scenario
}

func newSession(t *testing.T) *session {
	s := &session{t: t, dir: fromRoot("bin/explore"), slots: make(chan struct{}, max(1, setting(t, "PARALLEL", 3, strconv.Atoi))), postponed: map[string]Scenario{}}
	if err := os.MkdirAll(s.dir, 0o755); err != nil {
		t.Fatal(err)
	}
	wanted, stop := signal.NotifyContext(t.Context(), syscall.SIGTERM)
	t.Cleanup(stop)
	s.wanted, s.product = wanted, install(t, programs())
	return s
}

func (s *session) save(file string, text []byte) {
	if err := os.WriteFile(filepath.Join(s.dir, file), text, 0o644); err != nil {
		s.t.Error(err)
	}
}

// run runs a scenario as a subtest, which fails by its faults. With RESUME=1 it leaves out one that has a log: an earlier run has
// taken it, or that of another lab.
func (s *session) run(name string, scenario Scenario) (result Result) {
	mode := os.O_TRUNC
	if os.Getenv("RESUME") == "1" {
		mode = os.O_EXCL
	}
	log, err := os.OpenFile(filepath.Join(s.dir, name+".log"), os.O_WRONLY|os.O_CREATE|mode, 0o644)
	if err != nil {
		if !errors.Is(err, fs.ErrExist) {
			s.t.Error(err)
		}
		return s.result(name)
	}
	defer log.Close()
	s.save(name+".yaml", []byte(scenario.String()))
	s.t.Run(name, func(t *testing.T) {
		result = Run(t, s.product, scenario, log)
		for _, f := range result.Faults {
			t.Errorf("%s: %s", name, f)
		}
		t.Logf("%s has %d faults; see bin/explore/%[1]s.log", name, len(result.Faults))
	})
	text, _ := json.Marshal(result) // strings and numbers can't fail
	s.save(name+".json", text)
	return result
}

// result is empty for a scenario that has not ended.
func (s *session) result(name string) (r Result) {
	text, err := os.ReadFile(filepath.Join(s.dir, name+".json"))
	if err == nil {
		err = json.Unmarshal(text, &r)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		s.t.Errorf("reading the result of %s: %v", name, err)
	}
	return r
}

// start begins a scenario as soon as there is room for it.
func (s *session) start(name string, scenario Scenario) {
	s.slots <- struct{}{}
	switch {
	case s.wanted.Err() != nil:
	case !scenario.alone():
		s.names = append(s.names, name)
		s.running.Go(func() {
			s.run(name, scenario)
			<-s.slots
		})
		return
	case len(s.slots) > 1:
		s.postponed[name] = scenario
	default:
		s.names = append(s.names, name)
		s.run(name, scenario)
	}
	<-s.slots
}

// finish prints the figures, and with REDUCE=1 reduces one scenario for each kind of fault.
func (s *session) finish() {
	s.running.Wait()
	for _, name := range names(s.postponed) {
		s.start(name, s.postponed[name])
	}
	covered, faults, refusals, examples := pairs{}, map[Kind]int{}, map[string]int{}, map[Kind]string{}
	judged, commands, refused := 0, 0, 0
	for _, name := range s.names {
		r := s.result(name)
		if len(r.Ran.Steps) == 0 {
			continue
		}
		maps.Copy(covered, r.Ran.pairs())
		judged, commands, refused = judged+1, commands+r.Commands, refused+len(r.Refusals)
		for _, reason := range r.Refusals {
			refusals[reason]++
		}
		for _, f := range r.Faults {
			faults[f.Kind]++
			examples[r.Faults[0].Kind] = name
		}
	}
	met, all := covered.coverage()
	s.t.Logf("\nscenarios: %d\npairs of values: %d of %d (%d%%)\nfaults: %v\nrefused: %d of %d commands: %v", judged, met, all, 100*met/all, faults, refused, commands, refusals)
	if os.Getenv("REDUCE") != "1" || s.wanted.Err() != nil {
		return
	}
	for kind, name := range examples {
		tries := 0
		small := reduce(s.result(name).Ran, func(simpler Scenario) bool {
			tries++
			return tries <= 15 && s.run(fmt.Sprint(name, "-try-", tries), simpler).found(kind)
		})
		s.save(name+"-reduced.yaml", []byte(small.String()))
		s.t.Logf("%s; copy bin/explore/%s-reduced.yaml to test/explore/scenarios:\n%s", kind, name, small)
	}
}
