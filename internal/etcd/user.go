package etcd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
)

// RootUser is the etcd user that has all permissions.
const RootUser = "root"

// These environment variables give the plugin and the agent a user. The names do not begin with ETCD_, because etcd logs such variables.
const (
	EnvUser     = "ETCDMEMBER_ETCD_USER"
	EnvPassword = "ETCDMEMBER_ETCD_PASSWORD"
)

// These variables pass the password of root to Bitnami's image and to similar start scripts.
const (
	EnvRootPassword     = "ETCD_ROOT_PASSWORD"
	EnvRootPasswordFile = "ETCD_ROOT_PASSWORD_FILE"
)

// User is a user of etcd's authentication. A formatted User does not include the password.
type User struct {
	// Name defaults to RootUser.
	Name     string
	Password string `json:"-"`
	// From names the source of the password for messages, for example "Secret shop/etcd".
	From string
}

// String returns the user's name.
func (u User) String() string { return cmp.Or(u.Name, RootUser) }

// GoString returns the user's name, so that %#v does not print the password.
func (u User) GoString() string { return u.String() }

// UserSource returns the user to log in as. It is called for each login, so that a new password needs no restart. If there is no password, its error
// wraps ErrNoPassword.
type UserSource func(context.Context) (User, error)

// ErrNoPassword says that no password is configured.
var ErrNoPassword = errors.New("etcd asks for a password, and none is known")

// TrimPassword removes the line break that editors and echo add to a password in a file or a Secret.
func TrimPassword(content string) string { return strings.TrimRight(content, "\r\n") }

// ReadUser reads the password from a file or, if file is empty, from EnvPassword. An empty name is taken from EnvUser. If neither has a password, the
// error is ErrNoPassword.
func ReadUser(name, file string, getenv func(string) string) (User, error) {
	user := User{Name: cmp.Or(name, TrimPassword(getenv(EnvUser))), Password: TrimPassword(getenv(EnvPassword)), From: "variable " + EnvPassword}
	if strings.Contains(user.Name, ":") { // This may be etcdctl's NAME:PASSWORD, so do not print the name.
		return User{}, fmt.Errorf("the name of etcd's user has a colon. Specify only the name, and pass the password with --etcd-password-file or %s", EnvPassword)
	}
	if file == "" {
		if user.Password == "" {
			return user, ErrNoPassword
		}
		return user, nil
	}
	content, err := textfile.Read(file)
	if err != nil {
		return User{}, fmt.Errorf("can't read etcd's password: %w", err)
	}
	if user.Password, user.From = TrimPassword(string(content)), "file "+file; user.Password == "" {
		return User{}, fmt.Errorf("can't read etcd's password: %s is empty", file)
	}
	return user, nil
}
