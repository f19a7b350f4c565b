package executor

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// outcome is what a restore makes of a disaster.
type outcome struct {
	// refused is the reason, and message the last one. Empty: the members serve.
	refused, message string
	// started: with the data that they had.
	started  bool
	voters   []string
	revision int64
	// startFaults names what is wrong with the checks after such a start.
	startFaults []string
	// asked is the message that the user has confirmed.
	asked string
	// statements are the one that was confirmed, and the last one.
	statements []v1alpha1.RestoreStatement
	// engine has the task and its last view. hasNewVolumes is true if the task has created its temporary PVCs.
	engine        *restoreEngine
	hasNewVolumes bool
	// unbuilt is how many members lacked their new data when the task asked.
	unbuilt int
}

// truth is what the pods of a restore would find. The product sees only their reports.
type truth interface {
	// report is what the pod says that reads a member's volumes.
	report(ordinal int, asked restore.Job) restore.Found
	findArchives(a *disasterAPI) []model.Archive
	reportArchive(name string, asked restore.Job) restore.Found
	// backup is what a test restore finds in the store. It is nil if the cluster has no store.
	backup() *v1alpha1.RestoreBackup
	// made is what the pod reports that restores a snapshot, a kept volume or a backup, and the revision that it has got.
	made(from string, job restore.Job) (restore.Made, int64)
	// gives is the revision that a member's data gives.
	gives(ordinal int) int64
	// revisionOf turns a result of gives into the revision that etcd reports.
	revisionOf(given int64) int64
	judgeStart(before restore.View) []string
}

// archiveLister is the part of the controller's access that finds archives.
type archiveLister struct {
	restorer
	list func() []model.Archive
}

func (l archiveLister) listArchives(context.Context, ...model.Cluster) ([]model.Archive, error) {
	return l.list(), nil
}

func (archiveLister) FindForbiddenArchives(context.Context, *v1alpha1.EtcdMemberTask, []model.Archive) (map[string]string, error) {
	return nil, nil
}

// listedSources returns the value of --from for each copy in the task's list of choices. requested stands for a snapshot.
func (o outcome) listedSources(requested string) (all []string) {
	if !slices.Contains([]string{"", v1alpha1.TaskReasonNewerData, v1alpha1.TaskReasonNoSource, v1alpha1.TaskReasonSplitCluster}, o.refused) {
		return nil
	}
	for _, row := range choice.Choose(&o.engine.view).List() {
		switch words := strings.Fields(row.Source); {
		case words[0] == "archive":
			all = append(all, "archive="+words[1])
		case strings.HasPrefix(row.Source, "the data of main-"):
			all = append(all, words[3])
		case row.Source == "the backup":
			all = append(all, fromBackup)
		case strings.HasPrefix(row.Source, "the newest snapshot of CronJob"):
			all = append(all, fromSchedule)
		default:
			all = append(all, requested)
		}
	}
	return all
}

func (d *disaster) gives(ordinal int) int64 { return d.all()[ordinal].gives() }

func (d *disaster) revisionOf(given int64) int64 { return d.base() + given }

// listUnconsented names the copies that the source does not contain, and that the user has not given up. It does not use package choice.
func listUnconsented(v *restore.View) (names []string) {
	var accepted []string
	if v.Consent != nil {
		accepted = slices.Concat(v.Consent.GivenUp, v.Consent.Proven)
	}
	for _, c := range history.ListUncontained(datasource.Source(v), datasource.Copies(v)) {
		if !slices.Contains(accepted, c.ID) {
			names = append(names, c.Name)
		}
	}
	return names
}

func finishedReader(found restore.Found) restore.Worker {
	text, _ := json.Marshal(found)
	return restore.Worker{Exists: true, Done: true, Result: string(text)}
}

// questionOf returns the job of a pod that reads some data. d may be nil.
func questionOf(d *v1alpha1.RestoreData) restore.Job {
	if d == nil || d.Ends == nil || d.Ends.Pending == nil {
		return restore.Job{}
	}
	return restore.Job{Ends: d.Ends.Revisions, Indexes: d.Ends.Indexes}
}

func requestOf(from string, allowLoss bool) *v1alpha1.Restore {
	r := &v1alpha1.Restore{Archive: v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume}, AllowDataLoss: &allowLoss}
	if name, ok := strings.CutPrefix(from, "archive="); ok {
		r.Source, r.ArchiveName = v1alpha1.RestoreFromArchive, name
		return r
	}
	switch from {
	case fromAuto:
		r.Source, r.CompareBackup = v1alpha1.RestoreFromSurvivor, new(true)
	case fromFile, fromStaging:
		r.Source = v1alpha1.RestoreFromFile
	case fromClaim:
		r.Source = v1alpha1.RestoreFromClaim
	case fromSchedule:
		r.Source, r.ClaimName = v1alpha1.RestoreFromClaim, "backups"
	case fromKept:
		r.Source = v1alpha1.RestoreFromArchive
	case fromBackup:
		r.Source = v1alpha1.RestoreFromBackup
	default:
		r.Source, r.Member = v1alpha1.RestoreFromSurvivor, from
	}
	return r
}

// restore plans a task, and takes its steps until its result is certain. Planner, readers, decisions and jobs are the product's; the pods are the model's.
func (a *disasterAPI) restore(d truth, c *model.Cluster, from string, allowLoss bool) (out outcome) {
	members, err := planner.RestoredMembers(c)
	if err != nil {
		return outcome{refused: v1alpha1.TaskReasonMemberMissing, message: err.Error()}
	}
	t := task.New(c.Key, members, v1alpha1.TaskConfig{Restore: requestOf(from, allowLoss)}, task.Options{AllowDowntime: a.allowsDowntime})
	t.Name, a.hasStopped = a.newName("task"), false
	t.UID = types.UID(t.Name)
	e, o := &restoreEngine{pass: &pass{Executor: &Executor{now: time.Now}, t: t, c: c}}, a.read(c, t)
	e.restorer = archiveLister{list: func() []model.Archive { return d.findArchives(a) }}
	each := func(names string, do func(*restore.Member)) {
		for _, list := range [][]restore.Member{o.Members, o.Surplus} {
			for i := range list {
				if names == "" || strings.Contains(names, list[i].Name) {
					do(&list[i])
				}
			}
		}
	}
	status := e.restoreStatus()
	readArchives := func() {
		o.ArchiveReaders = map[string]restore.Worker{}
		for _, archive := range status.Archives {
			o.ArchiveReaders[archive.Name] = finishedReader(d.reportArchive(archive.Name, questionOf(&archive.Data)))
		}
	}
	findsArchives := func() bool {
		isFirst := e.findFirstArchives(a.t.Context())
		readArchives()
		return isFirst
	}
	out.engine = e
	backup := d.backup()
	if c.Backups = (model.Fact[model.Backups]{}); backup != nil {
		// The sidecar keeps renewing the Lease of the delta snapshots.
		full, delta := model.Snapshot{Time: backup.TakenAt.Time, Revision: backup.Revision}, model.Snapshot{Time: a.clock}
		c.Backups = known(model.Backups{Full: full, Delta: delta})
	}
	for range 40 {
		o.Store, o.Scheduled, o.Archive = backup != nil, a.scheduled, ""
		e.view = restoreView(t, c, o, time.Time{})
		e.view.Tried = true
		next := decide.Next(&e.view)
		out.message, out.voters = next.Message, t.MemberNames()
		switch step := next.Step; {
		case next.Kind == decision.KindRefuse:
			out.refused = next.Reason
			return out
		case next.Reason == v1alpha1.TaskReasonFinishNotConfirmed:
			if !strings.Contains(next.Message, "kubectl etcdmember rollout finish main -n ns") {
				a.t.Fatalf("%+v from %s: the task waits for a confirmation, and does not print the command: %s", d, from, next.Message)
			}
			out.asked = next.Message
			for _, m := range o.Members {
				if !m.Maker.Done && !m.Maker.Made.Source {
					out.unbuilt++
				}
			}
			status.AskedAt, status.Consent = &metav1.Time{}, choice.Choose(&e.view).Consent()
			if a.afterConfirmation != nil {
				a.afterConfirmation()
			}
			t.Spec.Finish, out.statements = new(true), append(out.statements, *statement.Build(&e.view))
		case step.Name == restore.SurveyData:
			each(step.Argument, func(m *restore.Member) {
				found := d.report(ordinalOf(m.Name), questionOf(restore.DataOf(status.Data, m.Name)))
				if e.view.Live[m.Name].Answers && !e.view.HasStoppedMembers() {
					found = whileRunning(found)
					if a.hidesRunningWALs {
						found = restore.Found{InUse: true}
					}
				}
				m.Reader = finishedReader(found)
			})
			findsArchives()
		case step.Name == restore.RecordSurvey && findsArchives():
		case step.Name == restore.AskAboutEnds:
			e.recordQuestion()
		case step.Name == restore.RecordSurvey:
			e.recordSurvey(step.Argument == restore.WhileStopped)
			each("", func(m *restore.Member) { m.Reader = restore.Worker{} })
			if step.Argument != restore.WhileStopped {
				e.findArchives(a.t.Context())
			}
		case step.Name == restore.SurveyArchives:
			readArchives()
		case step.Name == restore.RecordArchives:
			e.recordArchiveReports()
			e.findArchives(a.t.Context())
			o.ArchiveReaders = nil
		case step.Name == restore.RecordMembers:
			t.Status.Members = pendingMembers(strings.Split(step.Argument, ","))
			o = a.read(c, t)
		case step.Name == restore.ReadBackup:
			status.Backup = backup
		case step.Name == restore.CheckRebuild:
			out.hasNewVolumes = true
			each(step.Member, func(m *restore.Member) {
				m.Maker = restore.Worker{Exists: true, Ready: true, IsSender: true, Work: restore.Try}
			})
		case step.Name == restore.RemoveMakers:
			each(step.Argument, func(m *restore.Member) { m.Maker = restore.Worker{} })
		case step.Name == restore.StartMembers:
			out.started, out.startFaults = true, d.judgeStart(e.view)
			return out
		case step.Name == restore.RecordVolumes:
			if left := listUnconsented(&e.view); left != nil {
				a.t.Fatalf("%+v from %s: the restore passes its point of no return without consent for %q", d, from, left)
			}
			return out
		case step.Name == restore.CheckEmptyVolumes, step.Name == restore.PrepareSurvey:
			t.Status.Steps = append(t.Status.Steps, v1alpha1.TaskStep{Name: string(step.Name), RecordedAt: v1alpha1.MicroTime{Time: time.Unix(1, 0)}})
		case step.Name == restore.RebuildTargets:
			each(step.Member, func(m *restore.Member) {
				if !m.Maker.IsSender {
					m.Maker = restore.Worker{Exists: true, Done: true, Work: restore.Build}
				}
			})
		case step.Name == restore.StopMembers:
			a.hasStopped = true
			status.Replicas, o.Set.Replicas, o.Set.Gated = new(int32(len(o.Members))), 0, true
			if !datasource.IsExternal(&e.view) {
				status.Source, status.ConfirmedRevision = datasource.MemberData(&e.view).Member, datasource.MemberData(&e.view).Revision
			}
		case step.Name == restore.RebuildSource:
			out.hasNewVolumes = true
			status.PublishedRevision = datasource.HighestKnownRevision(&e.view)
			jobs, err := e.jobs()
			if err != nil || len(jobs) != len(out.voters) {
				a.t.Fatalf("%+v from %s: got %d jobs and error %v for %v", d, from, len(jobs), err, out.voters)
			}
			job := jobs[slices.Index(out.voters, step.Member)]
			maker := restore.Worker{Exists: true, Running: true, IsSender: true, Work: restore.Build, Address: "sender"}
			if !datasource.IsExternal(&e.view) {
				out.revision, out.statements = d.gives(ordinalOf(job.FromMember)), append(out.statements, *statement.Build(&e.view))
				status.Source, maker.OldVolumesOf = job.FromMember, job.FromMember
				maker.Made = restore.Made{Source: true, From: restore.Original{Revision: d.revisionOf(out.revision)}}
				each(step.Member, func(m *restore.Member) { m.Maker = maker })
				continue
			}
			status.FromBackup = onlyTrue(datasource.IsBackup(&e.view))
			if datasource.IsBackup(&e.view) {
				from = fromBackup
			}
			maker.Made, out.revision = d.made(from, job)
			maker.Made.Revision = max(job.Published, maker.Made.From.Revision) + restore.Bump
			each(step.Member, func(m *restore.Member) { m.Maker = maker })
		default:
			a.t.Fatalf("%+v from %s: the model does not expect %s: %s", d, from, next.Reason, next.Message)
		}
	}
	a.t.Fatalf("%+v from %s does not end: %s", d, from, out.message)
	return out
}
