// Package collect selects and produces the files of a report. The package is separate from package report because it imports internal/inspect/source,
// which reads reports back.
package collect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// readTimeout is the timeout for reading additional objects, and separately for reading logs.
const readTimeout = time.Minute

// Input holds the clusters that were read, and the means to read more about them.
type Input struct {
	Clusters  []model.Cluster
	Judgement health.Options
	Problems  []model.Problem
	Objects   *Objects
	// Server is nil without an API server.
	Server *source.Server
	// LogLines is how many of the last lines of each log are saved.
	LogLines int64
	// Command is what the user has typed.
	Command []any
}

type collector struct {
	Input
	// pods identifies the pods in Objects whose logs are saved.
	pods   []objectID
	redact *report.Redactor
	files  []report.File
	gaps   []string
	// missingElsewhere lists what could not be read outside the clusters' namespaces. These entries are not gaps, so that a user with access to one
	// namespace can get a complete report.
	missingElsewhere []string
}

// Files returns the redacted files of a report, and a list of what is missing. If ctx ends, everything not yet read is reported as a gap.
func Files(ctx context.Context, in Input) (files []report.File, gaps []string, err error) {
	o, judgement := &collector{Input: in, redact: report.NewRedactor()}, in.Judgement
	facts, err := o.redact.Redact(report.Facts{
		ControllerDown: judgement.ControllerDown, ControllerCure: judgement.ControllerCure,
		At: judgement.Now, FreshnessUnknown: judgement.FreshnessUnknown, Offline: judgement.Offline,
		Problems: in.Problems, Clusters: in.Clusters,
	})
	if err != nil {
		return nil, nil, err
	}
	facts.Version = version.String() // The commit identifies a build, and would be taken for a secret.
	raw, err := facts.Encode()
	if err != nil {
		return nil, nil, err
	}
	o.add(report.FactsFile, raw)
	judgement.ControllerDown, judgement.ControllerCure = facts.ControllerDown, facts.ControllerCure // redacted
	if err := o.views(facts, judgement); err != nil {
		return nil, nil, err
	}
	kubernetes := ""
	if in.Server != nil {
		o.addProblems(facts.Problems)
		kubernetes = o.readMore(ctx, in.Clusters)
	}
	o.addObjects(in.Clusters, judgement)
	if in.Server != nil && in.LogLines > 0 {
		o.addLogs(ctx, in.Clusters)
	}
	o.addUnqueried(facts.Clusters)
	if ctx.Err() != nil {
		o.gaps = append(o.gaps, "all that was not read yet: the command was interrupted")
	}
	for i, gap := range o.gaps {
		o.gaps[i] = o.redact.Text(gap)
	}
	o.add("README.txt", o.readme(facts, kubernetes))
	return o.files, o.gaps, nil
}

func (o *collector) add(name string, content []byte) {
	o.files = append(o.files, report.File{Name: name, Content: content})
}

// views adds what status, doctor and timeline print.
func (o *collector) views(facts report.Facts, judgement health.Options) error {
	reports := make([]health.Report, len(facts.Clusters))
	for i, c := range facts.Clusters {
		reports[i] = health.Judge(c, judgement)
	}
	list, err := printer.StatusList(reports)
	if err != nil {
		return err
	}
	document, err := list.MarshalJSON()
	if err != nil {
		return fmt.Errorf("can't write the findings: %w", err)
	}
	var status, doctor, timeline bytes.Buffer
	options := printer.StatusOptions{Namespaces: true, Wide: true}
	if err := errors.Join(
		printer.WriteStatus(&status, reports, options),
		printer.WriteFindings(&doctor, reports, options),
		printer.WriteTimeline(&timeline, printer.Timeline(reports), facts.At, options),
	); err != nil {
		return err
	}
	o.add("status.txt", status.Bytes())
	o.add("doctor.txt", doctor.Bytes())
	o.add("doctor.json", document)
	o.add("timeline.txt", timeline.Bytes())
	return nil
}

// addProblems records read errors as gaps.
func (o *collector) addProblems(problems []model.Problem) {
	for _, p := range problems {
		o.gaps = append(o.gaps, fmt.Sprintf("%s: %v", p.Subject, p.Err))
	}
}

// addUnqueried records a gap for each member that could not be queried because of a client-side problem. An unresponsive member is a
// finding, not a gap.
func (o *collector) addUnqueried(clusters []model.Cluster) {
	for _, c := range clusters {
		for _, m := range c.Members {
			if live := m.Live.Value; live.NotAsked && !m.NoPod {
				o.gaps = append(o.gaps, fmt.Sprintf("the response of member %s of %s: %s", m.Name, c.Key.Argument(), live.Err))
			}
		}
	}
}
