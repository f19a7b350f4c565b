package facts

import (
	"cmp"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Options are the inputs of Judge besides the facts.
type Options struct {
	// Now is the time to measure ages against.
	Now time.Time
	// FreshnessUnknown is true if the current time is unknown. No published status then counts as current.
	FreshnessUnknown bool
	// Offline is true if the facts are from files. Advice then leaves out the steps that query the members.
	Offline bool
	// NeedsAnswer is true if good news requires etcd's own answer. The caller has then queried each cluster for which NeedsQuery is
	// true. If no member could be queried, the other sources can prove a fault, but cannot prove Healthy.
	NeedsAnswer bool
	// ChecksPublished is true if the caller also queries clusters that have a current published status, although the user has not
	// requested that. If such a query learns nothing about a member, the member's published status still counts.
	ChecksPublished bool
	// ControllerDown says why the installed controller does not run, and ControllerCure says what to do. Both are empty unless the
	// controller is known to be down.
	ControllerDown, ControllerCure string
	// ControllerHost is zero if the controller has its own Deployment, or if that is unknown.
	ControllerHost ControllerHost
	// Connection is how the members were queried. Commands in advice use the same connection.
	Connection Connection
	// Tried is what the caller has learned by trying the next step of an earlier evaluation.
	Tried Trial
}

// Trial is the result of planning an advised task. The zero value means that nothing was learned.
type Trial struct {
	Login   model.LoginResult
	Refusal Refusal
}

// Refusal is the end of a refused plan.
type Refusal struct {
	Task            advice.Task
	Reason, Message string
}

// TestedLogin returns the result of a login with the password in the cluster's Secret. Such a test overrules every log.
func (fs *Facts) TestedLogin() model.LoginResult {
	return cmp.Or(fs.Tried.Login, fs.Cluster.TestedLogin())
}

// Connection describes a connection to members.
type Connection struct {
	// Endpoints is the value of --endpoints, and Flags has the user's other connection flags. Both are quoted for a shell.
	Endpoints, Flags string
	// Kubectl has the flags that select the Kubernetes cluster, such as --context. Each flag follows a space, and is quoted for a shell.
	Kubectl string
	// CA, Cert and Key are the files in use, whether given or found. User is the user name for etcd's authentication.
	CA, Cert, Key, User string
}

// ControllerHost is another operator in which the controller runs.
type ControllerHost struct{ Namespace, ServiceAccount string }
