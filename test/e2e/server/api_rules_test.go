package server

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// ruleCase is how a rule of a schema is tried: on an example, merged with YAML in which null takes a field away.
type ruleCase struct {
	// example is a file in testdata/api, without what its extension and directory are.
	example string
	// old is what an object is created with before it is updated. Empty: the rule is tried by creating objects.
	old string
	// accepted and refused are what the object becomes, or is created with.
	accepted, refused []string
	// status says that the status is updated, not the rest.
	status bool
	// replace says that the status is not merged but replaced.
	replace bool
}

// ruleCases have each rule of each schema, by the kind, the field that it stands at, and its message.
var ruleCases = map[string]ruleCase{
	"EtcdMember : metadata.name must be no longer than 63 characters: it is a pod's name and the value of a label": {
		example: "etcdmember-stepdown",
		accepted: []string{
			"{metadata: {name: " + strings.Repeat("p", 56) + "-main-0}}",
			"{metadata: {name: " + strings.Repeat("p", 63) + "}, spec: {podName: " + strings.Repeat("p", 63) + "}}",
		},
		refused: []string{"{metadata: {name: " + strings.Repeat("p", 57) + "-main-0}}"},
	},
	"EtcdMember : metadata.name must be spec.podName, or a member name prefix, a hyphen and spec.podName": {
		example:  "etcdmember-stepdown",
		accepted: []string{"{metadata: {name: main-0}}", "{metadata: {name: a-b-main-0}}"},
		refused:  []string{"{metadata: {name: main-1}}", "{metadata: {name: eastmain-0}}", "{metadata: {name: main-0-east}}"},
	},
	"EtcdMember : spec.action may be replaced only after it has finished, see status.action; remove it first to withdraw it": {
		example:  "etcdmember-stepdown",
		old:      "{status: {action: {id: a, type: StepDown, state: InProgress}}}",
		accepted: []string{"{spec: {action: null}}", "{}"},
		refused:  []string{"{spec: {action: {id: b}}}"},
	},
	"EtcdMember spec: bootstrap may be added or removed, not changed: a permit bootstraps one cluster, once": {
		example:  "etcdmember-archive",
		old:      "{}",
		accepted: []string{"{spec: {bootstrap: null}}", "{}"},
		refused:  []string{"{spec: {bootstrap: {permit: another}}}", "{spec: {bootstrap: {initialCluster: [main-0]}}}"},
	},
	"EtcdMember spec.action: archive must be set if, and only if, type is Archive": {
		example:  "etcdmember-archive",
		accepted: []string{"{}", "{spec: {action: {type: Hold, archive: null}}}"},
		refused:  []string{"{spec: {action: {archive: null}}}", "{spec: {action: {type: Verify}}}"},
	},
	"EtcdMember spec.action: stepDown may be set only if type is StepDown": {
		example:  "etcdmember-stepdown",
		accepted: []string{"{}", "{spec: {action: {stepDown: null}}}"},
		refused:  []string{"{spec: {action: {type: Defragment}}}"},
	},
	"EtcdMember spec.action: rollVolume must be set if, and only if, type is RollVolume": {
		example:  "etcdmember-rollvolumes",
		accepted: []string{"{}", "{spec: {action: {type: Hold, rollVolume: null}}}"},
		refused:  []string{"{spec: {action: {rollVolume: null}}}", "{spec: {action: {type: Verify}}}"},
	},
	"EtcdMember spec.action: an action is immutable: use a new id to request another action": {
		example:  "etcdmember-stepdown",
		old:      "{status: {action: {id: a, type: StepDown, state: Succeeded}}}",
		accepted: []string{"{spec: {action: {id: b, type: Hold, stepDown: null}}}"},
		refused:  []string{"{spec: {action: {stepDown: {to: east-main-2}}}}", "{spec: {action: {notAfter: \"2026-12-02T00:00:00Z\"}}}"},
	},
	"EtcdMember spec.action.archive: storeName must be set if, and only if, mode is Store": {
		example:  "etcdmember-archive",
		accepted: []string{"{}", "{spec: {action: {archive: {mode: KeepAside, storeName: null}}}}"},
		refused:  []string{"{spec: {action: {archive: {mode: KeepAside}}}}", "{spec: {action: {archive: {storeName: null}}}}"},
	},
	"EtcdMember spec.clusterRef: clusterRef is immutable: a member does not change its cluster": {
		example:  "etcdmember-stepdown",
		old:      "{}",
		accepted: []string{"{}"},
		refused:  []string{"{spec: {clusterRef: {name: events}}}", "{spec: {clusterRef: {kind: StatefulSet}}}"},
	},
	"EtcdMember spec.podName: podName is immutable: it is the identity that may publish the member's status": {
		example:  "etcdmember-stepdown",
		old:      "{metadata: {name: a-b-0}, spec: {podName: b-0}}",
		accepted: []string{"{metadata: {name: a-b-0}, spec: {podName: b-0}}"},
		refused:  []string{"{metadata: {name: a-b-0}, spec: {podName: a-b-0}}"},
	},
	"EtcdMember status.publishedBy.samplingInterval: samplingInterval must not be negative": {
		example: "etcdmember-stepdown", status: true,
		old:      "{}",
		accepted: []string{"{status: {publishedBy: {type: Observer, samplingInterval: 0s}}}"},
		refused:  []string{"{status: {publishedBy: {type: Observer, samplingInterval: -1s}}}"},
	},

	"EtcdMemberTask : status.phase of a finished task is immutable": {
		example: "etcdmembertask-snapshot", status: true, replace: true,
		old:      "{status: {phase: Failed, reason: a}}",
		accepted: []string{"{status: {phase: Failed, reason: b}}"},
		refused:  []string{"{status: {phase: Running}}", "{status: {phase: Succeeded}}", "{status: {reason: a}}", "{status: null}"},
	},
	"EtcdMemberTask status.members[].soak: soak must not be negative": {
		example: "etcdmembertask-rollvolumes", status: true,
		old:      "{}",
		accepted: []string{"{status: {members: [{name: main-0, phase: Done, soak: 0s}]}}"},
		refused:  []string{"{status: {members: [{name: main-0, phase: Done, soak: -1s}]}}"},
	},
	"EtcdMemberTask status.evidence.longestGap: longestGap must not be negative": {
		example: "etcdmembertask-snapshot", status: true,
		old:      "{}",
		accepted: []string{"{status: {evidence: {longestGap: 0s}}}"},
		refused:  []string{"{status: {evidence: {longestGap: -1s}}}"},
	},
	"EtcdMemberTask status.evidence.longestUnobserved: longestUnobserved must not be negative": {
		example: "etcdmembertask-snapshot", status: true,
		old:      "{}",
		accepted: []string{"{status: {evidence: {longestUnobserved: 0s}}}"},
		refused:  []string{"{status: {evidence: {longestUnobserved: -1s}}}"},
	},
	"EtcdMemberTask spec: spec is immutable except for desired, finish and force: create another task": {
		example:  "etcdmembertask-rollvolumes",
		old:      "{}",
		accepted: []string{"{spec: {desired: Paused}}", "{spec: {desired: Aborted}}", "{spec: {finish: true}}"},
		refused: []string{
			"{spec: {clusterRef: {name: events}}}", "{spec: {members: [{name: main-0, uid: another}]}}", "{spec: {members: [{name: main-1, uid: a}]}}",
			"{spec: {config: {rollVolumes: {size: 20Gi}}}}", "{spec: {config: {rollVolumes: null, rollPods: {}}}}",
			"{spec: {notAfter: \"2026-12-03T00:00:00Z\"}}", "{spec: {notAfter: null}}",
			"{spec: {progressDeadline: 1h}}", "{spec: {progressDeadline: 31m}}", "{spec: {ttlAfterFinished: 1h}}",
			"{spec: {allowDowntime: false}}", "{spec: {allowDowntime: null}}",
		},
	},
	"EtcdMemberTask spec.config.upgrade.soak: soak must be between 0s and 24h": {
		example:  "etcdmembertask-upgrade",
		accepted: []string{"{spec: {config: {upgrade: {soak: 0s}}}}", "{spec: {config: {upgrade: {soak: 24h}}}}"},
		refused:  []string{"{spec: {config: {upgrade: {soak: -1s}}}}", "{spec: {config: {upgrade: {soak: 24h1s}}}}"},
	},
	"EtcdMemberTask spec: a replace task must list exactly one member": {
		example:  "etcdmembertask-replace",
		accepted: []string{"{}"},
		refused:  []string{"{spec: {members: [{name: main-1, uid: a}, {name: main-2, uid: b}]}}"},
	},
	"EtcdMemberTask spec.config.replace.soak: soak must be between 0s and 24h": {
		example:  "etcdmembertask-replace",
		accepted: []string{"{spec: {config: {replace: {soak: 0s}}}}", "{spec: {config: {replace: {soak: 24h}}}}"},
		refused:  []string{"{spec: {config: {replace: {soak: -1s}}}}", "{spec: {config: {replace: {soak: 24h1s}}}}"},
	},
	"EtcdMemberTask spec.desired: an aborted task can't be resumed: create another one": {
		example:  "etcdmembertask-snapshot",
		old:      "{spec: {desired: Aborted}}",
		accepted: []string{"{spec: {desired: Aborted}}"},
		refused:  []string{"{spec: {desired: Run}}", "{spec: {desired: Paused}}", "{spec: {desired: null}}"},
	},
	"EtcdMemberTask spec: force may be set only if desired is Aborted": {
		example:  "etcdmembertask-snapshot",
		accepted: []string{"{spec: {desired: Aborted, force: true}}", "{spec: {force: false}}"},
		refused:  []string{"{spec: {force: true}}", "{spec: {desired: Paused, force: true}}"},
	},
	"EtcdMemberTask spec.progressDeadline: progressDeadline must be at least 10s": {
		example:  "etcdmembertask-snapshot",
		accepted: []string{"{spec: {progressDeadline: 10s}}", "{}"},
		refused:  []string{"{spec: {progressDeadline: 9s}}", "{spec: {progressDeadline: -1h}}"},
	},
	"EtcdMemberTask spec.ttlAfterFinished: ttlAfterFinished must not be negative": {
		example:  "etcdmembertask-snapshot",
		accepted: []string{"{spec: {ttlAfterFinished: 0s}}", "{}"},
		refused:  []string{"{spec: {ttlAfterFinished: -1s}}"},
	},
	"EtcdMemberTask spec.config.archive: storeName must be set if, and only if, mode is Store": {
		example:  "etcdmembertask-archive",
		accepted: []string{"{}", "{spec: {config: {archive: {mode: KeepAside, storeName: null}}}}"},
		refused:  []string{"{spec: {config: {archive: {mode: RetainVolume}}}}", "{spec: {config: {archive: {storeName: null}}}}"},
	},
	"EtcdMemberTask spec.config.archive: volumeSnapshotClassName may be set only if mode is VolumeSnapshot": {
		example:  "etcdmembertask-archive-snapshot",
		accepted: []string{"{}", "{spec: {config: {archive: {volumeSnapshotClassName: null}}}}"},
		refused:  []string{"{spec: {config: {archive: {mode: KeepAside}}}}"},
	},
	"EtcdMemberTask spec.config.restore: archiveName must be set if, and only if, source is Archive": {
		example:  "etcdmembertask-restore",
		accepted: []string{"{}", "{spec: {config: {restore: {source: Survivor, archiveName: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {archiveName: null}}}}", "{spec: {config: {restore: {source: Backup}}}}"},
	},
	"EtcdMemberTask spec.config.restore: member may be set only if source is Survivor": {
		example:  "etcdmembertask-restore-snapshot",
		accepted: []string{"{}", "{spec: {config: {restore: {source: Backup, member: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {source: Backup}}}}"},
	},
	"EtcdMemberTask spec.config.restore: oldCluster may be set only if newCluster is true": {
		example:  "etcdmembertask-restore-snapshot",
		accepted: []string{"{}", "{spec: {config: {restore: {newCluster: false, oldCluster: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {newCluster: false}}}}", "{spec: {config: {restore: {newCluster: null}}}}"},
	},
	"EtcdMemberTask spec.config.restore: compareBackup may be set only if source is Survivor, without a member": {
		example:  "etcdmembertask-restore-newest",
		accepted: []string{"{}", "{spec: {config: {restore: {compareBackup: null, member: main-0}}}}"},
		refused:  []string{"{spec: {config: {restore: {source: Backup}}}}", "{spec: {config: {restore: {member: main-0}}}}"},
	},
	"EtcdMemberTask spec.config.restore: rehearse and scheduledClaim may be set only if verifyOnly is true": {
		example:  "etcdmembertask-restore-rehearsal",
		accepted: []string{"{}", "{spec: {config: {restore: {verifyOnly: null, rehearse: null, scheduledClaim: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {verifyOnly: false, rehearse: null}}}}", "{spec: {config: {restore: {verifyOnly: null, scheduledClaim: null}}}}"},
	},
	"EtcdMemberTask spec.config.restore: verifyOnly may be set only if source is Backup, File or Claim": {
		example:  "etcdmembertask-restore-backup",
		accepted: []string{"{}", "{spec: {config: {restore: {source: Survivor, verifyOnly: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {source: Survivor}}}}"},
	},
	"EtcdMemberTask spec.config.restore: backupOf may be set only if source is Backup": {
		example:  "etcdmembertask-restore-into",
		accepted: []string{"{}", "{spec: {config: {restore: {source: Survivor, backupOf: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {source: Survivor}}}}"},
	},
	"EtcdMemberTask spec.config.restore: claimName must be set if, and only if, source is Claim": {
		example:  "etcdmembertask-restore-claim",
		accepted: []string{"{}", "{spec: {config: {restore: {source: File, claimName: null, path: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {claimName: null}}}}", "{spec: {config: {restore: {source: File, path: null}}}}"},
	},
	"EtcdMemberTask spec.config.restore: before may be set only if source is Claim": {
		example:  "etcdmembertask-restore-rehearsal",
		accepted: []string{"{}", "{spec: {config: {restore: {source: File, claimName: null, before: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {source: File, claimName: null}}}}"},
	},
	"EtcdMemberTask spec.config.restore: path may be set only if source is Claim": {
		example:  "etcdmembertask-restore-claim",
		accepted: []string{"{}", "{spec: {config: {restore: {path: null}}}}"},
		refused:  []string{"{spec: {config: {restore: {source: File, claimName: null}}}}"},
	},
	"EtcdMemberTask spec.config.restore.archive: storeName must be set if, and only if, mode is Store": {
		example:  "etcdmembertask-restore",
		accepted: []string{"{}", "{spec: {config: {restore: {archive: {mode: KeepAside, storeName: null}}}}}"},
		refused:  []string{"{spec: {config: {restore: {archive: {mode: KeepAside}}}}}", "{spec: {config: {restore: {archive: {storeName: null}}}}}"},
	},
	"EtcdMemberTask spec.config.restore.archive: volumeSnapshotClassName may be set only if mode is VolumeSnapshot": {
		example:  "etcdmembertask-restore-snapshot",
		accepted: []string{"{}", "{spec: {config: {restore: {archive: {volumeSnapshotClassName: null}}}}}"},
		refused:  []string{"{spec: {config: {restore: {archive: {mode: RetainVolume}}}}}"},
	},
	"EtcdMemberTask spec.config.defragment.compactAfter: compactAfter must be between 0s and 24h": {
		example:  "etcdmembertask-defragment",
		accepted: []string{"{spec: {config: {defragment: {compactAfter: 0s}}}}", "{spec: {config: {defragment: {compactAfter: 24h}}}}", "{spec: {config: {defragment: {compactAfter: null}}}}"},
		refused:  []string{"{spec: {config: {defragment: {compactAfter: -1s}}}}", "{spec: {config: {defragment: {compactAfter: 24h1s}}}}"},
	},
	"EtcdMemberTask spec.config.rollPods.soak: soak must be between 0s and 24h": {
		example:  "etcdmembertask-rollpods",
		accepted: []string{"{spec: {config: {rollPods: {soak: 0s}}}}", "{spec: {config: {rollPods: {soak: 24h}}}}", "{spec: {config: {rollPods: {soak: null}}}}"},
		refused:  []string{"{spec: {config: {rollPods: {soak: -1s}}}}", "{spec: {config: {rollPods: {soak: 24h1s}}}}"},
	},
	"EtcdMemberTask spec.config.rollVolumes: at least one of storageClassName, size, volumeAttributesClassName, renew, toNode or toZone must be given: there is nothing to change": {
		example: "etcdmembertask-rollvolumes-store",
		accepted: []string{
			"{spec: {config: {rollVolumes: {renew: true}}}}", "{spec: {config: {rollVolumes: {renew: null, size: 1Gi}}}}",
			"{spec: {config: {rollVolumes: {renew: null, storageClassName: fast}}}}", "{spec: {config: {rollVolumes: {renew: false, volumeAttributesClassName: gold}}}}",
		},
		refused: []string{"{spec: {config: {rollVolumes: {renew: null}}}}", "{spec: {config: {rollVolumes: {renew: false}}}}"},
	},
	"EtcdMemberTask spec.config.rollVolumes: only one of toNode and toZone may be set": {
		example:  "etcdmembertask-rollvolumes-store",
		accepted: []string{"{spec: {config: {rollVolumes: {renew: null, toNode: n1}}}}", "{spec: {config: {rollVolumes: {renew: null, toZone: a}}}}"},
		refused:  []string{"{spec: {config: {rollVolumes: {toNode: n1, toZone: a}}}}"},
	},
	"EtcdMemberTask spec.config.rollVolumes: toNode and toZone cannot be combined with method Copy, maxDowntime or keepTemplate false": {
		example:  "etcdmembertask-rollvolumes-store",
		accepted: []string{"{spec: {config: {rollVolumes: {toNode: n1, method: Rejoin, keepTemplate: true}}}}"},
		refused: []string{
			"{spec: {config: {rollVolumes: {toNode: n1, method: Copy}}}}", "{spec: {config: {rollVolumes: {toZone: a, maxDowntime: 1m}}}}",
			"{spec: {config: {rollVolumes: {toZone: a, keepTemplate: false}}}}",
		},
	},
	"EtcdMemberTask spec.config.replace: an automatic replacement cannot set fenced or allowDataLoss": {
		example:  "etcdmembertask-replace-automatic",
		accepted: []string{"{}", "{spec: {config: {replace: {automatic: null, fenced: true, allowDataLoss: true}}}}"},
		refused:  []string{"{spec: {config: {replace: {fenced: true}}}}", "{spec: {config: {replace: {allowDataLoss: true}}}}"},
	},
	"EtcdMemberTask spec.config.replace: only one of toNode and toZone may be set": {
		example:  "etcdmembertask-replace-node",
		accepted: []string{"{}", "{spec: {config: {replace: {toNode: null, toZone: a}}}}"},
		refused:  []string{"{spec: {config: {replace: {toZone: a}}}}"},
	},
	"EtcdMemberTask spec.config.rollVolumes.archive: storeName must be set if, and only if, mode is Store": {
		example:  "etcdmembertask-rollvolumes-store",
		accepted: []string{"{}", "{spec: {config: {rollVolumes: {archive: {mode: RetainVolume, storeName: null}}}}}"},
		refused:  []string{"{spec: {config: {rollVolumes: {archive: {mode: RetainVolume}}}}}", "{spec: {config: {rollVolumes: {archive: {storeName: null}}}}}"},
	},
	"EtcdMemberTask spec.config.rollVolumes.archive: volumeSnapshotClassName may be set only if mode is VolumeSnapshot": {
		example:  "etcdmembertask-rollvolumes",
		accepted: []string{"{}", "{spec: {config: {rollVolumes: {archive: {volumeSnapshotClassName: null}}}}}"},
		refused:  []string{"{spec: {config: {rollVolumes: {archive: {mode: KeepAside}}}}}"},
	},
	"EtcdMemberTask spec.config.rollVolumes.maxDowntime: maxDowntime must be between 1s and 24h": {
		example:  "etcdmembertask-rollvolumes",
		accepted: []string{"{spec: {config: {rollVolumes: {maxDowntime: 1s}}}}", "{spec: {config: {rollVolumes: {maxDowntime: 24h}}}}"},
		refused:  []string{"{spec: {config: {rollVolumes: {maxDowntime: 0s}}}}", "{spec: {config: {rollVolumes: {maxDowntime: 24h1s}}}}"},
	},
	"EtcdMemberTask spec.config.rollVolumes.soak: soak must be between 0s and 24h": {
		example:  "etcdmembertask-rollvolumes",
		accepted: []string{"{spec: {config: {rollVolumes: {soak: 0s}}}}", "{spec: {config: {rollVolumes: {soak: 24h}}}}"},
		refused:  []string{"{spec: {config: {rollVolumes: {soak: -1s}}}}", "{spec: {config: {rollVolumes: {soak: 24h1s}}}}"},
	},
}

// withActionCases adds the cases for spec.action.rollVolume, which has the same rules as the task's rollVolumes.
func withActionCases(cases map[string]ruleCase) map[string]ruleCase {
	all := maps.Clone(cases)
	toAction := func(changes []string) (out []string) {
		for _, change := range changes {
			out = append(out, strings.Replace(change, "config: {rollVolumes:", "action: {rollVolume:", 1))
		}
		return out
	}
	for rule, c := range cases {
		if rest, ok := strings.CutPrefix(rule, "EtcdMemberTask spec.config.rollVolumes"); ok {
			all["EtcdMember spec.action.rollVolume"+rest] = ruleCase{
				example: strings.Replace(c.example, "etcdmembertask", "etcdmember", 1), accepted: toAction(c.accepted), refused: toAction(c.refused),
			}
		}
	}
	return all
}

// rules are all rules of a schema: the field that each stands at, and its message.
func rules(node *apiextensionsv1.JSONSchemaProps, path string) []string {
	var out []string
	for _, r := range node.XValidations {
		out = append(out, path+": "+r.Message)
	}
	for _, name := range slices.Sorted(maps.Keys(node.Properties)) {
		p := node.Properties[name]
		out = append(out, rules(&p, strings.TrimPrefix(path+"."+name, "."))...)
	}
	if node.Items != nil {
		out = append(out, rules(node.Items.Schema, path+"[]")...)
	}
	return out
}

// testAPIRules tries each CEL rule on the API server, which has also taken what the rules cost it, and wants the rule's own
// message, at the field that it is about, and no other. It fails on a rule of which there is no case, and on a case of
// which there is no rule.
func testAPIRules(t *testing.T, s *apiServer) {
	ruleCases := withActionCases(ruleCases)
	var all []string
	for kind := range kinds {
		for _, r := range rules(schemaOf(t, kind), "") {
			all = append(all, kind+" "+r)
		}
	}
	slices.Sort(all)
	for _, r := range all {
		if _, ok := ruleCases[r]; !ok {
			t.Errorf("no case of the rule %q", r)
		}
	}
	for n, r := range slices.Sorted(maps.Keys(ruleCases)) {
		if !slices.Contains(all, r) {
			t.Errorf("no rule of the case %q", r)
			continue
		}
		c := ruleCases[r]
		t.Run(r, func(t *testing.T) { s.tryRule(t, s.Namespace(t, fmt.Sprintf("rule-%d", n)), r, c) })
	}
}

func (s *apiServer) tryRule(t *testing.T, namespace, rule string, c ruleCase) {
	if len(c.accepted) == 0 || len(c.refused) == 0 {
		t.Fatal("a case needs something that is accepted and something that is refused")
	}
	data, err := os.ReadFile("testdata/api/" + c.example + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	kind, rest, _ := strings.Cut(rule, " ")
	field, message, _ := strings.Cut(rest, ": ")
	if field == "" {
		field = "<nil>"
	}
	resource := s.Dynamic.Resource(kinds[kind].resource).Namespace(namespace)
	attempt := func(change string) error {
		obj := e2e.ParseObject(t, string(data))
		merge(obj.Object, e2e.ParseObject(t, change).Object)
		_, err := resource.Create(t.Context(), obj, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		return err
	}
	if c.old != "" {
		old := e2e.ParseObject(t, string(data))
		delete(old.Object, "status")
		merge(old.Object, e2e.ParseObject(t, c.old).Object)
		there, err := resource.Create(t.Context(), old, metav1.CreateOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if status := old.Object["status"]; status != nil {
			there.Object["status"] = status
			if there, err = resource.UpdateStatus(t.Context(), there, metav1.UpdateOptions{}); err != nil {
				t.Fatal(err)
			}
		}
		attempt = func(change string) error {
			obj := there.DeepCopy()
			if c.replace {
				delete(obj.Object, "status")
			}
			merge(obj.Object, e2e.ParseObject(t, change).Object)
			update := resource.Update
			if c.status {
				update = func(ctx context.Context, obj *unstructured.Unstructured, opts metav1.UpdateOptions, _ ...string) (*unstructured.Unstructured, error) {
					return resource.UpdateStatus(ctx, obj, opts)
				}
			}
			_, err := update(t.Context(), obj, metav1.UpdateOptions{DryRun: []string{metav1.DryRunAll}})
			return err
		}
	}
	for _, change := range c.accepted {
		if err := attempt(change); err != nil {
			t.Errorf("%s is refused: %v", change, err)
		}
	}
	for _, change := range c.refused {
		err := attempt(change)
		if err == nil {
			t.Errorf("%s is accepted", change)
			continue
		}
		hit := false
		for _, cause := range causesOf(t, err) {
			if cause.Field == strings.ReplaceAll(field, "[]", "[0]") && strings.HasSuffix(cause.Message, ": "+message) {
				hit = true
			} else {
				t.Errorf("%s is refused for another reason, too: %s: %s", change, cause.Field, cause.Message)
			}
		}
		if !hit {
			t.Errorf("%s is not refused by the rule but with: %v", change, err)
		}
	}
}

// merge puts a JSON merge patch into an object.
func merge(dst, patch map[string]any) {
	for k, v := range patch {
		m, isMap := v.(map[string]any)
		d, hasMap := dst[k].(map[string]any)
		switch {
		case v == nil:
			delete(dst, k)
		case isMap && hasMap:
			merge(d, m)
		default:
			dst[k] = v
		}
	}
}
