package rescuecmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// DataReport is the document that rescue and 'doctor --data-dir' print. Its schema is docs/schema/datadir.v1.schema.json.
type DataReport struct {
	APIVersion string     `json:"apiVersion"`
	Kind       string     `json:"kind"`
	Directory  string     `json:"directory"`
	Intact     bool       `json:"intact"`
	NoStart    string     `json:"noStart,omitempty"`
	DiskFull   bool       `json:"diskFull,omitempty"`
	Unchecked  []string   `json:"unchecked,omitempty"`
	Databases  []dataPart `json:"databases"`
	Log        dataPart   `json:"log"`
	// Recovery describes what can be recovered. If nothing can be recovered, Refusal gives the reason instead.
	Recovery  *Recovery  `json:"recovery,omitempty"`
	Refusal   string     `json:"refusal,omitempty"`
	Saved     *savedData `json:"saved,omitempty"`
	Deletions []deletion `json:"deletions,omitzero"`
}

type dataPart struct {
	Kind    string       `json:"kind"`
	Path    string       `json:"path"`
	State   rescue.State `json:"state"`
	Details string       `json:"details"`
}

type Recovery struct {
	Base        string        `json:"base,omitempty"`
	Method      rescue.Method `json:"method,omitempty"`
	BaseIndex   uint64        `json:"baseIndex"`
	LastIndex   uint64        `json:"lastIndex"`
	MinRevision int64         `json:"minRevision"`
	MaxRevision int64         `json:"maxRevision"`
	EtcdVersion string        `json:"etcdVersion,omitempty"`
	Losses      []string      `json:"losses,omitempty"`
	Doubts      []string      `json:"doubts,omitempty"`
	Unchecked   []string      `json:"unchecked,omitempty"`
	TornEnd     bool          `json:"tornEnd,omitempty"`
	Command     string        `json:"command,omitempty"`

	AlternativeCommand string   `json:"alternativeCommand,omitempty"`
	AffectedKeys       []string `json:"affectedKeys,omitempty"`

	name string
}

type savedData struct {
	File      string   `json:"file"`
	Revision  int64    `json:"revision"`
	Keys      int64    `json:"keys"`
	SizeBytes int64    `json:"sizeBytes"`
	Alarms    []string `json:"alarms,omitempty"`
}

type deletion struct {
	Index uint64 `json:"index"`
	Kind  string `json:"kind"`
	Key   string `json:"key"`
	End   string `json:"end,omitempty"`
}

func DataPrinter(output *printing.Flags) (printers.ResourcePrinter, error) {
	if output.Is("name") {
		return nil, errors.New("-o name can't be used for a data directory")
	}
	return output.Printer(false)
}

func NewDataReport(dir string, d *rescue.Data) *DataReport {
	r := &DataReport{APIVersion: printer.StatusAPIVersion, Kind: "DataDirectory", Directory: dir, Intact: d.Intact(), NoStart: d.NoStart, DiskFull: d.Log.DiskFull}
	if r.Intact {
		r.Unchecked = d.Unchecked()
	}
	for _, b := range d.Bases {
		part := dataPart{Kind: string(b.Kind), Path: b.Path, State: b.State, Details: b.Why}
		if b.State == rescue.Sound {
			part.Details = fmt.Sprintf("revision %d, entry %d, %s", b.Revision, b.ConsistentIndex, printer.Bytes(b.DBSize))
		}
		if b.HasWrongContents() {
			part.State = rescue.Corrupt
			part.Details += ", " + plural.Of(b.Keys(), "key")
		}
		if differs := b.Differs(); differs != "" {
			part.Details += "; " + differs
		}
		if b.Kind != rescue.Nothing && b.Method == "" {
			r.Databases = append(r.Databases, part)
		}
	}
	has := d.Entries() + " in " + plural.Of(len(d.Log.Files), "file")
	r.Log = dataPart{Kind: "Log", Path: d.WAL, State: d.LogState(), Details: strings.Join(append([]string{has}, d.Log.Damage...), "; ")}
	if r.Log.State == rescue.Missing {
		r.Log.Details = "there is no file *.wal"
	}
	return r
}

func (r *DataReport) SetPlan(p *rescue.Plan) {
	r.Recovery = &Recovery{
		Base: p.Base.Path, BaseIndex: p.Base.ConsistentIndex, LastIndex: p.Last, MinRevision: p.Base.Revision, MaxRevision: p.Base.Revision + int64(p.Writes),
		EtcdVersion: p.Version, Losses: p.Losses, Doubts: p.Doubts, Unchecked: p.Unchecked, TornEnd: p.TornEnd,
		Method: p.Base.Method, name: p.Base.Name(),
	}
	for _, key := range p.AffectedKeys {
		r.Recovery.AffectedKeys = append(r.Recovery.AffectedKeys, escapeKey(key))
	}
	if p.SalvageGain > 0 {
		r.Recovery.Doubts = append(r.Recovery.Doubts, describeSalvage(p.SalvageGain))
	}
}

// describeSalvage describes the benefit and the risk of --salvage.
func describeSalvage(gain int) string {
	return fmt.Sprintf("With --salvage, a scan of all pages recovers %s that would otherwise be missing or old. Deleted keys may be among them.", plural.Of(gain, "key"))
}

func (r *DataReport) setSaved(file string, s *rescue.Saved) {
	r.Saved = &savedData{File: file, Revision: s.Revision, Keys: s.Keys, SizeBytes: s.Size}
	for _, a := range s.Alarms {
		if !slices.Contains(r.Saved.Alarms, a.Type) {
			r.Saved.Alarms = append(r.Saved.Alarms, a.Type)
		}
	}
}

func (r *DataReport) Print(p printers.ResourcePrinter, w io.Writer) error {
	object, err := printer.Object(r)
	if err != nil {
		return err
	}
	return printing.PrintDocument(p, object, w)
}

func (r *DataReport) WriteParts(w io.Writer) error {
	table := &printer.Table{Header: []string{"PART", "STATE", "PATH", "DETAILS"}}
	for _, p := range append(slices.Clone(r.Databases), r.Log) {
		table.Rows = append(table.Rows, []string{p.Kind, string(p.State), p.Path, p.Details})
	}
	return table.Write(w)
}

func Labelled(w io.Writer, label, text string) {
	fmt.Fprintf(w, "%-9s%s\n", label+":", screen.Sanitize(text))
}

func LabelEach(w io.Writer, label string, texts []string) {
	for _, text := range texts {
		Labelled(w, label, text)
	}
}

func (r *DataReport) WritePlan(w io.Writer) {
	p := r.Recovery
	text := fmt.Sprintf("%s as it is, with revision %d", p.name, p.MinRevision)
	if p.LastIndex > p.BaseIndex {
		text = fmt.Sprintf("%s plus entries %d to %d of the WAL: revision %d at most", p.name, p.BaseIndex+1, p.LastIndex, p.MaxRevision)
	}
	fmt.Fprintln(w)
	Labelled(w, "Data", text)
	LabelEach(w, "Lost", p.Losses)
	if len(p.Losses) == 0 {
		lost := fmt.Sprintf("nothing up to entry %d", p.LastIndex)
		if p.TornEnd {
			lost = fmt.Sprintf("only the torn end of the WAL after entry %d, which etcd discards too", p.LastIndex)
		}
		if len(p.Unchecked) > 0 {
			lost += ", as far as can be checked"
		}
		Labelled(w, "Lost", lost)
	}
	LabelEach(w, "Unknown", p.Unchecked)
	LabelEach(w, "Note", p.Doubts)
}

// escapeKey replaces the unprintable bytes of a key with Go escape sequences.
func escapeKey(key string) string {
	quoted := strconv.Quote(key)
	return quoted[1 : len(quoted)-1]
}

func newDeletion(d rescue.Deletion) deletion {
	return deletion{Index: d.Index, Kind: d.Kind, Key: escapeKey(d.Key), End: escapeKey(d.End)}
}

func (d deletion) keys() string {
	switch d.Kind {
	case "Range":
		return d.Key + " to " + cmp.Or(d.End, "the end")
	case "Prefix":
		return cmp.Or(d.Key, "<all>")
	}
	return cmp.Or(d.Key, "<unknown>")
}
