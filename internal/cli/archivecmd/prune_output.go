package archivecmd

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/archives"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// printDue lists the archives to delete. Those that may have the only copy of some writes come last, with their own heading.
func (o *archivePruneOptions) printDue(w io.Writer, replaced, givenUp []model.Archive) error {
	options := printer.StatusOptions{Namespaces: o.InNamespace == ""}
	if len(replaced) > 0 {
		if err := printer.WriteArchives(w, replaced, o.ServerNow(), false, options); err != nil {
			return err
		}
	}
	if len(givenUp) == 0 {
		return nil
	}
	o.PrintMessage(w, "A restore has given up these archives. They may have writes that exist nowhere else:")
	return printer.WriteArchives(w, givenUp, o.ServerNow(), false, options)
}

// listCommand returns the command that lists the archives with the reasons to keep them.
func (o *archivePruneOptions) listCommand() advice.Command {
	list := advice.Plugin("archive list -o wide")
	if o.InNamespace == "" {
		return list.With("-A")
	}
	return list.In(o.InNamespace)
}

// printKept says why archives are kept. prune may handle a fleet, and so prints one line for each reason.
func (o *archivePruneOptions) printKept(w io.Writer, kept []model.Archive) {
	byReason := map[string][]model.Archive{}
	for _, a := range kept {
		if o.accepts >= acceptsDescent {
			o.PrintMessage(w, fmt.Sprintf("keeps %s of %s: %s", a.Name, a.Member, a.KeptBecause))
		} else {
			byReason[a.KeptBecause] = append(byReason[a.KeptBecause], a)
		}
	}
	for _, why := range slices.Sorted(maps.Keys(byReason)) {
		first := byReason[why][0]
		o.PrintMessage(w, fmt.Sprintf("keeps %s: %s (first: %s of %s -n %s)",
			describeArchives(byReason[why]), why, first.Name, first.Cluster.Argument(), first.Cluster.Namespace))
	}
	if len(byReason) > 0 {
		o.PrintMessage(o.ErrOut, fmt.Sprintf("note: '%s' shows why each archive is kept.", o.listCommand()))
	}
	if len(kept) > 0 {
		o.PrintMessage(o.ErrOut, "note: If you no longer need the data of a kept archive, pass its name to 'archive delete'.")
	}
}

// adviseForKept prints the commands that would delete more archives than this run, which deletes due.
func (o *archivePruneOptions) adviseForKept(all, due []model.Archive, ownerOf ownerFunc) {
	byAge := func(cluster model.Key) advice.Command {
		return advice.Plugin("archive delete").For(cluster).With("--older-than", o.olderThan)
	}
	if o.accepts == acceptsLoss {
		for _, orphans := range groupByCluster(archives.ListOrphans(all, ownerOf, o.ServerNow().Add(-o.age))) {
			byName := advice.Plugin("archive delete")
			for _, a := range orphans {
				byName = byName.With("", a.Name)
			}
			o.PrintMessage(o.ErrOut, fmt.Sprintf("note: A restore has given up %s, but the cluster may no longer have the restored data. "+
				"If you do not need the earlier data either, run %s", plural.Of(len(orphans), "kept archive"), byName.In(orphans[0].Cluster.Namespace).Quoted()))
		}
		return
	}
	descended, _ := o.split(all, ownerOf, acceptsDescent)
	if o.accepts == acceptsSuccessors {
		for _, more := range groupByCluster(without(descended, due)) {
			o.PrintMessage(o.ErrOut, fmt.Sprintf("note: The records of later tasks show that the cluster has the data of %s. To see what you can delete, run %s",
				plural.Of(len(more), "kept archive"), byAge(more[0].Cluster).With("--dry-run").Quoted()))
		}
	}
	lossy, _ := o.split(all, ownerOf, acceptsLoss)
	for _, more := range groupByCluster(without(lossy, descended)) {
		o.PrintMessage(o.ErrOut, fmt.Sprintf("note: A restore has given up the data of %s. To see what you can delete, run %s",
			plural.Of(len(more), "kept archive"), byAge(more[0].Cluster).With("--allow-data-loss --dry-run").Quoted()))
	}
}

// groupByCluster returns the archives of each cluster, in the order of their first archives.
func groupByCluster(all []model.Archive) (groups [][]model.Archive) {
	for _, a := range all {
		i := slices.IndexFunc(groups, func(group []model.Archive) bool { return group[0].Cluster == a.Cluster })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], a)
	}
	return groups
}

func describeArchives(all []model.Archive) string {
	var size int64
	for _, a := range all {
		size += a.Size
	}
	return strings.TrimSuffix(plural.Of(len(all), "archive")+" of "+printer.Bytes(size), " of 0")
}
