package printer

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ArchiveList is the document that 'archive list -o json' prints. Its schema is docs/schema/archivelist.v1.schema.json.
type ArchiveList struct {
	APIVersion string    `json:"apiVersion"`
	Kind       string    `json:"kind"`
	Items      []Archive `json:"items"`
}

// Archive is the archived data of one member.
type Archive struct {
	Name string `json:"name"`
	// Type is Volume or VolumeSnapshot.
	Type string `json:"type"`
	// State is Kept, InUse, Pending, Deleting, Failed or Unknown.
	State      string     `json:"state"`
	Message    string     `json:"message,omitempty"`
	Namespace  string     `json:"namespace"`
	ClusterRef ClusterRef `json:"clusterRef"`
	Member     string     `json:"member"`
	Claim      string     `json:"claim,omitempty"`
	ClusterID  string     `json:"clusterID,omitempty"`
	MemberID   string     `json:"memberID,omitempty"`
	Revision   int64      `json:"revision,omitempty"`
	KeptAt     *time.Time `json:"keptAt,omitempty"`
	KeptBy     string     `json:"keptBy,omitempty"`
	NeededBy   string     `json:"neededBy,omitempty"`
	SizeBytes  int64      `json:"sizeBytes,omitempty"`
	// Successor is the volume that took over the data. If there is none, NoSuccessor is NotVerified, LeftOut, Interrupted or Empty.
	Successor   string `json:"successor,omitempty"`
	NoSuccessor string `json:"noSuccessor,omitempty"`
	SharedWith  string `json:"sharedWith,omitempty"`
	// GivenUpAt is when a restore has left out the archive with the user's consent.
	GivenUpAt *time.Time `json:"givenUpAt,omitempty"`
}

// NewArchiveList returns the document for a list of archives.
func NewArchiveList(all []model.Archive) ArchiveList {
	l := ArchiveList{APIVersion: StatusAPIVersion, Kind: "ArchiveList", Items: []Archive{}}
	for _, a := range all {
		l.Items = append(l.Items, Archive{
			Name: a.Name, Type: archiveType(a), State: string(a.State), Message: a.Message, Namespace: a.Cluster.Namespace,
			ClusterRef: ClusterRef{Kind: string(a.Cluster.Kind), Name: a.Cluster.Name}, Member: a.Member, Claim: a.Claim,
			ClusterID: a.ClusterID, MemberID: a.MemberID, Revision: a.Revision, KeptAt: document.Timestamp(a.Time), KeptBy: a.Task, NeededBy: a.NeededBy, SizeBytes: a.Size,
			Successor: a.Successor, NoSuccessor: a.NoSuccessor, SharedWith: a.SharedWith, GivenUpAt: document.Timestamp(a.GivenUpAt()),
		})
	}
	return l
}

func archiveType(a model.Archive) string {
	if a.Snapshot {
		return "VolumeSnapshot"
	}
	return "Volume"
}

// WriteArchives prints archives as a table, in the given order. If wide is true, the table has more columns.
func WriteArchives(w io.Writer, all []model.Archive, now time.Time, wide bool, o StatusOptions) error {
	table := Table{Header: []string{"ARCHIVE", "CLUSTER", "MEMBER", "REVISION", "SIZE", "STATE", "AGE"}}
	if wide {
		table.Header = append(table.Header, "TYPE", "CLAIM", "TASK", "KEPT BECAUSE")
	}
	anyIsGivenUp := slices.ContainsFunc(all, func(a model.Archive) bool { return !a.GivenUpAt().IsZero() })
	if anyIsGivenUp {
		table.Header = append(table.Header, "GIVEN-UP")
	}
	if o.Namespaces {
		table.Header = append([]string{"NAMESPACE"}, table.Header...)
	}
	table.mayOmit(wide, "CLUSTER", "SIZE", "REVISION")
	for _, a := range all {
		row := []string{a.Name, a.Cluster.Argument(), a.Member, revisionOf(a), sizeOf(a), string(a.State), ageOf(a, now)}
		if wide {
			row = append(row, archiveType(a), a.Claim, a.Task, a.KeptBecause)
		}
		if anyIsGivenUp {
			row = append(row, strconv.FormatBool(!a.GivenUpAt().IsZero()))
		}
		if o.Namespaces {
			row = append([]string{a.Cluster.Namespace}, row...)
		}
		table.Rows = append(table.Rows, row)
	}
	return table.write(w, o.NoHeaders)
}

// WriteArchive prints the details of an archive.
func WriteArchive(w io.Writer, a model.Archive, now time.Time) error {
	var b strings.Builder
	line := func(name, value string) {
		fmt.Fprintf(&b, "%-12s %s\n", name+":", screen.Sanitize(cmp.Or(value, unknown)))
	}
	line("Archive", a.Name)
	line("Type", archiveType(a))
	line("State", strings.TrimSuffix(string(a.State)+": "+a.Message, ": "))
	line("Namespace", a.Cluster.Namespace)
	line("Cluster", a.Cluster.Argument())
	line("Member", a.Member)
	line("Claim", a.Claim)
	line("Cluster ID", a.ClusterID)
	line("Member ID", a.MemberID)
	line("Revision", revisionOf(a))
	line("Size", sizeOf(a))
	kept := ""
	if !a.Time.IsZero() {
		kept = a.Time.UTC().Format(time.RFC3339) + " (" + ageOf(a, now) + " ago)"
	}
	line("Kept", kept)
	line("By task", a.Task)
	switch a.NoSuccessor {
	case "":
		line("Successor", a.Successor)
	case v1alpha1.ArchiveEmpty:
		line("Successor", "none is needed, because a restore has found the volume empty")
	default:
		line("Successor", "none ("+a.NoSuccessor+"), so this may be the only copy of some writes")
	}
	if at := a.GivenUpAt(); !at.IsZero() {
		line("Given up", "by the restore of "+at.UTC().Format(time.RFC3339))
	}
	if a.SharedWith != "" {
		line("Shared with", "volume "+a.SharedWith)
	}
	if a.NeededBy != "" {
		line("Needed by", "task "+a.NeededBy)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// WriteArchivedData prints what a pod has found on an archived volume, and the command that compares the data with the other copies.
func WriteArchivedData(w io.Writer, a model.Archive, data *model.ArchivedData) error {
	if data.Recoverable {
		_, err := fmt.Fprintf(w, "Archive:      %s\nData:         damaged, but recoverable\n%s\n", screen.Sanitize(a.Name), screen.Sanitize(describeUse(a)))
		return err
	}
	if !data.Sound {
		return nil // The caller reports the problem as an error.
	}
	_, err := fmt.Fprintf(w, `Archive:      %s
Data:         intact (every page of the database and the whole WAL were checked)
Revision:     %d
Keys:         %d
DB size:      %s
Last written: %s
Cluster ID:   %s
Member ID:    %s
Members:      %s
%s
`, screen.Sanitize(a.Name), data.Revision, data.Keys, Bytes(data.Size), data.Written.UTC().Format(time.RFC3339), screen.Sanitize(data.ClusterID), screen.Sanitize(data.MemberID),
		screen.Sanitize(strings.Join(data.Voters, ", ")), screen.Sanitize(describeUse(a)))
	return err
}

// describeUse returns the line that says how to restore an archive, or why the archive must not be restored.
func describeUse(a model.Archive) string {
	if safety.IsWorkVolume(a) {
		return "Warning:      " + safety.WorkVolumeWarning
	}
	return "Next:         " + advice.Plugin("plan restore").For(a.Cluster).With("--from", "archive="+a.Name).String()
}

func revisionOf(a model.Archive) string {
	if a.Revision == 0 {
		return unknown
	}
	return ">=" + strconv.FormatInt(a.Revision, 10) // The member may have written more after the revision was recorded.
}

func sizeOf(a model.Archive) string {
	if a.Size == 0 {
		return unknown
	}
	return resource.NewQuantity(a.Size, resource.BinarySI).String()
}

func ageOf(a model.Archive, now time.Time) string {
	if a.Time.IsZero() {
		return unknown
	}
	return duration.HumanDuration(now.Sub(a.Time))
}
