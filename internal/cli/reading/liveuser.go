package reading

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// userOptions specify a user for etcd's authentication. No flag takes the password itself, because other users of a machine can read the
// arguments of a process.
type userOptions struct{ name, passwordFile string }

func (o *userOptions) addFlags(fs *pflag.FlagSet, requires string) {
	fs.StringVar(&o.name, "etcd-user", "", "Name of the etcd user to log in as. If no password is given, the command prompts for one. "+
		"Defaults to $"+etcd.EnvUser+", and otherwise to root."+requires)
	fs.StringVar(&o.passwordFile, "etcd-password-file", "", "Path to a file with the etcd user's password. "+
		"By default, the password is taken from $"+etcd.EnvPassword+" or from the members' workload. "+
		"Your password is sent only to a cluster that you name, or to --endpoints."+requires)
}

// read returns the etcd user. If neither flags nor the environment specify a user, the result has no password, so that each cluster's own
// Secret is used.
func (o *userOptions) read(f *invocation.Factory) (etcd.User, error) {
	user, err := etcd.ReadUser(o.name, o.passwordFile, os.Getenv)
	switch {
	case !errors.Is(err, etcd.ErrNoPassword):
		return user, err
	case user.Name == "":
		return etcd.User{}, nil
	}
	in, ok := f.In.(*os.File)
	if !ok || !term.IsTerminal(int(in.Fd())) {
		return user, fmt.Errorf("can't ask for the password of etcd's user %s: standard input is not a terminal; give --etcd-password-file or set %s",
			user, etcd.EnvPassword)
	}
	user.From = "the prompt"
	user.Password, err = promptPassword(in, f.ErrOut, fmt.Sprintf("Password of etcd's user %s: ", screen.Sanitize(user.Name)))
	return user, err
}

// isNamedByUser reports whether the arguments name a cluster or one of its members. With -A, a name also matches the clusters of other
// tenants, and so does not count. Neither does an entry in a campaign's file, which a selector has chosen.
func (o *Reader) isNamedByUser(c *model.Cluster) bool {
	isNamed := slices.ContainsFunc(o.Clusters, func(a sharedflags.ClusterArg) bool { return a.Matches(sharedflags.NewFound(c)) })
	hasNamedMember := slices.ContainsFunc(o.Live.Members, func(name string) bool { return c.Member(name) != nil })
	return c.Key.Namespace == o.InNamespace && (isNamed || hasNamedMember)
}

// promptPassword reads a line without echo. In raw mode, Ctrl-C ends the read instead of the process, so the terminal is always restored.
func promptPassword(in *os.File, out io.Writer, prompt string) (string, error) {
	state, err := term.MakeRaw(int(in.Fd()))
	if err != nil {
		return "", fmt.Errorf("can't ask for etcd's password: %w", err)
	}
	defer func() { _ = term.Restore(int(in.Fd()), state) }()
	password, err := term.NewTerminal(struct {
		io.Reader
		io.Writer
	}{in, out}, "").ReadPassword(prompt)
	switch {
	case errors.Is(err, io.EOF):
		fmt.Fprint(out, "\r\n")
		return "", context.Canceled
	case err != nil:
		return "", fmt.Errorf("can't read etcd's password: %w", err)
	case password == "":
		return "", errors.New("the password is empty")
	}
	return password, nil
}
