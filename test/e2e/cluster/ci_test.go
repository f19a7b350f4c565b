package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
)

// ciCluster is a cluster with TLS, and a job that has the roles of the guide for CI.
type ciCluster struct {
	*agentPods
	etcd *lab.Etcd
	// campaign is the file of a campaign that enlarges the volumes.
	campaign string
}

// TestCIRoles runs the documented commands with the documented roles, and with less than those roles.
func TestCIRoles(t *testing.T) {
	t.Parallel()
	c := &ciCluster{agentPods: newAgentPods(t), campaign: filepath.Join(t.TempDir(), "campaign.yaml")}
	c.etcd = c.lab.StartEtcd(t, c.namespace, lab.EtcdOptions{TLS: true, StorageClass: lab.ClassExpandable, Size: "384Mi", Mutate: func(set *appsv1.StatefulSet) {
		set.Annotations, set.Labels = map[string]string{v1alpha1.AnnotationClientTLSSecret: "main-client-tls"}, map[string]string{"tier": "ci"}
	}})
	e2e.StartController(t, c.lab, e2e.ControllerOptions{Namespace: c.namespace, Watches: c.namespace})
	plan := c.plugin(t, "plan", "roll-volumes", "--all", "-l", "tier=ci", "--size=640Mi", "--name=nightly", "-o", "yaml", e2e.Patiently)
	plan.Contains(t, 0, "action: Change")
	e2e.NoError(t, os.WriteFile(c.campaign, []byte(plan.Stdout), 0o600))

	e2e.Step(t, "a campaign that may not adopt the cluster is an error", func(t *testing.T) {
		job, junit := c.newJob(t, "nightly", controllerAccount, ""), filepath.Join(t.TempDir(), "result.xml")
		job.run("campaign run "+c.campaign+" --yes --timeout=1m --junit="+junit+" "+e2e.Patiently).Contains(t, 2, "--clusterrole=etcdmember-admin")
		if report, _ := os.ReadFile(junit); !strings.Contains(string(report), `errors="1" skipped="0"`) {
			t.Errorf("the JUnit report is %s", report)
		}
	})
	e2e.Step(t, "--grant says that the job cannot grant", func(t *testing.T) {
		c.adopt(t)
		job := c.newJob(t, "granter", controllerAccount, "")
		job.run("move-leader main --grant --dry-run=server "+e2e.Patiently).Contains(t, 0, "You cannot check or grant", "--resource-name=main-client-tls")
		if e2e.Soaking() {
			job.run("move-leader main --yes "+e2e.Patiently).Contains(t, 3, "To let system:serviceaccount:"+c.namespace+":etcdmember-controller get secrets/main-client-tls")
		}
	})
	e2e.Step(t, "the jobs of the README and the guide", func(t *testing.T) {
		job := c.newJob(t, "runner")
		commands := []string{regexp.MustCompile(`(?m)^  - kubectl etcdmember (.*)$`).FindStringSubmatch(readPage(t, "README.md"))[1]}
		// TestRunbookCancelledJob runs the guide's whole script.
		commands = append(commands, regexp.MustCompile(`(?m)^kubectl etcdmember (act .*)$`).FindStringSubmatch(readPage(t, "docs/guide/ci.md"))[1])
		job.bind("etcdmember-actor")
		c.awaitObserved(t)
		for _, command := range append(commands, "doctor main --live") {
			if strings.HasPrefix(command, "roll-") || strings.HasPrefix(command, "doctor") {
				command += " " + e2e.Patiently
			}
			if r := job.run(strings.Replace(command, "25Gi", "512Mi", 1)); r.Code != 0 || strings.Contains(r.Stderr, "warning") || len(r.AdminCommands()) > 0 {
				t.Errorf("%s has failed or warned", command)
			}
		}
	})
	e2e.Step(t, "backups", c.testBackups)
	e2e.Step(t, "each request is denied in turn", c.testDenials)
	if e2e.Soaking() {
		e2e.Step(t, "a task in Git runs once", c.testTaskInGit)
		e2e.Step(t, "a killed replace is repeated", c.testKilledReplace)
	}
}

// controllerAccount is the part of the guide's commands that lets the controller read the Secret.
const controllerAccount = " --serviceaccount=etcdmember-system:etcdmember-controller"

func (c *ciCluster) newJob(t *testing.T, name string, edits ...string) *account {
	job := newAccount(t, c.lab, c.namespace, name)
	job.grantAsInGuide(edits...)
	return job
}

// awaitObserved waits until the controller has reached the members.
func (c *ciCluster) awaitObserved(t *testing.T) {
	c.lab.Kubectl(t, "wait", "etcdmembers", "--all", "-n", c.namespace, "--for=condition=Ready", "--timeout=3m")
}

// testBackups leaves a CronJob and a snapshot of that CronJob. The schedule is yearly, so the test saves the snapshots itself.
func (c *ciCluster) testBackups(t *testing.T) {
	kubectl := func(args ...string) string { return c.lab.Kubectl(t, append(args, "-n", c.namespace)...) }
	job, file := c.newJob(t, "checker", "--resource-name=main-client-tls", "--resource-name=main-client-tls --resource-name=s3"), filepath.Join(t.TempDir(), "main.db")
	job.run("backup verify main").Contains(t, 3, "neither a snapshot CronJob nor")
	job.run("snapshot main --to "+file+" "+e2e.Patiently).Contains(t, 0, "saved")

	s3 := s3server.Start(t)
	kubectl("create", "secret", "generic", "s3", "--from-literal=AWS_ACCESS_KEY_ID="+memory.KeyID, "--from-literal=AWS_SECRET_ACCESS_KEY="+memory.SecretKey,
		"--from-literal=AWS_ENDPOINT_URL="+s3.URL, "--from-literal=ca.crt="+s3.CA)
	owner := newAccount(t, c.lab, c.namespace, "owner")
	owner.bind("edit", "etcdmember-live")
	schedule := "snapshot main --to s3://backups/prod --s3-secret s3 --schedule @yearly " + e2e.Patiently
	owner.run(schedule).Contains(t, 2, "Set --agent-image", "get deployments.apps in namespace etcdmember-system")
	schedule += " --agent-image " + lab.AgentImage
	owner.run(schedule+" -o yaml").Contains(t, 0, "--s3-endpoint="+s3.URL)
	owner.run(strings.Replace(schedule, "--s3-secret s3", "--s3-instance-credentials --s3-endpoint "+s3.URL, 1)+" --dry-run=server").
		Contains(t, 0, "--from=cronjob/main-snapshots")
	origin := regexp.MustCompile(`--origin=([^"]+)`).FindStringSubmatch(kubectl("get", "cronjob", "main-snapshots", "-o", "jsonpath={..args}"))[1]

	save := func(at time.Time, origin string) string {
		name := "prod/main-" + at.UTC().Format("20060102T150405Z") + "-r1.db"
		_, err := s3.Client.FPutObject(t.Context(), s3server.Bucket, name, file, minio.PutObjectOptions{UserMetadata: map[string]string{"Etcd-Origin": origin}})
		e2e.NoError(t, err)
		return name
	}
	save(time.Now().AddDate(-3, 0, 0), "lost/uid")
	job.run("backup verify main").Contains(t, 1, "Sound", "the newest snapshot is 3y", "has not saved a snapshot there yet")
	fresh := save(time.Now(), origin)
	if r := job.run("backup verify main"); r.Code != 0 || !strings.Contains(r.Stdout, fresh) || strings.Contains(r.Stderr, "warning") {
		t.Error("the new schedule's snapshot was not verified without a warning")
	}

	kubectl("patch", "cronjob", "main-snapshots", "-p", `{"spec":{"suspend":true}}`)
	job.run("backup verify main").Contains(t, 1, "CronJob main-snapshots is suspended")
	job.run("backup verify main --from s3://backups/"+fresh).Contains(t, 0, "Sound")
	onlyLive := newAccount(t, c.lab, c.namespace, "only-live")
	onlyLive.bind("etcdmember-live")
	onlyLive.run("doctor main").Contains(t, 1, "BackupStale")
	kubectl("patch", "cronjob", "main-snapshots", "-p", `{"spec":{"suspend":false}}`)

	// A client-side dry run does not contact the bucket.
	kubectl("create", "secret", "generic", "rotated", "--from-literal=AWS_ACCESS_KEY_ID="+memory.KeyID)
	schedule = strings.Replace(schedule, "--s3-secret s3", "--s3-secret rotated", 1) + " --dry-run=client -o yaml"
	owner.run(schedule).Contains(t, 0, "--s3-endpoint="+s3.URL)
	owner.run(strings.Replace(schedule, "s3://backups", "s3://other", 1)).Contains(t, 0, "--s3-endpoint=https://s3.amazonaws.com")

	noCronJobs := c.newAccountWithout(t, "cronjobs")
	r := noCronJobs.run("backup verify main")
	if r.Contains(t, 2, "get cronjobs.batch"); strings.Contains(r.Stderr, "restorer") {
		t.Error("an unrelated role is advised")
	}
	noCronJobs.grantAdvised(r)
	r = noCronJobs.run("backup verify main")
	r.Contains(t, 2, "get secrets/s3")
	noCronJobs.grantAdvised(r)
	noCronJobs.run("backup verify main").Contains(t, 0, "Sound")
}

// jobRules returns the rules of the roles for CI, without the parts of view that no command uses.
func jobRules(t *testing.T) []rbacv1.PolicyRule {
	rules := []rbacv1.PolicyRule{
		{APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: []string{"main-client-tls"}, Verbs: []string{"get"}},
		{APIGroups: []string{""}, Resources: []string{"pods/log"}, Verbs: []string{"get"}},
	}
	for _, name := range []string{"live", "operator-restricted"} {
		var role rbacv1.ClusterRole
		e2e.Convert(t, e2e.YAMLObjects(t, e2e.RepoPath("config/rbac/"+name+".yaml"))[0], &role)
		rules = append(rules, role.Rules...)
	}
	return rules
}

// newAccountWithout returns an account with a role of its own, which has the job's rules except for one resource.
func (c *ciCluster) newAccountWithout(t *testing.T, resource string) *account {
	role := &rbacv1.Role{GenerateName: "no-" + strings.ReplaceAll(resource, "/", "-") + "-"}
	for _, rule := range jobRules(t) {
		if rule.Resources = slices.DeleteFunc(rule.Resources, func(r string) bool { return r == resource }); len(rule.Resources) > 0 {
			role.Rules = append(role.Rules, rule)
		}
	}
	role = e2e.MustGet[*rbacv1.Role](t)(c.lab.Client().RbacV1().Roles(c.namespace).Create(t.Context(), role, metav1.CreateOptions{}))
	a := newAccount(t, c.lab, c.namespace, role.Name)
	c.lab.Kubectl(t, "create", "rolebinding", role.Name, "-n", c.namespace, "--role="+role.Name, "--serviceaccount="+c.namespace+":"+a.name)
	return a
}

var (
	findingLine    = regexp.MustCompile(`(?m)^  (?:CRITICAL|WARNING|NOTICE) +(\w+)`)
	markedAsLeader = regexp.MustCompile(`(\S+) \(the leader\)`)
)

// testDenials denies one resource at a time. A command may fail only with advice that is about that resource, and that works.
func (c *ciCluster) testDenials(t *testing.T) {
	resources := []string{"secrets", "cronjobs"}
	if e2e.Soaking() {
		for _, rule := range jobRules(t) {
			resources = append(resources, rule.Resources...)
		}
	}
	// A plan that assumes a leader would assume the first member.
	if c.etcd.Leader(t) == "main-0" {
		c.plugin(t, "move-leader", "main", "--yes", e2e.Patiently).Contains(t, 0)
	}
	usual := c.plugin(t, "doctor", "main", "--live", e2e.Patiently).Stdout + "MemberNotAsked QuorumUnknown Unreadable WantedMembersUnsure"
	// skipped are the resources without which doctor skips a check. A campaign cannot work without the essential resources.
	skipped := []string{"cronjobs", "poddisruptionbudgets", "pods/log", "secrets", "leases", "etcdmembers", "etcdmembertasks", "persistentvolumeclaims"}
	essential := []string{"secrets", "pods", "pods/portforward", "persistentvolumeclaims", "statefulsets", "poddisruptionbudgets", "etcdmembertasks"}
	for _, resource := range slices.Compact(slices.Sorted(slices.Values(resources))) {
		t.Run(resource, func(t *testing.T) {
			a, dir, advised := c.newAccountWithout(t, resource), t.TempDir(), []e2e.Result{}
			commands := func(round int) []string {
				return []string{"doctor main --live ", "plan roll-volumes main --renew ", fmt.Sprintf("snapshot main --to %s/%d.db ", dir, round)}
			}
			for _, command := range commands(0) {
				r := a.run(command + e2e.Patiently)
				isSkipped := strings.HasPrefix(command, "doctor") && slices.Contains(skipped, resource)
				if isSkipped && r.Code != 0 {
					t.Errorf("%s: a skipped check has changed the exit code", command)
				}
				c.checkDenied(t, r, resource, usual, isSkipped || r.Code != 0)
				advised = append(advised, r)
			}
			if slices.Contains(essential, resource) {
				r := a.run("campaign run " + c.campaign + " --yes --timeout=1m " + e2e.Patiently)
				r.Contains(t, 2)
				c.checkDenied(t, r, resource, usual, true)
			}
			if !slices.ContainsFunc(advised, func(r e2e.Result) bool { return len(r.AdminCommands()) > 0 }) {
				return
			}
			for _, command := range commands(1) {
				r := a.run(command + e2e.Patiently)
				for round := 0; round < 2 && len(r.AdminCommands()) > 0 && !strings.HasPrefix(r.Stdout, "saved"); round++ { // Listing and getting are two permissions.
					a.grantAdvised(r)
					r = a.run(command + e2e.Patiently)
				}
				if r.Code != 0 || len(r.AdminCommands()) > 0 {
					t.Errorf("%s: the advised commands are not enough", command)
				}
			}
		})
	}
}

// checkDenied checks that a denial has led to no false statement about the cluster, and to no unrelated advice.
func (c *ciCluster) checkDenied(t *testing.T, r e2e.Result, resource, usualFindings string, needsAdvice bool) {
	t.Helper()
	for _, m := range findingLine.FindAllStringSubmatch(r.Stdout, -1) {
		if !strings.Contains(usualFindings, m[1]) {
			t.Errorf("the finding %s is false", m[1])
		}
	}
	if m := markedAsLeader.FindStringSubmatch(r.Stdout); m != nil && m[1] != c.etcd.Leader(t) {
		t.Errorf("%s is not the leader", m[1])
	}
	if strings.Contains(r.Stderr, "no member of sts/main responds") {
		t.Error("the members are blamed")
	}
	if needsAdvice && len(r.AdminCommands()) == 0 {
		t.Error("no command grants the permission")
	}
	for _, args := range r.AdminCommands() {
		if !strings.Contains(args[2], "-"+strings.ReplaceAll(resource, "/", "-")+"-") {
			t.Errorf("%s is unrelated", args)
		}
	}
}

// testTaskInGit applies a manifest while its finished task exists, and after the task was deleted.
func (c *ciCluster) testTaskInGit(t *testing.T) {
	job, file := c.newJob(t, "git"), filepath.Join(t.TempDir(), "task.yaml")
	notAfter := time.Now().Add(20 * time.Second)
	manifest := job.run("move-leader main --dry-run=client -o yaml --not-after " + notAfter.Format(time.RFC3339) + " " + e2e.Patiently).Stdout
	e2e.NoError(t, os.WriteFile(file, []byte(strings.Replace(manifest, "generateName: main-move-leader-", "name: once", 1)), 0o600))
	c.lab.Kubectl(t, "apply", "-f", file)
	job.run("rollout status task/once --timeout=2m").Contains(t, 0)
	leader := c.etcd.Leader(t)
	if out := c.lab.Kubectl(t, "apply", "-f", file); !strings.Contains(out, "unchanged") {
		t.Error(out)
	}
	c.lab.Kubectl(t, "delete", "-f", file)
	e2e.WaitFor(t, time.Minute, "notAfter has passed", func(context.Context) error {
		if time.Since(notAfter) < time.Second {
			return errors.New("not yet")
		}
		return nil
	})
	c.lab.Kubectl(t, "apply", "-f", file)
	job.run("rollout status task/once --timeout=2m").Contains(t, 3, "deadline in spec.notAfter")
	if c.etcd.Leader(t) != leader {
		t.Error("the task has run again")
	}
}

// testKilledReplace kills a job before and after the job has created its task. Together, the jobs must replace the member exactly once.
func (c *ciCluster) testKilledReplace(t *testing.T) {
	job, replace := c.newJob(t, "killed"), "replace main-1 --yes --soak=20s --timeout=10m "+e2e.Patiently
	countTasks := func() int {
		return strings.Count(c.lab.Kubectl(t, "get", "etcdmembertasks", "-n", c.namespace, "-o", "name"), "main-replace-")
	}
	for want, at := range []killPoint{beforeCreation, afterCreation} {
		job.kill(strings.Fields(replace), at)
		if got := countTasks(); got != want {
			t.Fatalf("the killed job has left %d tasks, want %d", got, want)
		}
	}
	job.run(replace).Contains(t, 0, "already has the same request", "Succeeded")
	if got := countTasks(); got != 1 {
		t.Errorf("the jobs have created %d tasks, want 1", got)
	}
}
