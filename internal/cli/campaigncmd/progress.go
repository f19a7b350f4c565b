package campaigncmd

import (
	"fmt"
	"io"
	"sync"
	"sync/atomic"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// statusLine is the last line of a terminal, which is redrawn in place. The line is not written to other outputs.
type statusLine struct {
	out   io.Writer
	mu    sync.Mutex
	shown bool
}

func (s *statusLine) show(text string) {
	if !invocation.CanRedraw(s.out) {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	// Turn off wrapping, because a wrapped line would leave old rows on the screen.
	fmt.Fprintf(s.out, "\r\x1b[K\x1b[?7l%s\x1b[?7h", text)
	s.shown = true
}

func (s *statusLine) clear() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.shown {
		fmt.Fprint(s.out, "\r\x1b[K")
	}
	s.shown = false
}

// campaignProgress prints a line whenever the state of a cluster changes. On a terminal, the totals are shown below these lines.
type campaignProgress struct {
	statusLine
	// last is the most recent state of each cluster, or nil before the first update. message and warning are the most recent texts about
	// the whole campaign.
	last             []string
	message, warning string
	// latestTotals is the line with the totals. The heartbeat reads it from another goroutine.
	latestTotals atomic.Pointer[string]
}

// totals returns the progress of the campaign in one line.
func (p *campaignProgress) totals() string {
	if line := p.latestTotals.Load(); line != nil {
		return *line
	}
	return "the campaign has not started yet"
}

func (p *campaignProgress) println(text string) {
	p.clear()
	fmt.Fprintln(p.out, text)
}

func (p *campaignProgress) update(r document.CampaignResult) {
	first, ended := p.last == nil, false
	if first {
		p.last = make([]string, len(r.Clusters))
	}
	for i, c := range r.Clusters {
		state := string(c.State) + c.Task
		if c.State != document.StateRunning || c.Reason == v1alpha1.TaskReasonQueued { // The steps of many tasks would flood the output.
			state += c.Reason
		}
		if state != p.last[i] && (!first || c.State == document.StateRunning || c.State == document.StateFailed) {
			p.println(printer.ClusterResultLine(c))
			ended = ended || c.State == document.StateDone || c.State == document.StateFailed
		}
		p.last[i] = state
	}
	news := first || ended || r.Message != p.message
	isOver := r.State == document.StateDone || r.State == document.StateRefused // The final result reports these states.
	if news && !invocation.CanRedraw(p.out) && !isOver {
		p.println(printer.CampaignLine(r))
	}
	p.message = r.Message
	p.latestTotals.Store(new(printer.CampaignLine(r)))
	p.show(printer.CampaignLine(r))
}

func (p *campaignProgress) warn(err error) {
	if err.Error() != p.warning {
		p.warning = err.Error()
		p.println(screen.Sanitize("warning: " + p.warning))
	}
}
