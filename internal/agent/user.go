package agent

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// userSource reads the etcd user's credentials at each login. It tries the flags, then the agent's environment variables, and then the
// variables that give etcd's own container the root password.
func userSource(name, file string, env func(string) string) etcd.UserSource {
	return func(context.Context) (etcd.User, error) {
		user, err := etcd.ReadUser(name, file, env)
		switch {
		case !errors.Is(err, etcd.ErrNoPassword):
			return user, err
		case user.String() != etcd.RootUser:
		case env(etcd.EnvRootPasswordFile) != "":
			return etcd.ReadUser(etcd.RootUser, env(etcd.EnvRootPasswordFile), env)
		case env(etcd.EnvRootPassword) != "":
			return etcd.User{Password: etcd.TrimPassword(env(etcd.EnvRootPassword)), From: "variable " + etcd.EnvRootPassword}, nil
		}
		return user, fmt.Errorf("%w: give the agent --etcd-password-file or the variable %s", err, etcd.EnvPassword)
	}
}
