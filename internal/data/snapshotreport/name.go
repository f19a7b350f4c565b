package snapshotreport

import (
	"fmt"
	"regexp"
	"strconv"
	"time"
)

// Name has the parts of the file name that a Job gives to a snapshot.
type Name struct {
	Cluster  string
	Time     time.Time
	Revision int64
}

// timeFormat makes names sort by age.
const timeFormat = "20060102T150405Z"

// saved matches the names of complete snapshots.
var saved = regexp.MustCompile(`^(.+)-(\d{8}T\d{6}Z)-r(\d+)\.db$`)

func (n Name) String() string {
	return fmt.Sprintf("%s-%s-r%d.db", n.Cluster, n.Time.UTC().Format(timeFormat), n.Revision)
}

// ParseName returns the zero value and false for a file that no Job has named.
func ParseName(file string) (n Name, ok bool) {
	m := saved.FindStringSubmatch(file)
	if m != nil {
		n.Cluster = m[1]
		n.Time, _ = time.Parse(timeFormat, m[2])
		n.Revision, _ = strconv.ParseInt(m[3], 10, 64) // A revision that is out of range counts as the highest.
	}
	return n, m != nil
}
