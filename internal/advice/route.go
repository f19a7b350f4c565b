package advice

import (
	"regexp"
	"strings"
)

// Route contains the connection flags with which the user has reached a cluster. The values are quoted for a shell, and contain no secrets.
type Route struct {
	// Kubectl contains flags such as --context and --kubeconfig. Each flag is preceded by a space.
	Kubectl string
	// Endpoints is the value of --endpoints. Members contains the other flags for querying members, such as --cacert. Each flag is preceded
	// by a space.
	Endpoints, Members string
}

// ToMembers extends a plugin command with the flags that the user passed to query the members.
func (c Command) ToMembers(r Route) Command {
	if r.Endpoints != "" {
		c = c.With("--endpoints " + r.Endpoints)
	}
	return c.With(r.Members)
}

var (
	userFlag           = regexp.MustCompile(` --user (?:` + shellQuoted + `|\S+)`)
	impersonationFlags = regexp.MustCompile(` --as(?:-uid|-group)? (?:` + shellQuoted + `|\S+)`)
)

// flagsFor returns kubectl's connection flags for a command. --user is omitted for a command that binds a role, where that flag names the
// user who receives the role.
func (r Route) flagsFor(c Command) string {
	if c.isRoleBinding() {
		return userFlag.ReplaceAllString(r.Kubectl, "")
	}
	return r.Kubectl
}

func (c Command) isRoleBinding() bool {
	return len(c.args) > 0 && (strings.HasPrefix(c.args[0], "create rolebinding") || strings.HasPrefix(c.args[0], "create clusterrolebinding"))
}

// withoutImpersonation returns the route for an administrator, who must not act as the user who lacks the permission.
func (r Route) withoutImpersonation() Route {
	r.Kubectl = impersonationFlags.ReplaceAllString(r.Kubectl, "")
	return r
}
