package advice

import (
	"regexp"
	"strings"
)

// Route is the way by which the user has reached a cluster. Its parts are quoted for a shell, and have no secret.
type Route struct {
	// Kubectl has flags such as --context and --kubeconfig, each after a space.
	Kubectl string
	// Endpoints is the value of --endpoints. Members has the other flags for asking members, such as --cacert, each after a space.
	Endpoints, Members string
}

// ToMembers adds to one of our commands the flags with which the user has asked the members.
func (c Command) ToMembers(r Route) Command {
	if r.Endpoints != "" {
		c = c.With("--endpoints " + r.Endpoints)
	}
	return c.With(r.Members)
}

var userFlag = regexp.MustCompile(` --user (?:` + shellQuoted + `|\S+)`)

// flagsFor leaves out --user where it would name somebody who gets a role.
func (r Route) flagsFor(c Command) string {
	if len(c.args) > 0 && strings.HasPrefix(c.args[0], "create rolebinding") {
		return userFlag.ReplaceAllString(r.Kubectl, "")
	}
	return r.Kubectl
}
