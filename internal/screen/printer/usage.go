package printer

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"strconv"
	"unicode/utf8"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// KeyUsage is the document that 'status --usage -o json' prints. Its schema is docs/schema/keyusage.v1.schema.json.
type KeyUsage struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Metadata and ClusterRef identify the cluster, and Member is the member that was read. If a file was read instead, only Snapshot is
	// set.
	Metadata   *Metadata   `json:"metadata,omitempty"`
	ClusterRef *ClusterRef `json:"clusterRef,omitempty"`
	Member     string      `json:"member,omitempty"`
	Snapshot   string      `json:"snapshot,omitempty"`
	// Complete is false if reading stopped before the last key. Stopped says why.
	Complete bool   `json:"complete"`
	Stopped  string `json:"stopped,omitempty"`
	// Revision is the revision at which reading started. If a compaction happened meanwhile, the remaining keys were read at later
	// revisions, up to LastRevision.
	Revision     int64 `json:"revision"`
	LastRevision int64 `json:"lastRevision"`
	// Keys and Bytes count what was read. TotalKeys is the number of all keys, or nil if that number is unknown.
	Keys      int64  `json:"keys"`
	TotalKeys *int64 `json:"totalKeys,omitempty"`
	Bytes     int64  `json:"bytes"`
	// DBSizeBytes is larger than Bytes, because the database also contains old versions of keys and free pages.
	DBSizeBytes      *int64 `json:"dbSizeBytes,omitempty"`
	DBSizeInUseBytes *int64 `json:"dbSizeInUseBytes,omitempty"`
	// Prefixes lists the prefixes, largest first. If there were too many prefixes to count separately, OtherPrefixes is the sum of the
	// rest.
	Prefixes      []PrefixUsage `json:"prefixes"`
	OtherPrefixes *PrefixUsage  `json:"otherPrefixes,omitempty"`
}

// PrefixUsage is the number and size of the keys with one prefix.
type PrefixUsage struct {
	// Prefix is the prefix as text. Unprintable bytes are written as Go escape sequences, for example \x00.
	Prefix string `json:"prefix"`
	Keys   int64  `json:"keys"`
	Bytes  int64  `json:"bytes"`
	// Percent is the prefix's share of all bytes that were read.
	Percent float64 `json:"percent"`
}

// NewKeyUsage returns the document for the keys that were read. stopped is the error that ended the reading early, or nil if all keys were
// read.
func NewKeyUsage(u *model.Usage, stopped error) KeyUsage {
	known := func(n int64) *int64 {
		if n <= 0 {
			return nil
		}
		return &n
	}
	d := KeyUsage{
		APIVersion: StatusAPIVersion, Kind: "KeyUsage", Complete: stopped == nil, Revision: u.Revision, LastRevision: u.LastRevision,
		Keys: u.Keys, TotalKeys: known(u.Total), Bytes: u.Bytes, DBSizeBytes: known(u.DBSize), DBSizeInUseBytes: known(u.DBSizeInUse),
		Prefixes: []PrefixUsage{},
	}
	if stopped != nil {
		d.Stopped = stopped.Error()
	}
	prefixes, others := u.Prefixes()
	for _, p := range prefixes {
		d.Prefixes = append(d.Prefixes, d.prefixUsage(p))
	}
	if others.Keys > 0 {
		d.OtherPrefixes = new(d.prefixUsage(others))
	}
	return d
}

func (d *KeyUsage) prefixUsage(p model.PrefixUsage) PrefixUsage {
	percent := math.Round(1000*float64(p.Bytes)/float64(max(d.Bytes, 1))) / 10
	return PrefixUsage{Prefix: keyText(p.Prefix), Keys: p.Keys, Bytes: p.Bytes, Percent: percent}
}

// keyText escapes a key for printing, because keys can contain arbitrary bytes.
func keyText(key string) string {
	if utf8.ValidString(key) && screen.Sanitize(key) == key {
		return key
	}
	quoted := strconv.Quote(key)
	return quoted[1 : len(quoted)-1]
}

// largestPrefixes is the number of prefixes that the table shows without -o wide.
const largestPrefixes = 20

// WriteKeyUsage prints a summary line and a table of the largest prefixes. Wide output lists all prefixes.
func WriteKeyUsage(w io.Writer, d KeyUsage, o StatusOptions) error {
	if !o.NoHeaders {
		if _, err := fmt.Fprintln(w, screen.Sanitize(d.summary(o))); err != nil {
			return err
		}
	}
	t := Table{Header: []string{"PREFIX", "KEYS", "SIZE", "SHARE"}}
	others := ptr.Deref(d.OtherPrefixes, PrefixUsage{})
	left := 0
	for i, p := range d.Prefixes {
		if i >= largestPrefixes && !o.Wide {
			left++
			others.Keys, others.Bytes, others.Percent = others.Keys+p.Keys, others.Bytes+p.Bytes, others.Percent+p.Percent
			continue
		}
		p.Prefix = cmp.Or(p.Prefix, "(none)")
		t.Rows = append(t.Rows, p.row())
	}
	if others.Keys > 0 {
		others.Prefix = "(" + plural.Of(left, "other") + ")"
		if d.OtherPrefixes != nil {
			others.Prefix = "(others)"
		}
		t.Rows = append(t.Rows, others.row())
	}
	if len(t.Rows) == 0 {
		return nil
	}
	if !o.Wide {
		shortenPrefixes(&t)
	}
	return t.write(w, o.NoHeaders)
}

func (p PrefixUsage) row() []string {
	return []string{p.Prefix, fmt.Sprint(p.Keys), Bytes(p.Bytes), fmt.Sprintf("%.1f%%", p.Percent)}
}

// shortenPrefixes removes the middle of prefixes that would make the table wider than a terminal. -o wide shows the complete prefixes.
func shortenPrefixes(t *Table) {
	const gap = 3 // between columns
	room := lineWidth
	for c := 1; c < len(t.Header); c++ {
		width := len(t.Header[c])
		for _, row := range t.Rows {
			width = max(width, len(row[c]))
		}
		room -= gap + width
	}
	for _, row := range t.Rows {
		if prefix := []rune(screen.Sanitize(row[0])); len(prefix) > room {
			end := room / 3
			row[0] = string(prefix[:room-end-1]) + "…" + string(prefix[len(prefix)-end:])
		}
	}
}

// summary returns the totals of all keys in one line.
func (d *KeyUsage) summary(o StatusOptions) string {
	text := d.Snapshot
	if d.ClusterRef != nil {
		text = model.Key{Kind: model.Kind(d.ClusterRef.Kind), Name: d.ClusterRef.Name}.Argument()
		if o.Namespaces {
			text += " -n " + d.Metadata.Namespace
		}
	}
	keys := plural.Of(d.Keys, "key")
	if !d.Complete {
		text += ": PARTIAL"
		if d.TotalKeys != nil {
			keys = fmt.Sprintf("%d of %d keys", d.Keys, *d.TotalKeys)
		}
	}
	text += fmt.Sprintf(": %s with %s at revision %d", keys, Bytes(d.Bytes), d.Revision)
	if d.LastRevision > d.Revision {
		text += fmt.Sprintf(" to %d", d.LastRevision)
	}
	if d.Member != "" {
		text += " of " + d.Member
	}
	if d.DBSizeBytes != nil {
		text += "; database " + Bytes(*d.DBSizeBytes)
		if d.DBSizeInUseBytes != nil {
			text += ", " + Bytes(*d.DBSizeInUseBytes) + " in use"
		}
	}
	return text
}
