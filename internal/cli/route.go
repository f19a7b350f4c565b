package cli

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

// route returns the connection flags that the user passed. Printed commands repeat these flags, because they would otherwise act on the
// current context.
func (f *Factory) route() advice.Route {
	r, c := f.memberRoute, f.Config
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
		if value := ptr.Deref(flag.value, ""); value != "" && (flag.value != c.KubeConfig || value != f.defaultKubeconfig) {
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

// printMessage prints a one-line message, and adds the user's connection flags to the commands in the message.
func (f *Factory) printMessage(w io.Writer, message string) {
	fmt.Fprintln(w, screen.Sanitize(f.route().Message(message)))
}

// printLines is like printMessage, for a message whose commands have lines of their own.
func (f *Factory) printLines(w io.Writer, message string) {
	fmt.Fprintln(w, screen.SanitizeMultiline(f.route().Message(message)))
}

// printWithRoute prints the output of write, and adds the user's connection flags to the commands in that output.
func (f *Factory) printWithRoute(w io.Writer, write func(io.Writer) error) error {
	if terminal := screen.Fitted(w); terminal != nil {
		return write(terminal.WithEdit(f.route().Message))
	}
	var text strings.Builder
	err := write(&text)
	_, writeErr := io.WriteString(w, f.route().Message(text.String()))
	return cmp.Or(err, writeErr)
}

// addRoute adds the connection flags to the messages that this project's programs have written. Logs, events and the messages of pods are
// not changed.
func addRoute(c *model.Cluster, r advice.Route) {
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

// inContext adds the connection flags for one of a campaign's contexts to the commands in a message.
func (f *Factory) inContext(name, message string) string {
	if message == "" {
		return ""
	}
	return f.forContexts([]string{name})[name].route().Message(message)
}

// routedResult returns a copy of the result in which each cluster's message has the connection flags for that cluster's context.
func (f *Factory) routedResult(r document.CampaignResult) document.CampaignResult {
	r.Clusters = slices.Clone(r.Clusters)
	for i, c := range r.Clusters {
		r.Clusters[i].Message = f.inContext(c.Context, c.Message)
	}
	return r
}

// writeCampaignPlan prints a plan with the connection flags for each cluster's context. The campaign file does not contain these flags,
// because the campaign may run on another machine.
func (f *Factory) writeCampaignPlan(w io.Writer, p document.CampaignPlan, wide bool) error {
	p.Clusters = slices.Clone(p.Clusters)
	for i, c := range p.Clusters {
		p.Clusters[i].Message = f.inContext(c.Context, c.Message)
	}
	return printer.WriteCampaignPlan(w, &p, wide)
}

// routedError adds the connection flags of the failing context to the commands in an error message.
type routedError struct {
	error
	route advice.Route
}

func (e routedError) Error() string { return e.route.Message(e.error.Error()) }
func (e routedError) Unwrap() error { return e.error }
