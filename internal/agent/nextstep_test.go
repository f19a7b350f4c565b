package agent

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const ownURL, otherURL, thirdURL = "http://main-0.main-peer:2380", "http://main-1.main-peer:2380", "http://main-2.main-peer:2380"

// confirmedBy is a membership that a quorum has confirmed.
func confirmedBy(members ...etcd.Member) *cluster {
	return &cluster{asked: []string{"main-1", "main-2"}, confirmed: true, clusterID: 0xc1, members: members}
}

var (
	served = []string{"http://x:2379"}
	self   = etcd.Member{ID: 0xa0, Name: "main-0", PeerURLs: []string{ownURL}, ClientURLs: served}
	other  = etcd.Member{ID: 0xa1, Name: "main-1", PeerURLs: []string{otherURL}, ClientURLs: served}
	third  = etcd.Member{ID: 0xa2, Name: "main-2", PeerURLs: []string{thirdURL}, ClientURLs: served}
	// late is an initial member that has not started yet: the membership has its name, but no client URLs.
	late      = etcd.Member{ID: 0xa0, Name: "main-0", PeerURLs: []string{ownURL}}
	silent    = &cluster{asked: []string{"main-1", "main-2"}, whyUnconfirmed: "none of main-1, main-2 has a leader"}
	noMembers = &cluster{whyUnconfirmed: "no other member is known"}
	sound     = &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0}
	written35 = &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0, LastIndex: 9, V2Request: 7}
	corrupt   = &check{survey: sound, corrupt: "page 7 is gone"}
	aPermit   = &v1alpha1.BootstrapPermit{Permit: "p", InitialCluster: []string{"main-0", "main-1", "main-2"}}
	unjoined  = etcd.Member{ID: 0xb0, PeerURLs: []string{ownURL}, Learner: true}
)

func TestNextStep(t *testing.T) {
	ended := &volumerecord.Fingerprint{}
	for _, test := range []struct {
		name string
		s    startupState
		do   verb
		at   stage
		// reason and message are published.
		reason, message string
		check           func(step) bool
		// uncompared: the keys have not been compared yet.
		uncompared bool
	}{
		{name: "nothing is known", s: startupState{}, do: doInspect},
		{name: "held", s: startupState{heldBy: "h", contents: new(datadir.Present)}, do: doWait, at: lifecycle.New, reason: "Held", message: "action h"},
		{name: "another's volume", s: startupState{mismatch: "member main-1, not main-0"}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch", message: "main-1, not main-0"},

		{name: "data after a clean end", s: startupState{contents: new(datadir.Present), record: volumerecord.Record{Clean: ended}}, do: doValidate, at: lifecycle.Sanity, reason: "DetectedPreviousCleanExit"},
		{name: "data after a crash", s: startupState{contents: new(datadir.Present)}, do: doValidate, at: lifecycle.Full, reason: "DetectedPreviousUncleanExit", check: func(s step) bool { return s.full }},
		{name: "data that was changed", s: startupState{contents: new(datadir.Present), record: volumerecord.Record{Clean: ended}, changed: "db"}, do: doValidate, at: lifecycle.Full, reason: "DetectedPreviousUncleanExit", message: "db has changed", check: func(s step) bool { return s.full }},
		{name: "data that can't be read", s: startupState{contents: new(datadir.Present), check: &check{err: fmt.Errorf("permission denied")}}, do: doWait, message: "permission denied"},
		{name: "sound data, others not asked", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}}, do: doFindCluster},
		{name: "sound data, others silent", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: silent}, do: doStart},
		{name: "sound data that etcd 3.7 can't read", s: startupState{version: etcdproc.Version{Major: 3, Minor: 7, Patch: 3}, contents: new(datadir.Present), check: &check{survey: written35}, cluster: confirmedBy(self, other, third)}, do: doWait, message: "etcd 3.7.3 panics at log entry 7, which etcd 3.5 has written. Run etcd 3.6 first"},
		{name: "sound data that etcd 3.7 can't read, alone", s: startupState{version: etcdproc.Version{Major: 3, Minor: 7}, contents: new(datadir.Present), check: &check{survey: written35}, alone: true}, do: doWait, message: "Run etcd 3.6 first"},
		{name: "the same with etcd 3.6", s: startupState{version: etcdproc.Version{Major: 3, Minor: 6, Patch: 16}, contents: new(datadir.Present), check: &check{survey: written35}, alone: true}, do: doStart},
		{name: "sound data, alone", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, alone: true}, do: doStart},
		{name: "sound data, no API, no member known", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: noMembers}, do: doStart},
		{name: "sound data, a member", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: confirmedBy(self, other, third)}, do: doStart},
		{name: "sound data, peer URLs have changed", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: confirmedBy(etcd.Member{ID: 0xa0, Name: "main-0", PeerURLs: []string{"https://x:2380"}}, other)}, do: doUpdate, check: func(s step) bool { return s.id == 0xa0 }},
		{name: "sound after a crash, keys not compared", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: confirmedBy(self, other, third)}, do: doCompare, uncompared: true},
		{name: "intact after a crash, too large to compare", s: startupState{contents: new(datadir.Present), check: &check{survey: sound},
			cluster: func() *cluster { c := confirmedBy(self, other, third); c.dbSize = 1 << 30; return c }()}, do: doStart, uncompared: true},
		{name: "sound after a clean end, keys not compared", s: startupState{contents: new(datadir.Present), record: volumerecord.Record{Clean: ended}, check: &check{survey: sound}, cluster: confirmedBy(self, other, third)}, do: doStart, uncompared: true},
		{name: "sound after a crash, no member to compare with", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: silent}, do: doStart, uncompared: true},
		{name: "a majority has other keys", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: confirmedBy(self, other, third), compared: &comparison{against: "other keys"}}, do: doSetAside, at: lifecycle.New, reason: "DBCorruptionDetected", message: "other keys"},
		{name: "a volume that was rolled back", s: startupState{contents: new(datadir.Present), check: &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0, LastIndex: 9, ConsistentIndex: 8}}, publishedIndex: 10, publishedID: "a0", cluster: confirmedBy(self, other, third)}, do: doSetAside, at: lifecycle.New, reason: "DBValidationFailed", message: "entry 9", check: func(s step) bool { return s.kept == "RolledBack" }},
		{name: "a volume that was rolled back, no quorum elsewhere", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, publishedIndex: 10, publishedID: "a0", cluster: silent}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch", message: "published entry 10"},
		{name: "the only member's volume was rolled back", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, publishedIndex: 10, publishedID: "a0", alone: true, volume: "vol-1"}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch", message: "accept-volume=vol-1"},
		{name: "the only member's volume was rolled back, and a person has accepted it", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, publishedIndex: 10, publishedID: "a0", alone: true, accepted: true}, do: doStart},
		{name: "what another self was published with", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, publishedIndex: 10, publishedID: "a9", cluster: confirmedBy(self, other, third)}, do: doStart},
		{name: "applied further than its log", s: startupState{contents: new(datadir.Present), check: &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0, LastIndex: 9, ConsistentIndex: 10}}, publishedIndex: 9, publishedID: "a0", cluster: confirmedBy(self, other, third)}, do: doStart},
		{name: "applied further than its log, which has lost its end", s: startupState{contents: new(datadir.Present), check: &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0, LastIndex: 9, ConsistentIndex: 10}}, publishedIndex: 10, publishedID: "a0", cluster: confirmedBy(self, other, third)}, do: doSetAside, at: lifecycle.New, reason: "DBValidationFailed", message: "entry 9", check: func(s step) bool { return s.kept == "RolledBack" }},
		{name: "sound data of another member", s: startupState{contents: new(datadir.Present), check: &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa1}}, cluster: confirmedBy(self, other, third)}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch", message: "belongs to member a1 (main-1)"},
		{name: "sound data of another member that has given way", s: startupState{contents: new(datadir.Present), check: &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa1}}, cluster: confirmedBy(etcd.Member{ID: 0xa1, Name: "main-1", PeerURLs: []string{ownURL}, ClientURLs: served}, third)}, do: doStart},
		{name: "sound data, a learner's peer URLs have changed", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: confirmedBy(etcd.Member{ID: 0xa0, Learner: true, PeerURLs: []string{"https://x:2380"}}, other)}, do: doStart},
		{name: "sound data, removed", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, cluster: confirmedBy(other, third)}, do: doSetAside, at: lifecycle.New, reason: "DBValidationFailed", message: "removed", check: func(s step) bool { return s.kept == "Removed" }},
		{name: "sound data of another cluster", s: startupState{contents: new(datadir.Present), check: &check{survey: &datadir.Survey{ClusterID: 0xc2, MemberID: 0xa0}}, cluster: confirmedBy(self, other)}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch", message: "c2"},
		{name: "sound data, read-only", s: startupState{contents: new(datadir.Present), check: &check{survey: sound}, alone: true, readOnly: true}, do: doWait, message: "read-only"},

		{name: "corrupt, others not asked", s: startupState{contents: new(datadir.Present), check: corrupt}, do: doFindCluster},
		{name: "corrupt, and the only member", s: startupState{contents: new(datadir.Present), check: corrupt, alone: true}, do: doWait, at: lifecycle.New, reason: "DBCorruptionDetected", message: "Restore a backup", check: func(s step) bool { return s.corrupt == "page 7 is gone" }},
		{name: "corrupt, no quorum elsewhere", s: startupState{contents: new(datadir.Present), check: corrupt, cluster: silent}, do: doWait, at: lifecycle.New, reason: "DBCorruptionDetected", message: "none of main-1, main-2 has a leader"},
		{name: "corrupt, a quorum elsewhere", s: startupState{contents: new(datadir.Present), check: corrupt, cluster: confirmedBy(self, other, third)}, do: doSetAside, at: lifecycle.New, reason: "DBCorruptionDetected", check: func(s step) bool { return s.kept == "Corrupt" }},
		{name: "corrupt, of another cluster by its marker", s: startupState{contents: new(datadir.Present), check: &check{corrupt: "x"}, record: volumerecord.Record{Marker: &volumerecord.Marker{ClusterID: "c9"}}, cluster: confirmedBy(self, other)}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch"},
		{name: "corrupt, read-only", s: startupState{contents: new(datadir.Present), check: corrupt, cluster: confirmedBy(self, other), readOnly: true}, do: doWait, message: "read-only"},
		{name: "a torn log after a crash", s: startupState{contents: new(datadir.Present), check: &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0, TornTail: true}}, cluster: confirmedBy(self, other)}, do: doStart},
		{name: "the only member's torn log after a clean end", s: startupState{contents: new(datadir.Present), record: volumerecord.Record{Clean: ended}, changed: "wal", check: &check{survey: &datadir.Survey{TornTail: true}}, alone: true, volume: "vol-1"}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch", message: "accept-volume=vol-1"},
		{name: "the only member's torn log after a clean end, and a person has accepted it", s: startupState{contents: new(datadir.Present), record: volumerecord.Record{Clean: ended}, changed: "wal", check: &check{survey: &datadir.Survey{TornTail: true}}, alone: true, accepted: true}, do: doStart},
		{name: "a torn log after a clean end", s: startupState{contents: new(datadir.Present), record: volumerecord.Record{Clean: ended}, changed: "wal", check: &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0, TornTail: true}}, cluster: confirmedBy(self, other)}, do: doSetAside, at: lifecycle.New, reason: "DBCorruptionDetected", message: "the WAL's end is missing"},

		{name: "empty, others not asked", s: startupState{contents: new(datadir.Empty)}, do: doFindCluster},
		{name: "empty, no API", s: startupState{contents: new(datadir.Empty), cluster: silent}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "can't be reached"},
		{name: "empty, no EtcdMember", s: startupState{contents: new(datadir.Empty), api: apiNone, cluster: noMembers}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "adopt"},
		{name: "empty, no permit", s: startupState{contents: new(datadir.Empty), api: apiKnown, alone: true}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "no permit"},
		{name: "empty, a permit", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, cluster: silent}, do: doUsePermit, check: func(s step) bool { return s.permit == "p" && len(s.members) == 3 }},
		{name: "empty, the permit is used", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, permitUsed: "p", cluster: silent}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "has been used"},
		{name: "empty, a second permit after a first cluster", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, permitUsed: "o", clusterID: "c1", cluster: silent}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "never bootstrapped"},
		{name: "empty, a permit, and a volume that has seen a cluster", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, record: volumerecord.Record{Marker: &volumerecord.Marker{ClusterID: "c1"}}, cluster: silent}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "never bootstrapped"},
		{name: "empty, a permit for others", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: &v1alpha1.BootstrapPermit{Permit: "p", InitialCluster: []string{"main-1"}}, cluster: silent}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "this member is main-0"},
		{name: "empty, read-only", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, cluster: silent, readOnly: true}, do: doWait, message: "read-only"},
		{name: "the permit is recorded", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, permitUsed: "p", record: volumerecord.Record{Bootstrap: &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}}, cluster: silent}, do: doBootstrap},
		{name: "the first start was interrupted", s: startupState{contents: new(datadir.Fresh), api: apiKnown, permit: aPermit, permitUsed: "p", record: volumerecord.Record{Bootstrap: &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}, Marker: &volumerecord.Marker{Member: "main-0"}}, cluster: silent}, do: doSetAside, message: "interrupted"},
		{name: "the first start was interrupted before it wrote a file", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, permitUsed: "p", record: volumerecord.Record{Bootstrap: &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}, Marker: &volumerecord.Marker{Member: "main-0"}}, cluster: silent}, do: doBootstrap},
		{name: "an interrupted bootstrap, and the API is away", s: startupState{contents: new(datadir.Empty), record: volumerecord.Record{Bootstrap: &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}}, cluster: silent}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "bootstrap"},
		{name: "a late initial member", s: startupState{initialID: 0xa0, contents: new(datadir.Empty), api: apiKnown, permit: aPermit, cluster: confirmedBy(late, other, third)}, do: doUsePermit},
		{name: "a late initial member whose permit is recorded", s: startupState{initialID: 0xa0, contents: new(datadir.Empty), api: apiKnown, permit: aPermit, permitUsed: "p", record: volumerecord.Record{Bootstrap: &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}}, cluster: confirmedBy(late, other, third)}, do: doBootstrap},
		{name: "a late initial member of a cluster that was bootstrapped with another token", s: startupState{initialID: 0xaf, contents: new(datadir.Empty), api: apiKnown, permit: aPermit, cluster: confirmedBy(late, other, third)}, do: doRemove, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "likewise, and its permit is recorded", s: startupState{initialID: 0xaf, contents: new(datadir.Empty), api: apiKnown, permit: aPermit, permitUsed: "p", record: volumerecord.Record{Bootstrap: &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}}, cluster: confirmedBy(late, other, third)}, do: doRemove, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "a permit, and a cluster that does not wait for it", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, cluster: confirmedBy(other, third)}, do: doAdd, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},

		{name: "joins", s: startupState{contents: new(datadir.Empty), api: apiKnown, cluster: confirmedBy(other, third)}, do: doAdd, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "no room for a copy", s: startupState{contents: new(datadir.Empty), api: apiKnown, available: 100 << 20, cluster: confirmedBy(other, third)}, do: doWait, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner", message: "has 100Mi left, and a copy of the cluster's data needs 128Mi"},
		{name: "joins without the API", s: startupState{contents: new(datadir.Empty), cluster: confirmedBy(other, third)}, do: doAdd, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "another cluster answers", check: func(s step) bool { return strings.Contains(s.message, ", delete this member's EtcdMember") }, s: startupState{contents: new(datadir.Empty), api: apiKnown, clusterID: "c9", cluster: confirmedBy(self, other, third)}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch", message: "does not join another cluster"},
		{name: "another cluster answers, by the volume's marker", check: func(s step) bool {
			return strings.Contains(s.message, ", delete this member's PVC, pod and EtcdMember")
		}, s: startupState{contents: new(datadir.Empty), record: volumerecord.Record{Marker: &volumerecord.Marker{ClusterID: "c9"}}, cluster: confirmedBy(other, third)}, do: doWait, at: lifecycle.New, reason: "VolumeMismatch", message: "does not join another cluster"},
		{name: "a permit that is void", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, invalidPermit: "p", whyPermitInvalid: "no bootstrap record", cluster: silent}, do: doWait, at: lifecycle.New, reason: "NoPermit", message: "no bootstrap record"},
		{name: "a late initial member whose permit is void", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, invalidPermit: "p", cluster: confirmedBy(late, other, third)}, do: doRemove, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "has lost its volume", s: startupState{contents: new(datadir.Empty), api: apiKnown, clusterID: "c1", cluster: confirmedBy(self, other, third)}, do: doRemove, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner", check: func(s step) bool { return s.id == 0xa0 }},
		{name: "has lost its volume after a permit that is used", s: startupState{contents: new(datadir.Empty), api: apiKnown, permit: aPermit, permitUsed: "p", cluster: confirmedBy(late, other, third)}, do: doRemove, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "no room, and a former self", s: startupState{contents: new(datadir.Empty), api: apiKnown, available: 1 << 20, cluster: confirmedBy(self, other, third)}, do: doWait, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner", message: "has 1Mi left"},
		{name: "was added by another client", s: startupState{contents: new(datadir.Empty), api: apiKnown, cluster: confirmedBy(unjoined, other, third)}, do: doRemove, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "was added by itself", s: startupState{contents: new(datadir.Empty), api: apiKnown, record: volumerecord.Record{Joining: "b0"}, cluster: confirmedBy(unjoined, other, third)}, do: doStart, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "was added, started, and has lost its data", s: startupState{contents: new(datadir.Empty), api: apiKnown, record: volumerecord.Record{Joining: "b0"}, cluster: confirmedBy(etcd.Member{ID: 0xb0, Name: "main-0", Learner: true, PeerURLs: []string{ownURL}, ClientURLs: served}, other)}, do: doForgetJoining, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "was added, and promoted by another client before it lost its data", s: startupState{contents: new(datadir.Empty), api: apiKnown, record: volumerecord.Record{Joining: "b0"}, cluster: confirmedBy(etcd.Member{ID: 0xb0, PeerURLs: []string{ownURL}}, other)}, do: doForgetJoining, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "was added, and removed by another client", s: startupState{contents: new(datadir.Empty), api: apiKnown, record: volumerecord.Record{Joining: "b0"}, cluster: confirmedBy(other)}, do: doForgetJoining, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner"},
		{name: "another learner", s: startupState{contents: new(datadir.Empty), api: apiKnown, cluster: confirmedBy(other, etcd.Member{ID: 0xb2, Name: "main-2", PeerURLs: []string{thirdURL}, ClientURLs: served, Learner: true})}, do: doWait, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner", message: "b2 (main-2)"},
		{name: "another learner that has not started", s: startupState{contents: new(datadir.Empty), api: apiKnown, cluster: confirmedBy(other, etcd.Member{ID: 0xb2, PeerURLs: []string{thirdURL}, Learner: true})}, do: doWait, at: lifecycle.Pending, reason: "WaitingToJoinAsLearner", message: thirdURL},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.s.name, test.s.peerURLs = "main-0", []string{ownURL}
			if !test.uncompared && test.s.compared == nil {
				test.s.compared = &comparison{}
			}
			if test.s.available == 0 {
				test.s.available = -1
			}
			got := nextStep(&test.s)
			if got.do != test.do || got.at != test.at || got.reason != test.reason || !strings.Contains(got.message, test.message) || test.check != nil && !test.check(got) {
				t.Errorf("got %+v", got)
			}
			if got.at != lifecycle.Unknown && !slices.ContainsFunc(append(lifecycle.Stages, lifecycle.Unknown), func(from stage) bool { return lifecycle.Allowed(from, got.at, got.reason) }) {
				t.Errorf("nothing leads to %s with reason %s", got.at, got.reason)
			}
		})
	}
}

// TestNextStepNever goes through all mixtures of what can be known, and wants that no step does what none may.
func TestNextStepNever(t *testing.T) {
	clusters := []*cluster{nil, noMembers, silent, confirmedBy(self, other, third), confirmedBy(other, third), confirmedBy(unjoined, other),
		confirmedBy(late, other, third), confirmedBy(other, etcd.Member{ID: 0xb2, PeerURLs: []string{thirdURL}, Learner: true})}
	checks := []*check{nil, {survey: sound}, corrupt, {corrupt: "no database"}, {err: fmt.Errorf("x")}, {survey: &datadir.Survey{ClusterID: 0xc2, MemberID: 0xa0}},
		{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0, TornTail: true}}}
	records := []volumerecord.Record{{}, {Clean: &volumerecord.Fingerprint{}}, {Marker: &volumerecord.Marker{ClusterID: "c1"}}, {Marker: &volumerecord.Marker{Member: "main-0"}, Bootstrap: &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}},
		{Joining: "b0"}, {Joining: "b0", Marker: &volumerecord.Marker{ClusterID: "c1"}}, {Bootstrap: &volumerecord.Bootstrap{Permit: "p", InitialCluster: aPermit.InitialCluster}, Marker: &volumerecord.Marker{ClusterID: "c1"}}}
	all, done := 0, map[verb]int{}
	for _, c := range []*datadir.Contents{nil, new(datadir.Empty), new(datadir.Fresh), new(datadir.Present)} {
		for _, check := range checks {
			for _, rec := range records {
				for _, cl := range clusters {
					for _, api := range []apiKnowledge{apiUnreachable, apiNone, apiKnown} {
						for _, permit := range []*v1alpha1.BootstrapPermit{nil, aPermit} {
							for _, used := range []v1alpha1.UID{"", "p", "o"} {
								for _, id := range []v1alpha1.EtcdID{"", "c1"} {
									for flags := range 64 {
										s := &startupState{name: "main-0", peerURLs: []string{ownURL}, initialID: 0xa0, available: -1, api: api, record: rec, contents: c, check: check, cluster: cl,
											alone: flags&1 != 0 && (cl == nil || cl == noMembers), readOnly: flags&2 != 0}
										if api == apiKnown {
											s.permit, s.permitUsed, s.clusterID = permit, used, id
										}
										if flags&4 != 0 {
											s.heldBy = "h"
										}
										if flags&8 != 0 {
											s.changed = "db"
										}
										if flags&16 != 0 {
											s.compared = &comparison{}
											if flags&32 != 0 {
												s.compared.against = "x"
											}
										} else if flags&32 != 0 {
											s.publishedIndex, s.publishedID = 10, "a0"
										}
										all++
										got := nextStep(s)
										done[got.do]++
										if why := forbidden(s, got); why != "" {
											t.Fatalf("%s: %+v for %+v, cluster %+v, record %+v, check %+v", why, got, s, s.cluster, s.record, s.check)
										}
									}
								}
							}
						}
					}
				}
			}
		}
	}
	t.Logf("%d situations: %v", all, done)
	for v := doWait; v <= doStart; v++ {
		if done[v] == 0 && v != doUpdate {
			t.Errorf("no situation leads to step %d", v)
		}
	}
}

// forbidden says which rule a step breaks. It knows the rules by their words and not by the code.
func forbidden(s *startupState, got step) string {
	starts := got.do == doStart || got.do == doBootstrap
	changes := starts || got.do == doRemove || got.do == doAdd || got.do == doSetAside || got.do == doUsePermit || got.do == doUpdate
	has := s.contents != nil && *s.contents == datadir.Present
	confirmed := s.cluster != nil && s.cluster.confirmed
	bootstraps := got.do == doBootstrap || got.do == doUsePermit
	listed := func(match func(etcd.Member) bool) bool {
		return confirmed && slices.ContainsFunc(s.cluster.members, match)
	}
	switch {
	case s.heldBy != "" && got.do != doWait:
		return "a held member does something"
	case changes && s.contents == nil:
		return "something is changed before the data was inspected"
	case starts && s.readOnly:
		return "starts on a read-only volume"
	case bootstraps && has:
		return "bootstraps a cluster over data"
	case bootstraps && (s.clusterID != "" || s.record.Marker != nil && s.record.Marker.ClusterID != ""):
		return "bootstraps a second cluster"
	case bootstraps && s.api != apiKnown:
		return "bootstraps a cluster without having read the permit"
	case bootstraps && confirmed && !listed(func(m etcd.Member) bool {
		return len(m.ClientURLs) == 0 && !m.Learner && m.ID == s.initialID && slices.Equal(m.PeerURLs, s.peerURLs)
	}):
		return "bootstraps a cluster beside a running one"
	case got.do == doUsePermit && (s.permit == nil || s.permitUsed == s.permit.Permit):
		return "uses a permit twice"
	case got.do == doBootstrap && (s.record.Bootstrap == nil || s.permitUsed != s.record.Bootstrap.Permit):
		return "bootstraps a cluster before the use of its permit is recorded"
	case got.do == doStart && has && (s.check == nil || s.check.err != nil || s.check.corrupt != "" || s.compared != nil && s.compared.against != ""):
		return "starts with data that is not known to be sound"
	case got.do == doStart && has && s.record.Clean == nil && confirmed && s.compared == nil:
		return "starts after a crash without comparing its keys"
	case starts && has && !s.alone && s.publishedIndex > s.check.survey.LastIndex:
		return "starts with an older state of its volume"
	case (got.do == doRemove || got.do == doAdd || starts && !has) && confirmed && s.knownCluster() != "" && s.knownCluster() != volumerecord.IDOf(s.cluster.clusterID):
		return "joins another cluster"
	case got.do == doStart && has && confirmed && s.check.survey.ClusterID != s.cluster.clusterID:
		return "starts with another cluster's data"
	case got.do == doStart && !has && !listed(func(m etcd.Member) bool {
		return volumerecord.IDOf(m.ID) == s.record.Joining && m.Learner && len(m.ClientURLs) == 0
	}):
		return "starts empty"
	case got.do == doSetAside && *s.contents == datadir.Fresh:
		return "" // There is nothing in it.
	case starts && *s.contents == datadir.Fresh:
		return "starts with half a database"
	case (got.do == doSetAside || got.do == doRemove || got.do == doAdd) && !confirmed:
		return "gives up data or membership without a quorum elsewhere"
	case got.do == doRemove && !listed(func(m etcd.Member) bool {
		return m.ID == got.id && (m.Name == s.name || slices.Contains(m.PeerURLs, ownURL))
	}):
		return "removes another member"
	case got.do == doRemove && has:
		return "removes a member that has data"
	case got.do == doAdd && listed(func(m etcd.Member) bool { return m.Learner }):
		return "adds a second learner"
	case got.do == doSetAside && s.check.survey != nil && s.check.survey.ClusterID != s.cluster.clusterID:
		return "sets another cluster's data aside"
	}
	return ""
}

// TestOnesDataOnAll: a person has put one restored directory, a cluster of main-0 alone, on all three volumes. Started together, none finds a
// leader, and each becomes one.
func TestOnesDataOnAll(t *testing.T) {
	got := nextStep(&startupState{name: "main-1", peerURLs: []string{otherURL}, available: -1, api: apiKnown, contents: new(datadir.Present),
		check:   &check{survey: &datadir.Survey{ClusterID: 0xc2, MemberID: 0xa0, Members: []etcd.Member{{ID: 0xa0, Name: "main-0", PeerURLs: []string{ownURL}}}}},
		cluster: &cluster{asked: []string{"main-0", "main-2"}, whyUnconfirmed: "none of main-0, main-2 has a leader"}})
	if got.do != doWait {
		t.Errorf("main-1 does step %d (doStart is %d) as member main-0: %+v", got.do, doStart, got)
	}
}

// TestUnnamedDataOnAll: likewise, with data that names none of the members, as etcdutl restores it by default. The first member may start with it.
func TestUnnamedDataOnAll(t *testing.T) {
	start := func(name, data, url string, spent string) step {
		all := []string{"main-0", "main-1", "main-2"}
		return nextStep(&startupState{name: name, peerURLs: []string{"http://" + name + ".main-peer:2380"}, available: -1, api: apiKnown, contents: new(datadir.Present), volume: "vol-1", record: volumerecord.Record{Spent: spent},
			check:   &check{survey: &datadir.Survey{ClusterID: 0xc2, MemberID: 0xa0, Members: []etcd.Member{{ID: 0xa0, Name: data, PeerURLs: []string{url}}}}},
			cluster: &cluster{asked: slices.DeleteFunc(all, func(n string) bool { return n == name }), whyUnconfirmed: "none has a leader"}})
	}
	const local = "http://localhost:2380"
	for _, name := range []string{"main-1", "main-2"} {
		if got := start(name, "default", local, ""); got.do != doWait || !strings.HasSuffix(got.message, "accept-volume=vol-1 --field-manager=etcdmember") {
			t.Errorf("%s begins a cluster of its own with what main-0 may have, too: %+v", name, got)
		}
	}
	if got := start("main-1", "default", local, "vol-1"); !strings.Contains(got.message, "has been used already") {
		t.Errorf("it names a command that changes nothing: %+v", got)
	}
	if got := start("main-0", "default", local, ""); got.do != doStart {
		t.Errorf("no member starts: %+v", got)
	}
	// Members start after a power failure even if they were bootstrapped under other names, or have not published their names yet.
	for _, data := range []string{"infra2", ""} {
		if got := start("main-1", data, otherURL, ""); got.do != doStart {
			t.Errorf("with its own data as %q: %+v", data, got)
		}
	}
}

// TestWholeClusterBroughtBack: a person has restored all three members from one snapshot, with the token of the manifest. Each waits for a quorum of the others.
func TestWholeClusterBroughtBack(t *testing.T) {
	for _, accepted := range []bool{false, true} {
		got := nextStep(&startupState{name: "main-0", peerURLs: []string{ownURL}, available: -1, api: apiKnown, contents: new(datadir.Present), compared: &comparison{},
			check: &check{survey: &datadir.Survey{ClusterID: 0xc1, MemberID: 0xa0, LastIndex: 9}}, publishedIndex: 1000, publishedID: "a0", cluster: silent, accepted: accepted, volume: "vol-1"})
		if got.do == doWait && !strings.Contains(got.message, "delete") && !strings.Contains(got.message, "annotate") {
			t.Errorf("accepted=%v: it waits for ever, and says no way out: %s", accepted, got.message)
		}
	}

	// Nor does it help to delete the EtcdMember, which owns nothing: the agent publishes again what the former one had.
	at := time.Now()
	c := runningCore(at)
	c.setObject(edm(func(m *v1alpha1.EtcdMember) {
		m.Status = v1alpha1.EtcdMemberStatus{ID: "a0", ClusterID: "c1", Raft: &v1alpha1.RaftStatus{Index: 1000}, PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherAgent}}
	}), at)
	c.setObject(nil, at)
	c.setObject(edm(func(m *v1alpha1.EtcdMember) { m.UID = "another" }), at)
	if d, ok := c.draft(at); ok && d.Status.Raft != nil && d.Status.ID == "a0" {
		t.Errorf("the new EtcdMember gets ID %s and raft index %d of the former one, by which the data is too old again", d.Status.ID, d.Status.Raft.Index)
	}
}

// TestNotEmpty: a permit is used only after all other initial members have published that they have no data.
func TestNotEmpty(t *testing.T) {
	member := func(reasons ...string) *v1alpha1.EtcdMember {
		m := &v1alpha1.EtcdMember{Generation: 2, Spec: v1alpha1.EtcdMemberSpec{Bootstrap: aPermit}, Status: v1alpha1.EtcdMemberStatus{ObservedGeneration: 2}}
		for _, r := range reasons {
			state := v1alpha1.StateNew
			switch r {
			case "DetectedPreviousUncleanExit":
				state = v1alpha1.StateInitializing
			case "ClusterFounded":
				state = v1alpha1.StateStarted
			}
			m.Status.Transitions = append(m.Status.Transitions, v1alpha1.Transition{State: state, Reason: r})
		}
		return m
	}
	but := func(m *v1alpha1.EtcdMember, f func(*v1alpha1.EtcdMember)) *v1alpha1.EtcdMember { f(m); return m }
	for _, test := range []struct {
		name  string
		other *v1alpha1.EtcdMember
		want  string
	}{
		{"it is empty", member("ClusterScaledUp", "NoPermit"), ""},
		{"it was held, and is empty", member("ClusterScaledUp", "Held", "NoPermit"), ""},
		{"it has used this permit", but(member("ClusterScaledUp", "ClusterFounded"), func(m *v1alpha1.EtcdMember) { m.Status.BootstrapPermitUsed, m.Status.ClusterID = "p", "c" }), ""},
		{"it has used another permit", but(member("ClusterScaledUp", "ClusterFounded"), func(m *v1alpha1.EtcdMember) { m.Status.BootstrapPermitUsed = "o" }), "main-2 may have data of a cluster"},
		{"it has data", member("DetectedPreviousUncleanExit"), "a second cluster is never bootstrapped"},
		{"it has had data", member("DetectedPreviousUncleanExit", "NoPermit"), "main-2 may have data"},
		{"it was in a cluster", but(member("ClusterScaledUp", "NoPermit"), func(m *v1alpha1.EtcdMember) { m.Status.ClusterID = "c" }), "main-2 may have data"},
		{"it is held", member("ClusterScaledUp", "Held"), "main-2 may have data"},
		{"it has said nothing", member(), "waiting until main-2 reports that it has no data"},
		{"it has said it before it was given the permit", but(member("NoPermit"), func(m *v1alpha1.EtcdMember) { m.Generation = 3 }), "waiting until main-2 reports"},
		{"it is yet to be given the permit", but(member("NoPermit"), func(m *v1alpha1.EtcdMember) { m.Spec.Bootstrap = nil }), "waiting until main-2 reports"},
		{"it is not there", nil, "EtcdMember main-2 is gone"},
	} {
		if got := whyNotEmpty("main-2", aPermit.Permit, test.other); !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%s: %q, want %q", test.name, got, test.want)
		}
	}
}
