package server

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestAdmission: who may write what, by real bound tokens on a real API server, and each rule proven by what is let through
// without it.
func TestAdmission(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	if r := s.plugin(t, "crd", "install"); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	s.rbac(t)
	s.Namespace(t, "etcd")
	s.Namespace(t, "elsewhere")

	// Members: main-0 and main-1 publish themselves; the third has a name other than its pod's, and has published nothing.
	permit := map[string]any{"permit": "new", "initialCluster": []any{"main-0"}}
	s.member(t, "etcd", "main-0", func(o *unstructured.Unstructured) { set(t, o, permit, "spec", "bootstrap") })
	s.member(t, "etcd", "main-1")
	s.member(t, "etcd", "east-main-2", func(o *unstructured.Unstructured) { set(t, o, "main-2", "spec", "podName") })
	for _, m := range []string{"main-0", "main-1"} {
		s.merge(t, "etcd", v1alpha1.EtcdMemberResource, m, `{"status":`+firstStatus+`}`, "status")
	}
	for m, pod := range map[string]string{"main-0": "main-0", "main-1": "main-1", "east-main-2": "main-2"} {
		s.in(t, "etcd", e2e.Leases, newLease(m, pod))
	}
	old := newLease("main-9", "")
	old.SetAnnotations(nil)
	s.in(t, "etcd", e2e.Leases, old)
	s.in(t, "etcd", e2e.Leases, &unstructured.Unstructured{Object: map[string]any{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": map[string]any{"name": "other"}}})
	s.in(t, "etcd", e2e.Leases, newLock("main"))
	for _, kind := range []string{"rollPods", "restore"} {
		s.in(t, "etcd", taskResource, newTask(strings.ToLower(kind), kind))
	}

	s.merge(t, "etcd", taskResource, "rollpods", `{"status":{"phase":"Running"}}`, "status")
	for _, name := range []string{"main", "other"} {
		s.in(t, "etcd", e2e.StatefulSets, heldSet(name))
	}
	s.in(t, "etcd", disruptionBudgets, newBudget("of-a-task", "EtcdMemberTask", 1))
	s.in(t, "etcd", disruptionBudgets, newBudget("of-druid", "Etcd", 1))
	s.in(t, "etcd", taskResource, newTask("finished", "rollPods"))
	s.merge(t, "etcd", taskResource, "finished", `{"status":{"phase":"Succeeded"}}`, "status")

	// What tokens may do by RBAC: as they are meant to, and far too much.
	for _, a := range []string{"main-agent", "greedy", "ordinary", "controller", "observer", "pipeline", "gitops", "executor"} {
		s.account(t, "etcd", a)
	}
	s.account(t, "elsewhere", "main-agent")
	everyday := []string{"get", "list", "watch", "create", "update", "patch", "delete", "deletecollection"}
	leaseRule := rbacv1.PolicyRule{APIGroups: []string{"coordination.k8s.io"}, Resources: []string{"*"}, Verbs: []string{"*"}}
	s.role(t, "greedy", rule("*", "*"), leaseRule)
	s.role(t, "ordinary", rule("etcdmembers,etcdmembers/status,etcdmembertasks,etcdmembertasks/status", everyday...), leaseRule)
	s.role(t, "controller", rule("etcdmembers/status,etcdmembertasks/status", everyday...), rule("etcdmembers,etcdmembertasks", "control"))
	s.role(t, "observer", rule("etcdmembers/status", everyday...), rule("etcdmembers", "observe"))
	s.role(t, "mender", rule("etcdmembers/status,etcdmembertasks/status", everyday...), rule("etcdmembers,etcdmembertasks", "override"))
	s.role(t, "actor", rule("etcdmembers", append(slices.Clone(everyday), "act")...))
	s.bind(t, "etcd", "main-agent", "etcdmember-agent")
	s.bind(t, "etcd", "elsewhere/main-agent", "etcdmember-agent", "ordinary")
	s.bind(t, "etcd", "pipeline", "etcdmember-admin")
	s.bind(t, "etcd", "gitops", "cluster-admin")
	s.bind(t, "etcd", "executor", "etcdmember-controller", "etcdmember-controller-volumes")
	s.volume(t, "pv-1")
	for _, a := range []string{"greedy", "ordinary", "controller", "observer"} {
		s.bind(t, "etcd", a, a)
	}
	sets := rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"statefulsets"}, Verbs: []string{"patch"}}
	s.role(t, "set-editor", sets)
	s.role(t, "set-operator", sets, rule("etcdmembertasks", "defragment"))
	s.role(t, "set-replacer", sets, rule("etcdmembertasks", "replace"))
	s.role(t, "set-executor", sets, rule("etcdmembertasks", "control"))
	for user, roles := range map[string][]string{
		"set-editor": {"set-editor"}, "set-operator": {"set-operator"}, "set-executor": {"set-executor"}, "set-replacer": {"set-replacer"},
		"writer": {"ordinary"}, "adopter": {"etcdmember-admin"}, "operator": {"etcdmember-operator"}, "restorer": {"etcdmember-restorer"},
		"mender": {"mender"}, "actor": {"actor"}, "not-a-pod": {"controller"},
	} {
		s.bind(t, "etcd", "user:"+user, roles...)
	}
	agent := s.token(t, "etcd", "main-agent", "main-0")
	agent1 := s.token(t, "etcd", "main-agent", "main-1")
	agent2 := s.token(t, "etcd", "main-agent", "main-2")
	unbound := s.token(t, "etcd", "main-agent", "")
	stranger := s.token(t, "elsewhere", "main-agent", "main-0")
	greedy := s.token(t, "etcd", "greedy", "greedy-0")
	ordinary := s.token(t, "etcd", "ordinary", "ordinary-0")
	controller := s.token(t, "etcd", "controller", "controller-0")
	observer := s.token(t, "etcd", "observer", "observer-0")
	pipeline := s.token(t, "etcd", "pipeline", "pipeline-0")
	gitops := s.token(t, "etcd", "gitops", "gitops-0")
	executor := s.token(t, "etcd", "executor", "executor-0")
	admin := s.Dynamic

	const (
		notYours    = "may be published only by the agent in pod etcd/main-1, with that pod's own token; "
		controllers = "to add, change or remove the conditions Reconciling, Stalled, ClusterReady and ClusterAllMembersReady"
		publisher   = "to set condition Ready of an EtcdMember with reason PublisherLost"
		never       = "may not be removed, and may be changed only to the permit in spec.bootstrap"
		onlyCond    = "permits only conditions; other fields of the status"
		onlyThese   = "permits only the conditions Reconciling, Stalled, ClusterReady and ClusterAllMembersReady, and Ready=Unknown with reason PublisherLost"
		noMember    = "an agent may not create, change or delete an EtcdMember"
		noLease     = "an agent may not create or delete a heartbeat Lease"
		notRenewed  = "may be renewed only by the agent in the pod that its annotation etcdmember.github.io/pod-name names"
		noLabels    = "an agent may not change labels, annotations, owners or finalizers of a heartbeat Lease"
		needsAct    = "requires the verb act on etcdmembers.druid.gardener.cloud"
		needsBoot   = "requires the verb bootstrap on etcdmembers.druid.gardener.cloud"
		taskStatus  = "to write the status of an EtcdMemberTask requires the verb control"
		onlyRetain  = "permits changing only spec.persistentVolumeReclaimPolicy"
		taskLock    = "to write or delete the Lease that locks a cluster for an EtcdMemberTask requires the verb control"
	)
	action := `{"spec":{"action":{"id":"a","type":"Hold"}}}`
	beat := `{"spec":{"renewTime":"2026-12-01T00:00:00.000000Z"}}`
	lock := newLock("main").GetName()
	accept := `{"metadata":{"annotations":{"druid.gardener.cloud/accept-volume":"v"}}}`
	conditions := func(all ...string) string { return `{"conditions":[` + strings.Join(all, ",") + `]}` }
	members := v1alpha1.EtcdMemberResource
	withAction := func(o *unstructured.Unstructured) {
		set(t, o, map[string]any{"id": "a", "type": "Verify"}, "spec", "action")
	}
	withPermit := func(o *unstructured.Unstructured) { set(t, o, permit, "spec", "bootstrap") }
	withAccept := func(o *unstructured.Unstructured) {
		o.SetAnnotations(map[string]string{"druid.gardener.cloud/accept-volume": "v"})
	}

	cases := []admissionCase{
		// An agent, and its own member.
		{"publishes", agent, publish("main-0", strings.Replace(firstStatus, condition0+","+reconciling, notReady, 1)), "", ""},
		{"publishes what changes", agent, status("main-0", `{"state":"Starting","subState":"Learner"}`), "", ""},
		{"publishes by a patch", agent, status("main-0", conditions(notReady, reconciling)), "", ""},
		{"publishes for the first time", agent2, publish("east-main-2", `{"id":"a2","bootstrapPermitUsed":"of an earlier EtcdMember","conditions":[`+condition0+`]}`), "", ""},
		{"renews", agent, patch(e2e.Leases, "etcdmember-main-0", beat), "", ""},
		{"renews where the member's name is not the pod's", agent2, patch(e2e.Leases, "etcdmember-east-main-2", beat), "", ""},
		{"writes its own status by far too many rights", ordinary, status("main-1", `{"id":"b"}`), notYours + "this token belongs to pod ordinary-0 for system:serviceaccount:etcd:ordinary", "etcdmember-status"},

		// Another's member.
		{"publishes another", agent, status("main-1", `{"id":"b"}`), notYours + "this token belongs to pod main-0", "etcdmember-status"},
		{"applies another", agent, publish("main-1", firstStatus), notYours, "etcdmember-status"},
		{"publishes another the other way", agent1, status("main-0", `{"id":"b"}`), "may be published only by the agent in pod etcd/main-0", "etcdmember-status"},
		{"publishes without a pod", unbound, status("main-1", `{"id":"b"}`), notYours + "this token is not bound to a pod", "etcdmember-status"},
		{"publishes from a pod of that name in another namespace", stranger, status("main-0", `{"id":"b"}`), "may be published only by the agent in pod etcd/main-0", "etcdmember-status"},
		{"publishes by a wildcard", greedy, status("main-1", `{"id":"b"}`), notYours, "etcdmember-status"},
		{"a person publishes", s.as(t, "writer"), status("main-1", `{"id":"b"}`), notYours + "this token is not bound to a pod", "etcdmember-status"},
		{"a person who adopts publishes", s.as(t, "adopter"), status("main-1", `{"id":"b"}`), "cannot patch resource", ""},
		{"a person mends", s.as(t, "mender"), status("main-1", `{"id":"b","bootstrapPermitUsed":null,"conditions":null}`), "", ""},
		{"an administrator mends", admin, status("main-1", `{"id":"b","bootstrapPermitUsed":null,"conditions":[`+lost+`,`+condition("Stalled")+`]}`), "", ""},
		{"an administrator's pod mends", gitops, status("main-1", `{"id":"b","bootstrapPermitUsed":null,"conditions":null}`), "", ""},

		// What is the controller's in an agent's own member.
		{"changes Reconciling", agent, status("main-0", conditions(condition0, condition("Reconciling"))), controllers, "etcdmember-status"},
		{"removes Reconciling", agent, status("main-0", conditions(condition0)), controllers, "etcdmember-status"},
		{"removes all conditions", agent, status("main-0", `{"conditions":null}`), controllers, "etcdmember-status"},
		{"removes all of its status", agent, status("main-0", `null`), controllers, "etcdmember-status"},
		{"applies Reconciling", agent, publish("main-0", conditions(condition("Reconciling"))), controllers, "etcdmember-status"},
		{"adds Stalled", agent, status("main-0", conditions(condition0, reconciling, condition("Stalled"))), controllers, "etcdmember-status"},
		{"adds ClusterReady", agent, status("main-0", conditions(condition0, reconciling, condition("ClusterReady"))), controllers, "etcdmember-status"},
		{"adds ClusterAllMembersReady", agent, status("main-0", conditions(condition0, reconciling, condition("ClusterAllMembersReady"))), controllers, "etcdmember-status"},
		{"withdraws ClusterReady", agent, status("main-0", conditions(condition0, reconciling, withdrawn)), "", ""},
		{"adds DataCorrupt", agent, status("main-0", conditions(condition0, reconciling, condition("DataCorrupt"))), "", ""},
		{"says PublisherLost", agent, status("main-0", conditions(lost, reconciling)), publisher, "etcdmember-status"},
		{"forgets a used permit", agent, status("main-0", `{"bootstrapPermitUsed":null}`), never, "etcdmember-status"},
		{"forgets a used permit by an apply", agent1, status("main-1", `{"bootstrapPermitUsed":"new"}`), never, "etcdmember-status"},
		{"uses any permit", agent, status("main-0", `{"bootstrapPermitUsed":"any"}`), never, "etcdmember-status"},
		{"uses the new permit", agent, status("main-0", `{"bootstrapPermitUsed":"new"}`), "", ""},

		// The observer, for members that have no agent.
		{"observes", observer, status("main-1", `{"id":"b","publishedBy":{"type":"Observer"},"conditions":[`+notReady+`,`+reconciling+`]}`), "", ""},
		{"observer changes Reconciling", observer, status("main-1", conditions(condition0, condition("Reconciling"))), controllers, "etcdmember-status"},
		{"observer says PublisherLost", observer, status("main-1", conditions(lost, reconciling)), publisher, "etcdmember-status"},
		{"observer forgets a used permit", observer, status("main-1", `{"bootstrapPermitUsed":null}`), never, "etcdmember-status"},

		// The controller.
		{"controls", controller, status("main-1", conditions(condition0, condition("Reconciling"), condition("Stalled"), condition("ClusterReady"), condition("ClusterAllMembersReady"))), "", ""},
		{"a controller that is no pod controls", s.as(t, "not-a-pod"), status("main-1", conditions(condition0)), "", ""},
		{"controller says PublisherLost", controller, status("main-1", conditions(lost, reconciling)), "", ""},
		{"controller says PublisherLost first", controller, status("east-main-2", conditions(lost)), "", ""},
		{"controller publishes", controller, status("main-1", `{"id":"b"}`), onlyCond, "etcdmember-status"},
		{"controller removes", controller, status("main-1", `{"subState":null}`), onlyCond, "etcdmember-status"},
		{"controller forgets a used permit", controller, status("main-1", `{"bootstrapPermitUsed":null}`), never, "etcdmember-status"},
		{"controller says Ready", controller, status("main-1", conditions(notReady, reconciling)), onlyThese, "etcdmember-status"},
		{"controller removes Ready", controller, status("main-1", conditions(reconciling)), onlyThese, "etcdmember-status"},
		{"controller says DataCorrupt", controller, status("main-1", conditions(condition0, reconciling, condition("DataCorrupt"))), onlyThese, "etcdmember-status"},

		// EtcdMembers themselves.
		{"agent creates", ordinary, create(members, memberWith(t, "new-0")), noMember, "etcdmember-members"},
		{"agent labels", ordinary, patch(members, "main-0", `{"metadata":{"labels":{"a":"b"}}}`), noMember, "etcdmember-members"},
		{"agent deletes", ordinary, remove(members, "main-0"), noMember, "etcdmember-members"},
		{"agent deletes all", ordinary, removeAll(members), noMember, "etcdmember-members"},
		{"agent takes its own action away", ordinary, patch(members, "main-0", action), noMember, "etcdmember-members"},
		{"agent creates by a wildcard", greedy, create(members, memberWith(t, "new-0")), noMember, "etcdmember-members"},
		{"agent deletes by a wildcard", greedy, remove(members, "main-0"), noMember, "etcdmember-members"},
		{"agent bootstraps by a wildcard", greedy, patch(members, "main-1", `{"spec":{"bootstrap":{"permit":"p","initialCluster":["main-1"]}}}`), noMember, "etcdmember-members"},
		{"agent as it is meant to be", agent, patch(members, "main-0", action), "cannot patch resource", ""},
		{"a pipeline creates", pipeline, create(members, memberWith(t, "new-0")), "", ""},
		{"a pipeline deletes", pipeline, remove(members, "main-0"), "", ""},
		{"an administrator's pod creates with a permit", gitops, create(members, memberWith(t, "new-0", withPermit, withAction, withAccept)), "", ""},
		{"a person creates", s.as(t, "writer"), create(members, memberWith(t, "new-0")), "", ""},
		{"a person labels", s.as(t, "writer"), patch(members, "main-0", `{"metadata":{"labels":{"a":"b"}}}`), "", ""},
		{"a person deletes", s.as(t, "writer"), removeAll(members), "", ""},

		// What is asked of a member.
		{"a person acts without the right", s.as(t, "writer"), patch(members, "main-0", action), needsAct, "etcdmember-members"},
		{"a pipeline acts without the right", pipeline, patch(members, "main-0", action), needsAct, "etcdmember-members"},
		{"a person creates with an action", s.as(t, "writer"), create(members, memberWith(t, "new-0", withAction)), needsAct, "etcdmember-members"},
		{"a person accepts a volume without the right", s.as(t, "writer"), patch(members, "main-0", accept), "which lets a member start on a volume of another member, " + needsAct, "etcdmember-members"},
		{"a person creates with an accepted volume", s.as(t, "writer"), create(members, memberWith(t, "new-0", withAccept)), needsAct, "etcdmember-members"},
		{"a person acts", s.as(t, "actor"), patch(members, "main-0", action), "", ""},
		{"a person accepts a volume", s.as(t, "actor"), patch(members, "main-0", accept), "", ""},
		{"a restorer acts", s.as(t, "restorer"), patch(members, "main-0", action), "", ""},
		{"a person bootstraps without the right", s.as(t, "actor"), patch(members, "main-1", `{"spec":{"bootstrap":{"permit":"p","initialCluster":["main-1"]}}}`), needsBoot, "etcdmember-members"},
		{"a person takes a permit away", s.as(t, "adopter"), patch(members, "main-0", `{"spec":{"bootstrap":null}}`), needsBoot, "etcdmember-members"},
		{"a person creates with a permit", s.as(t, "adopter"), create(members, memberWith(t, "new-0", withPermit)), needsBoot, "etcdmember-members"},
		{"a pipeline creates with a permit", pipeline, create(members, memberWith(t, "new-0", withPermit)), needsBoot, "etcdmember-members"},
		{"a restorer bootstraps", s.as(t, "restorer"), patch(members, "main-1", `{"spec":{"bootstrap":{"permit":"p","initialCluster":["main-1"]}}}`), "", ""},
		{"a permit that is there already is in nobody's way", s.as(t, "adopter"), patch(members, "main-0", `{"metadata":{"labels":{"a":"b"}}}`), "", ""},

		// Heartbeats.
		{"renews another's", agent, patch(e2e.Leases, "etcdmember-main-1", beat), notRenewed + ", with that pod's own token; this token belongs to pod main-0", "etcdmember-heartbeats"},
		{"renews without a pod", unbound, patch(e2e.Leases, "etcdmember-main-0", beat), "this token is not bound to a pod", "etcdmember-heartbeats"},
		{"renews from a pod of that name in another namespace", stranger, patch(e2e.Leases, "etcdmember-main-0", beat), notRenewed, "etcdmember-heartbeats"},
		{"renews by a wildcard", greedy, patch(e2e.Leases, "etcdmember-main-0", beat), notRenewed, "etcdmember-heartbeats"},
		{"renews one without the annotation", agent, patch(e2e.Leases, "etcdmember-main-9", beat), "If the annotation is missing, adopt the cluster again", "etcdmember-heartbeats"},
		{"a person renews", s.as(t, "writer"), patch(e2e.Leases, "etcdmember-main-0", beat), notRenewed, "etcdmember-heartbeats"},
		{"a person creates one that beats", s.as(t, "writer"), create(e2e.Leases, func() *unstructured.Unstructured {
			l := newLease("new-0", "new-0")
			set(t, l, "2026-12-01T00:00:00.000000Z", "spec", "renewTime")
			return l
		}()), notRenewed, "etcdmember-heartbeats"},
		{"takes a heartbeat over", agent, patch(e2e.Leases, "etcdmember-main-1", `{"metadata":{"annotations":{"etcdmember.github.io/pod-name":"main-0"}}}`), noLabels, "etcdmember-heartbeats"},
		{"takes the label off", agent, patch(e2e.Leases, "etcdmember-main-1", `{"metadata":{"labels":null}}`), noLabels, "etcdmember-heartbeats"},
		{"labels its own", agent, patch(e2e.Leases, "etcdmember-main-0", `{"metadata":{"labels":{"a":"b"}}}`), noLabels, "etcdmember-heartbeats"},
		{"gives its own an owner", agent, patch(e2e.Leases, "etcdmember-main-0", `{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Pod","name":"main-0","uid":"u"}]}}`), noLabels, "etcdmember-heartbeats"},
		{"gives its own a finalizer", agent, patch(e2e.Leases, "etcdmember-main-0", `{"metadata":{"finalizers":["a.b/c"]}}`), noLabels, "etcdmember-heartbeats"},
		{"annotates its own", agent, patch(e2e.Leases, "etcdmember-main-0", `{"metadata":{"annotations":{"a":"b"}}}`), noLabels, "etcdmember-heartbeats"},
		{"agent creates a heartbeat", ordinary, create(e2e.Leases, newLease("new-0", "new-0")), noLease, "etcdmember-heartbeats"},
		{"agent deletes a heartbeat", ordinary, remove(e2e.Leases, "etcdmember-main-0"), noLease, "etcdmember-heartbeats"},
		{"agent deletes a heartbeat by a wildcard", greedy, remove(e2e.Leases, "etcdmember-main-0"), noLease, "etcdmember-heartbeats"},
		{"a pipeline creates a heartbeat", pipeline, create(e2e.Leases, newLease("new-0", "new-0")), "", ""},
		{"a pipeline annotates a heartbeat", pipeline, patch(e2e.Leases, "etcdmember-main-9", `{"metadata":{"annotations":{"etcdmember.github.io/pod-name":"main-9"}}}`), "", ""},
		{"a pipeline deletes a heartbeat", pipeline, remove(e2e.Leases, "etcdmember-main-0"), "", ""},
		{"a person creates a heartbeat", s.as(t, "writer"), create(e2e.Leases, newLease("new-0", "new-0")), "", ""},
		{"a person deletes a heartbeat", s.as(t, "writer"), remove(e2e.Leases, "etcdmember-main-0"), "", ""},
		{"an administrator renews", admin, patch(e2e.Leases, "etcdmember-main-0", beat), "", ""},
		{"all other Leases are left alone", ordinary, patch(e2e.Leases, "other", beat), "", ""},
		{"another Lease is deleted", ordinary, remove(e2e.Leases, "other"), "", ""},

		// Tasks.
		{"operator may not resume a restore", s.as(t, "operator"), patch(taskResource, "restore", `{"spec":{"desired":"Paused"}}`), "to create, pause, resume, abort or delete an EtcdMemberTask of type restore requires the verb restore on etcdmembertasks.druid.gardener.cloud; see", "etcdmember-tasks"},
		{"operator pauses a roll", s.as(t, "operator"), patch(taskResource, "rollpods", `{"spec":{"desired":"Paused"}}`), "", ""},
		{"operator labels a restore", s.as(t, "operator"), patch(taskResource, "restore", `{"metadata":{"labels":{"a":"b"}}}`), "", ""},
		{"restorer may not pause a roll", s.as(t, "restorer"), patch(taskResource, "rollpods", `{"spec":{"desired":"Paused"}}`), "of type rollPods requires the verb rollPods", "etcdmember-tasks"},
		{"restorer may not delete a roll", s.as(t, "restorer"), remove(taskResource, "rollpods"), "of type rollPods requires the verb rollPods", "etcdmember-tasks"},
		{"operator deletes a roll", s.as(t, "operator"), remove(taskResource, "rollpods"), "", ""},
		{"restorer deletes a finished roll", s.as(t, "restorer"), remove(taskResource, "finished"), "", ""},
		{"a wildcard of a pod's token is no type", greedy, create(taskResource, newTask("new", "restore")), "requires the verb restore on etcdmembertasks.druid.gardener.cloud by name, because a wildcard does not count for a pod's token", "etcdmember-tasks"},
		{"an administrator's pod restores", gitops, create(taskResource, newTask("new", "restore")), "", ""},
		{"executor reports", controller, patchStatus(taskResource, "rollpods", `{"phase":"Running"}`), "", ""},
		{"a person reports", s.as(t, "writer"), patchStatus(taskResource, "rollpods", `{"phase":"Running"}`), taskStatus, "etcdmember-task-status"},
		{"a pod reports by a wildcard", greedy, patchStatus(taskResource, "rollpods", `{"phase":"Running"}`), taskStatus, "etcdmember-task-status"},
		{"a person mends a report", s.as(t, "mender"), patchStatus(taskResource, "rollpods", `{"phase":"Running"}`), "", ""},
		{"an administrator mends a report", admin, patchStatus(taskResource, "rollpods", `{"phase":"Running"}`), "", ""},

		// Volumes.
		{"executor retains a volume", executor, patchVolume("pv-1", `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`), "", ""},
		{"executor gives a volume to another claim", executor, patchVolume("pv-1", `{"spec":{"claimRef":{"namespace":"etcd","name":"stolen"}}}`), onlyRetain, "etcdmember-volumes"},
		{"executor takes the class off a volume", executor, patchVolume("pv-1", `{"spec":{"storageClassName":null}}`), onlyRetain, "etcdmember-volumes"},
		{"executor labels an archive", executor, patchVolume("pv-1", `{"metadata":{"labels":{"etcdmember.github.io/archive-of":"main"},"annotations":{"etcdmember.github.io/archive":"{}"}}}`), "", ""},
		{"executor labels a volume", executor, patchVolume("pv-1", `{"metadata":{"labels":{"a":"b"}}}`), "does not permit changing metadata", "etcdmember-volumes"},
		{"an administrator gives a volume to a claim", admin, patchVolume("pv-1", `{"spec":{"claimRef":{"namespace":"etcd","name":"given"}}}`), "", ""},

		// The StatefulSet that a task works on.
		{"an administrator has all pods replaced during a roll", s.as(t, "set-editor"), patch(e2e.StatefulSets, "main", rollingUpdate), "must stay OnDelete until EtcdMemberTask rollpods has finished", "etcdmember-workloads"},
		{"an administrator changes another field", s.as(t, "set-editor"), patch(e2e.StatefulSets, "main", `{"spec":{"replicas":5}}`), "", ""},
		{"a StatefulSet without a task", s.as(t, "set-editor"), patch(e2e.StatefulSets, "other", rollingUpdate), "", ""},
		{"executor restores the strategy", s.as(t, "set-executor"), patch(e2e.StatefulSets, "main", rollingUpdate), "", ""},

		// Schedules.
		{"an editor sets a schedule", s.as(t, "set-editor"), patch(e2e.StatefulSets, "other", schedule(`"daily"`)), "requires the verb defragment", "etcdmember-schedules"},
		{"an operator sets a schedule", s.as(t, "set-operator"), patch(e2e.StatefulSets, "other", schedule(`"daily"`)), "", ""},
		{"executor keeps a schedule", s.as(t, "set-executor"), patch(e2e.StatefulSets, "other", schedule(`"daily"`)), "", ""},
		{"a user who may only defragment gives a standing order", s.as(t, "set-operator"), patch(e2e.StatefulSets, "other", standingOrder), "requires the verb replace", "etcdmember-schedules"},
		{"an operator gives a standing order", s.as(t, "set-replacer"), patch(e2e.StatefulSets, "other", standingOrder), "", ""},

		// The budget that a task supplies.
		{"executor supplies a budget", executor, create(disruptionBudgets, newBudget("new", "EtcdMemberTask", 1)), "", ""},
		{"executor deletes a task's budget", executor, remove(disruptionBudgets, "of-a-task"), "", ""},
		{"executor creates a budget that blocks drains", executor, create(disruptionBudgets, newBudget("new", "EtcdMemberTask", 0)), "with maxUnavailable: 1", "etcdmember-budgets"},
		{"executor deletes another budget", executor, remove(disruptionBudgets, "of-druid"), "only PodDisruptionBudgets that an EtcdMemberTask owns", "etcdmember-budgets"},
		{"an administrator deletes that budget", admin, remove(disruptionBudgets, "of-druid"), "", ""},

		// The lock of a cluster that a task works on.
		{"agent takes the lock", agent, patch(e2e.Leases, lock, `{"spec":{"holderIdentity":"main-0"}}`), taskLock, "etcdmember-task-lock"},
		{"agent locks a cluster", ordinary, create(e2e.Leases, newLock("new")), taskLock, "etcdmember-task-lock"},
		{"agent deletes the lock", ordinary, remove(e2e.Leases, lock), taskLock, "etcdmember-task-lock"},
		{"agent deletes the lock by a wildcard", greedy, remove(e2e.Leases, lock), taskLock, "etcdmember-task-lock"},
		{"a pipeline that adopts deletes the lock", pipeline, remove(e2e.Leases, lock), taskLock, "etcdmember-task-lock"},
		{"a person takes the lock", s.as(t, "writer"), patch(e2e.Leases, lock, beat), taskLock, "etcdmember-task-lock"},
		{"executor locks a cluster", executor, create(e2e.Leases, newLock("new")), "", ""},
		{"executor renews the lock", executor, patch(e2e.Leases, lock, beat), "", ""},
		{"executor gives the lock back", executor, remove(e2e.Leases, lock), "", ""},
		{"an administrator's pod gives the lock back", gitops, remove(e2e.Leases, lock), "", ""},
		{"an administrator gives the lock back", admin, remove(e2e.Leases, lock), "", ""},
	}
	for _, kind := range []string{"rollPods", "rollVolumes", "archive", "restore", "defragment", "moveLeader", "snapshot", "upgrade", "replace"} {
		needs := "of type " + kind + " requires the verb " + kind
		may, mayNot := "operator", "restorer"
		if kind == "restore" {
			may, mayNot = mayNot, may
		}
		cases = append(cases,
			admissionCase{may + " creates " + kind, s.as(t, may), create(taskResource, newTask("new", kind)), "", ""},
			admissionCase{mayNot + " creates " + kind, s.as(t, mayNot), create(taskResource, newTask("new", kind)), needs, "etcdmember-tasks"},
			admissionCase{"a person creates " + kind, s.as(t, "writer"), create(taskResource, newTask("new", kind)), needs, "etcdmember-tasks"},
			admissionCase{"an agent creates " + kind, ordinary, create(taskResource, newTask("new", kind)), needs, "etcdmember-tasks"})
	}

	cases = append(cases, copyCases(t, s, executor, greedy)...)
	cases = append(cases, actionCases(t, s, agent)...)
	cases = append(cases, joinCases(t, s)...)
	cases = append(cases, rolloutCases(t, s)...)
	cases = append(cases, restrictedCases(t, s)...)
	cases = append(cases, seedCases(t, s)...)

	a := newAdmission(t, s)
	a.apply(t, "")
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			// The API server learns of new rights after a moment.
			e2e.Eventually(t, e2e.Settled, func() error { return tc.check(t.Context()) })
		})
	}
	if t.Failed() {
		return
	}

	// Every rule is needed: without it something is let through that must not be.
	for _, obj := range a.objects {
		validations, _, _ := unstructured.NestedSlice(obj.Object, "spec", "validations")
		for i := range validations {
			without := fmt.Sprintf("%s/%d", obj.GetName(), i)
			t.Run("without "+without, func(t *testing.T) {
				a.apply(t, without)
				var passed []string
				for _, tc := range cases {
					if tc.policy == obj.GetName() && tc.do(t.Context(), tc.by) == nil {
						passed = append(passed, tc.name)
					}
				}
				if len(passed) == 0 {
					t.Errorf("nothing is let through without this rule, so it is not tested: %v", validations[i])
				}
				t.Logf("let through: %s", strings.Join(passed, "; "))
			})
		}
	}
}
