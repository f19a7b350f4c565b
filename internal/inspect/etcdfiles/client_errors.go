package etcdfiles

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcdctl reports nearly every failure as "context deadline exceeded". The reason is in a warning that the client has logged before. This
// file matches such warnings with endpoints, and recognizes the reasons that say nothing about the member.

// clientError is a warning of etcd's client, or the error with which a command has ended.
type clientError struct {
	file, reason string
	// target is the endpoint that the warning names. For 'endpoint status', the client always names the first of all endpoints.
	target string
	// before is the number of checks that were read before this error.
	before int
	// isWarning is false for the error with which a command has ended.
	isWarning bool
}

var (
	clientTarget = regexp.MustCompile(`"target":"[^"]*?([\w.-]+:\d+|\[[0-9a-f:]+\]:\d+)\]?"`)
	commandError = regexp.MustCompile(`^(?:Error: +|error getting \w+: )(.+)`)
	// summary matches the errors that only count other errors.
	summary = regexp.MustCompile(`^(?:unhealthy cluster|\d+ errors? occurred:)$`)
)

// readClientError records the error in a line, and reports whether the line is such an error.
func (o *Output) readClientError(file, line string) bool {
	reason, found := logs.ClientError(line)
	if m := commandError.FindStringSubmatch(line); m != nil {
		reason, found = logs.Quote(m[1]), true
	}
	if found && !summary.MatchString(reason) {
		e := clientError{file: file, reason: reason, before: len(o.checks), isWarning: strings.HasPrefix(line, "{")}
		if m := clientTarget.FindStringSubmatch(line); m != nil {
			e.target = m[1]
		}
		o.clientErrors = append(o.clientErrors, e)
	}
	return found
}

// addClientErrors adds each of the client's errors to the failed check that it explains. The other errors are quoted as problems.
func (b *builder) addClientErrors() {
	var quoted []string
	for _, e := range b.clientErrors {
		if i := b.findCheck(e); i >= 0 {
			b.checks[i].reason = joinErrors(b.checks[i].reason, e.reason)
			continue
		}
		isShown := slices.ContainsFunc(b.checks, func(c check) bool { return c.err != "" && joinErrors(c.describe(), e.reason) == c.describe() })
		if !isShown && !slices.Contains(quoted, e.reason) {
			quoted = append(quoted, e.reason)
			b.Problems = append(b.Problems, model.Problem{Subject: e.file, Err: errors.New("a command reported an error: " + e.reason)})
		}
	}
}

// findCheck returns the index of the failed check that an error belongs to, or -1 if nothing shows which check that is.
func (b *builder) findCheck(e clientError) int {
	later := b.checks[e.before:]
	isDialled := func(c check) bool { return c.err != "" && strings.Contains(e.reason, " "+host(c.endpoint)+":") }
	isOnlyOne := e.isWarning && len(b.checks) == 1
	isTarget := func(c check) bool { return c.err != "" && (host(c.endpoint) == e.target || isOnlyOne) }
	if i := slices.IndexFunc(later, isDialled); i >= 0 {
		return e.before + i
	}
	if e.isWarning && len(later) > 0 && later[0].isStatus { // 'endpoint status' queries one endpoint after the other.
		return e.before
	}
	if i := slices.IndexFunc(later, isTarget); i >= 0 {
		return e.before + i
	}
	return slices.IndexFunc(b.checks, isTarget) // Standard error may have been pasted after the output.
}

// joinErrors returns both errors, unless one says all that the other says.
func joinErrors(first, second string) string {
	switch {
	case strings.Contains(first, second), first != "" && isVague(second):
		return first
	case strings.Contains(second, first), isVague(first):
		return second
	}
	return first + "; " + second
}

// isVague reports whether an error says only that the request has failed.
func isVague(text string) bool {
	return text == "context deadline exceeded" || text == "all SubConns are in TransientFailure"
}

// describe returns the check's error with its reason. It returns an empty string for a check that has succeeded.
func (c check) describe() string { return joinErrors(c.err, c.reason) }

// clientFaults are the failures that occur before a member handles the request, with the advice for each. The first match is used.
var clientFaults = []struct {
	text *regexp.Regexp
	cure string
}{
	{
		regexp.MustCompile(`certificate is (?:valid for|not valid for any names)|doesn't contain any IP SANs`),
		"the server's certificate lacks the endpoint's name or address. Run the command again with a name that the certificate has, such as a member's own",
	},
	{
		regexp.MustCompile(`x509: certificate has expired`),
		"check the clock of the client's machine. If the clock is right, renew the server's certificate",
	},
	{regexp.MustCompile(`x509: `), "run the command again with the CA that has issued the server's certificate (--cacert)"},
	{regexp.MustCompile(`remote error: tls: `), "run the command again with a valid client certificate from etcd's CA (--cert, --key)"},
	{regexp.MustCompile(`does not look like a TLS handshake`), "the server does not use TLS. Run the command again with an http:// endpoint"},
	{
		regexp.MustCompile(`etcdserver: (?:user name is empty|permission denied|authentication failed|invalid auth token)|not authorized`),
		"run the command again as a user that has the permission",
	},
	{regexp.MustCompile(`:50000: `), "the API of Talos on that node is unreachable. Check whether the machine runs"},
}

var closedConnection = regexp.MustCompile(`connection closed|reading server preface: (?:EOF|.*reset by peer)`)

// findClientFault returns the advice for a check whose failure says nothing about the member. Otherwise it returns an empty string.
func (c check) findClientFault() string {
	for _, fault := range clientFaults {
		if fault.text.MatchString(c.describe()) {
			return fault.cure
		}
	}
	if !strings.HasPrefix(c.endpoint, "https://") && closedConnection.MatchString(c.reason) {
		return "the server closed the connection, as etcd does if it requires TLS. Run etcdctl again with an https:// endpoint, --cacert, --cert and --key"
	}
	return ""
}
