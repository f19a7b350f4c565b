package etcdfiles

import (
	"cmp"
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file reads the tables of 'talosctl etcd members', 'status' and 'alarm list'. Empty cells leave only spaces, and a paste may lose the
// alignment, so a row is recognized by the form of its cells. The column NODE is missing if talosctl was called without a node.

const (
	talosNode = `^(?:(\S+)\s+)?`
	talosID   = `([0-9a-f]{12,16})\s+`
	talosSize = `([\d.]+ [kMGT]?B)\s+`
)

var (
	talosHeader = regexp.MustCompile(`^(?:NODE\s+)?(?:ID\s+HOSTNAME|MEMBER\s+(?:DB SIZE|ALARM))|^(?:WARNING: )?\d+ errors? occurred:$`)
	talosMember = regexp.MustCompile(talosNode + talosID + `(?:([\w.-]+)\s+)?(https?://\S+)(?:\s+(https?://\S+))?(?:\s+(true|false))?$`)
	// In talosStatus, the columns after LEARNER are PROTOCOL, STORAGE and ERRORS. Older releases have only the last.
	talosStatus = regexp.MustCompile(talosNode + talosID + talosSize + talosSize + `\([\d.]+%\)\s+([0-9a-f]+)\s+(\d+)\s+(\d+)\s+(\d+)\s+(true|false)` +
		`(?:\s+(\d+\.\d+\.\S+))?(?:\s+\d+\.\d+\.\S+)?\s*(.*)`)
	talosAlarm = regexp.MustCompile(talosNode + talosID + `(NOSPACE|CORRUPT)$`)
	talosError = regexp.MustCompile(`^(?:\* |(?:\w+: )?error from node )(\S+): (rpc error: .+)`)
)

// readTalosLine parses a line of talosctl, and reports whether the line was recognised.
func (o *Output) readTalosLine(line string) bool {
	// talosctl pads IDs with zeros, and etcd does not.
	id := func(cell string) string { return strings.TrimLeft(cell, "0") }
	if m := talosMember.FindStringSubmatch(line); m != nil {
		o.addListed(model.Listed{ID: id(m[2]), Name: m[3], PeerURLs: urls(m[4]), ClientURLs: urls(m[5]), Learner: m[6] == "true"})
	} else if m := talosStatus.FindStringSubmatch(line); m != nil {
		s := status{node: cmp.Or(m[1], id(m[2])), id: id(m[2]), size: parseAmount(m[3]), inUse: parseAmount(m[4]), leads: m[5] == m[2], learner: m[9] == "true"}
		s.index, s.term, s.applied, s.version, s.errors = parseAmount(m[6]), parseAmount(m[7]), parseAmount(m[8]), m[10], m[11]
		if id(m[5]) == "" {
			s.errors += " " + noLeader
		}
		o.statuses = append(o.statuses, s)
	} else if m := talosAlarm.FindStringSubmatch(line); m != nil {
		o.alarms = append(o.alarms, model.Alarm{MemberID: id(m[2]), Type: m[3]})
	} else if m := talosError.FindStringSubmatch(line); m != nil {
		o.checks = append(o.checks, check{node: m[1], err: logs.InnermostError(m[2])})
	} else {
		return talosHeader.MatchString(line)
	}
	o.isFromTalos = true
	return true
}

// resolveNodes gives an endpoint to each response of talosctl, which names only the node.
func (b *builder) resolveNodes() {
	endpoint := func(node, id string) string {
		isOnNode := func(url string) bool { return strings.HasPrefix(host(url), net.JoinHostPort(node, "")) }
		for _, l := range b.list {
			isSame := l.ID == id || (id == "" && (l.Name == node || slices.ContainsFunc(slices.Concat(l.PeerURLs, l.ClientURLs), isOnNode)))
			if isSame && len(l.ClientURLs) > 0 {
				return l.ClientURLs[0]
			}
		}
		return "https://" + net.JoinHostPort(node, "2379")
	}
	for i, s := range b.statuses {
		if s.node != "" {
			b.statuses[i].endpoint = endpoint(s.node, s.id)
		}
	}
	for i, c := range b.checks {
		if c.node != "" {
			b.checks[i].endpoint = endpoint(c.node, "")
		}
	}
}
