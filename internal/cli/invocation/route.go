package invocation

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Route returns the connection flags that the user passed. Printed commands repeat these flags, because they would otherwise act on the
// current context.
func (f *Factory) Route() advice.Route {
	r, c := f.MemberRoute, f.Config
	if c == nil {
		return r
	}
	for _, flag := range []struct {
		name  string
		value *string
	}{
		{"kubeconfig", c.KubeConfig}, {"context", c.Context}, {"cluster", c.ClusterName}, {"user", c.AuthInfoName},
		{"server", new(withoutLogin(ptr.Deref(c.APIServer, "")))}, {"tls-server-name", c.TLSServerName},
		{"certificate-authority", c.CAFile}, {"client-certificate", c.CertFile}, {"client-key", c.KeyFile},
		{"as", c.Impersonate}, {"as-uid", c.ImpersonateUID},
	} {
		if value := ptr.Deref(flag.value, ""); value != "" && (flag.value != c.KubeConfig || value != f.DefaultKubeconfig) {
			r.Kubectl += " --" + flag.name + " " + advice.Quote(screen.Sanitize(value))
		}
	}
	for _, group := range ptr.Deref(c.ImpersonateGroup, nil) {
		r.Kubectl += " --as-group " + advice.Quote(screen.Sanitize(group))
	}
	if ptr.Deref(c.Insecure, false) {
		r.Kubectl += " --insecure-skip-tls-verify"
	}
	if ptr.Deref(c.BearerToken, "") != "" {
		r.Kubectl += " --token TOKEN" // Without a token, kubectl would send the current context's token to --server.
	}
	return r
}

// withoutLogin removes user and password from a server's address, which need not be a valid URL.
func withoutLogin(server string) string {
	at := strings.LastIndexByte(server, '@')
	if scheme, _, found := strings.Cut(server[:at+1], "://"); found {
		return scheme + "://" + server[at+1:]
	}
	return server[at+1:]
}

// PrintMessage prints a one-line message, and adds the user's connection flags to the commands in the message.
func (f *Factory) PrintMessage(w io.Writer, message string) {
	fmt.Fprintln(w, screen.Sanitize(f.Route().Message(message)))
}

// PrintLines is like PrintMessage, for a message whose commands have lines of their own.
func (f *Factory) PrintLines(w io.Writer, message string) {
	fmt.Fprintln(w, screen.SanitizeMultiline(f.Route().Message(message)))
}

// PrintWithRoute prints the output of write, and adds the user's connection flags to the commands in that output.
func (f *Factory) PrintWithRoute(w io.Writer, write func(io.Writer) error) error {
	if terminal := screen.Fitted(w); terminal != nil {
		return write(terminal.WithEdit(f.Route().Message))
	}
	var text strings.Builder
	err := write(&text)
	_, writeErr := io.WriteString(w, f.Route().Message(text.String()))
	return cmp.Or(err, writeErr)
}

// AddRoute adds the connection flags to the messages that this project's programs have written. Logs, events and the messages of pods are
// not changed.
func AddRoute(c *model.Cluster, r advice.Route) {
	var messages []*string
	for i := range c.MemberTasks {
		messages = append(messages, &c.MemberTasks[i].Message, &c.MemberTasks[i].Stalled)
	}
	for i := range c.Members {
		m := &c.Members[i]
		messages = append(messages, &m.Ready.Value.Message, &m.Live.Value.Err, &m.Live.Value.Cure)
		if m.Action != nil {
			messages = append(messages, &m.Action.Message)
		}
		for k := range m.Transitions {
			messages = append(messages, &m.Transitions[k].Message)
		}
	}
	for _, m := range messages {
		*m = r.Message(*m)
	}
}

// InContext adds the connection flags for one of a campaign's contexts to the commands in a message.
func (f *Factory) InContext(name, message string) string {
	if message == "" {
		return ""
	}
	return f.ForContexts([]string{name})[name].Route().Message(message)
}

// RoutedResult returns a copy of the result in which each cluster's message has the connection flags for that cluster's context.
func (f *Factory) RoutedResult(r document.CampaignResult) document.CampaignResult {
	r.Clusters = slices.Clone(r.Clusters)
	for i, c := range r.Clusters {
		r.Clusters[i].Message = f.InContext(c.Context, c.Message)
	}
	return r
}

// WriteCampaignPlan prints a plan with the connection flags for each cluster's context. The campaign file does not contain these flags,
// because the campaign may run on another machine.
func (f *Factory) WriteCampaignPlan(w io.Writer, p document.CampaignPlan, wide bool) error {
	p.Clusters = slices.Clone(p.Clusters)
	for i, c := range p.Clusters {
		p.Clusters[i].Message = f.InContext(c.Context, c.Message)
	}
	return printer.WriteCampaignPlan(w, &p, wide)
}

// WithRoute adds the connection flags of this factory's context to the commands in an error's message.
func (f *Factory) WithRoute(err error) error { return routedError{err, f.Route()} }

type routedError struct {
	error
	route advice.Route
}

func (e routedError) Error() string { return e.route.Message(e.error.Error()) }
func (e routedError) Unwrap() error { return e.error }

// Warn prints a warning. If an argument is the error of a denied request, the command ends with advice for that permission.
func (f *Factory) Warn(format string, a ...any) {
	f.PrintMessage(f.ErrOut, "warning: "+fmt.Sprintf(format, a...))
	for _, arg := range a {
		if err, is := arg.(error); is {
			f.NoteDenial(err)
		}
	}
}
