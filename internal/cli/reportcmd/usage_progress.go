package reportcmd

import (
	"fmt"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// usageProgress shows how many keys were read. On a terminal, one line is redrawn. Other outputs receive a heartbeat.
type usageProgress struct {
	*invocation.Factory
	isTerminal    bool
	drawnAt       time.Time
	stopHeartbeat func()

	mu   sync.Mutex
	line string
}

func startUsageProgress(f *invocation.Factory) *usageProgress {
	p := &usageProgress{Factory: f, isTerminal: screen.IsTerminal(f.ErrOut), line: "no keys read yet"}
	p.stopHeartbeat = f.StartHeartbeat(func() string {
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.line
	})
	return p
}

func (p *usageProgress) show(u *model.Usage) {
	const interval = 200 * time.Millisecond
	p.mu.Lock()
	defer p.mu.Unlock()
	of := ""
	if u.Total > 0 {
		of = fmt.Sprintf(" of %d", u.Total)
	}
	p.line = fmt.Sprintf("%d%s keys read, %s", u.Keys, of, printer.Bytes(u.Bytes))
	if now := time.Now(); p.isTerminal && now.Sub(p.drawnAt) >= interval {
		p.drawnAt = now
		fmt.Fprintf(p.ErrOut, "\r\x1b[K%s. Press Ctrl-C for a partial result.", p.line)
	}
}

func (p *usageProgress) stop() {
	p.stopHeartbeat()
	if !p.drawnAt.IsZero() {
		fmt.Fprint(p.ErrOut, "\r\x1b[K")
	}
}
