package agent

import (
	"context"
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"sync"
	"syscall"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// stopWithin is how long etcd may take to shut down cleanly when the member is held.
const stopWithin = 30 * time.Second

// start starts etcd with the data that is there, or as the learner that was added.
func (s *supervisor) start(state *startupState) (*etcdproc.Process, error) {
	e := etcdproc.Entry{Cluster: map[string][]string{s.command.Name: s.command.AdvertisePeers}}
	if *state.contents == datadir.Present {
		s.log.Info("Starting with the existing data", "member", state.check.survey.MemberID, "cluster", state.check.survey.ClusterID)
		return s.launch(state.check.survey.MemberID, e)
	}
	var id etcd.ID
	for _, m := range state.cluster.members {
		switch {
		case volumerecord.IDOf(m.ID) == state.record.Joining:
			id = m.ID
		case m.Name != "":
			e.Cluster[m.Name] = m.PeerURLs
		default:
			e.Cluster["unstarted-"+m.ID.String()] = m.PeerURLs
		}
	}
	s.log.Info("Starting as a learner", "member", state.record.Joining, "cluster", state.cluster.clusterID)
	at := metav1.NewTime(time.Now().UTC().Truncate(time.Second))
	s.core.amend(time.Now(), func(status *v1alpha1.EtcdMemberStatus) {
		status.LastRestoration = &v1alpha1.Restoration{Type: v1alpha1.RestorationFromLeader, Status: v1alpha1.OutcomeInProgress, Reason: v1alpha1.ReasonJoinedAsLearner,
			Message: "copying the leader's data as learner " + string(state.record.Joining), StartTime: &at}
	})
	s.core.setCorrupt("", time.Now())
	return s.launch(id, e)
}

// launch records that etcd is about to run, and starts etcd as the member with the given ID.
func (s *supervisor) launch(id etcd.ID, e etcdproc.Entry) (*etcdproc.Process, error) {
	expected := s.volume.expected(s.object())
	if err := s.record.change(func(r *volumerecord.Record) {
		r.Clean = nil
		r.Stamp(expected)
	}); err != nil {
		return nil, err
	}
	// Release the memory that validation has used. etcd runs in the same container, and hashing many keys can come close to the memory
	// limit.
	debug.FreeOSMemory()
	p, err := s.command.Start(e)
	if err != nil {
		return nil, err
	}
	s.waiting = ""
	s.metrics.starts.Inc()
	s.core.setStarted(id, time.Now())
	return p, nil
}

// etcdRun is one run of etcd, from start to exit.
type etcdRun struct {
	*supervisor
	process *etcdproc.Process
	// stopped is the signal that was sent to stop etcd, or nil if none was sent.
	stopped os.Signal
	// held says that etcd was stopped to hold the member.
	held bool
	// killAt is when to kill etcd if the process is still running. Zero means never.
	killAt time.Time
	// answered is true if etcd has responded during this run.
	answered bool
	// mismatch is the last reason why the volume is not the member's, which is logged once.
	mismatch string
}

// supervise waits until etcd exits. Meanwhile it forwards signals, and stops etcd if the member is held. It returns true if etcd exited
// only because of a hold.
func (s *supervisor) supervise(ctx context.Context, p *etcdproc.Process) (again bool) {
	r := &etcdRun{supervisor: s, process: p}
	tick := time.Tick(recheckInterval)
	caring, cancel := context.WithCancel(ctx)
	var tasks sync.WaitGroup
	defer tasks.Wait()
	defer cancel()
	busy := make(chan struct{}, 1)
	agentEnds := ctx.Done()
	for {
		select {
		case <-p.Done:
			r.ended()
			return r.held && s.signals.ending == nil && ctx.Err() == nil
		case <-agentEnds:
			agentEnds = nil
			r.stop(syscall.SIGTERM, "the agent is ending")
		case received := <-s.signals.received:
			r.pass(received)
		case <-s.wake:
		case <-tick:
		}
		r.check()
		if r.stopped != nil {
			continue
		}
		r.answered = r.answered || s.core.hasRespondedSinceStart()
		select {
		case busy <- struct{}{}:
			tasks.Go(func() {
				defer func() { <-busy }()
				s.memberSyncer.sync(caring, s.state.check)
				if s.core.hasRespondedSinceStart() {
					s.actor.whileRunning(caring)
				}
			})
		default:
		}
	}
}

// stop sends etcd a signal to end, once.
func (r *etcdRun) stop(signal os.Signal, why string) {
	if r.stopped != nil {
		return
	}
	r.stopped = signal
	r.core.setDown(why, time.Now())
	if err := r.process.Signal(signal); err != nil {
		r.log.Error(err, "Stopping etcd")
	}
}

// pass passes on a signal that the agent has received.
func (r *etcdRun) pass(received os.Signal) {
	if endsAgent(received) {
		r.signals.ending = received
		r.stop(received, "the pod is ending: stopping etcd")
	} else if err := r.process.Signal(received); err != nil {
		r.log.Error(err, "Passing on a signal")
	}
}

// check looks for reasons to stop etcd.
func (r *etcdRun) check() {
	object := r.object()
	if why := r.volume.mismatch(object); why != r.mismatch {
		// The mismatch was found late, because the API server was unavailable when etcd started. Stopping a serving member would be worse
		// than continuing.
		r.mismatch = why
		r.log.Error(nil, "The volume's marker says that the volume belongs to another member. etcd keeps running, but will not start on this volume again", "why", why)
	}
	if id := r.hold.syncHold(object); id != "" && r.stopped == nil {
		r.log.Info("Stopping etcd: the member is held", "action", id)
		r.held, r.killAt = true, time.Now().Add(stopWithin)
		if object != nil && object.Spec.Action != nil && object.Spec.Action.ID == id {
			r.actor.publishResult(object.Spec.Action, action.Result{State: v1alpha1.OutcomeInProgress, Reason: action.ReasonHolding, Message: "stopping etcd"})
		}
		r.stop(syscall.SIGTERM, "held by action "+id+": stopping etcd")
	}
	if !r.killAt.IsZero() && time.Now().After(r.killAt) {
		r.killAt = time.Time{}
		r.log.Info("Killing etcd, which has not stopped in time. The data stays intact", "waited", stopWithin.String())
		if err := r.process.Signal(syscall.SIGKILL); err != nil {
			r.log.Error(err, "Killing etcd")
		}
	}
}

// ended records how etcd exited. The exit is clean if etcd had responded and then stopped on the agent's signal. After a clean exit, the
// next start skips the full validation.
func (r *etcdRun) ended() {
	code := r.process.ExitCode()
	clean := false
	if signal, ok := r.stopped.(syscall.Signal); ok && r.answered {
		clean = code == 0 || code == 128+int(signal)
	}
	var left *volumerecord.Fingerprint
	if clean {
		f, err := r.fingerprint()
		if err != nil {
			r.log.Error(err, "Cannot record the state of the data. The data will be validated in full")
		}
		left = f
	}
	if err := r.record.change(func(rec *volumerecord.Record) { rec.Clean = left }); err != nil {
		r.log.Error(err, "Cannot record how etcd has exited. The data will be validated in full")
	}
	r.metrics.exits.WithLabelValues(strconv.FormatBool(clean)).Inc()
	r.core.setDown(fmt.Sprintf("etcd has exited with code %d", code), time.Now())
	r.log.Info("etcd has exited", "exitCode", code, "inOrder", clean)
}
