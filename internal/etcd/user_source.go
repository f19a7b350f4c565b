package etcd

import (
	"context"
	"errors"
	"fmt"
)

// UserFromAgent reads the etcd user's credentials at each login. It tries the flags, then the agent's environment variables, and then the
// variables that give etcd's own container the root password.
func UserFromAgent(name, file string, env func(string) string) UserSource {
	return func(context.Context) (User, error) {
		user, err := ReadUser(name, file, env)
		switch {
		case !errors.Is(err, ErrNoPassword):
			return user, err
		case user.String() != RootUser:
		case env(EnvRootPasswordFile) != "":
			return ReadUser(RootUser, env(EnvRootPasswordFile), env)
		case env(EnvRootPassword) != "":
			return User{Password: TrimPassword(env(EnvRootPassword)), From: "variable " + EnvRootPassword}, nil
		}
		return user, fmt.Errorf("%w: give the agent --etcd-password-file or the variable %s", err, EnvPassword)
	}
}
