package logs

import "strings"

// etcd's client logs in etcd's format, and repeats etcd's errors. This file recognizes the lines of programs that use the client, such as
// etcdctl, kube-apiserver and etcd-druid's sidecar, so that those lines are not taken for etcd's own.

var (
	ofClient = pattern(`(?m)^.*(?:"logger":"(?:etcd-)?client"|retrying of unary invoker failed| actor=[\w-]+$).*\n?`)
	// wrappers matches what gRPC puts around the error of a connection.
	wrappers = pattern(`rpc error: code = \w+ desc = |latest balancer error: |all SubConns are in TransientFailure, |(?:last|latest) connection error: |` +
		`(?:transport: )?(?:Error while dialing:? |authentication handshake failed: )`)
	quotedReason = pattern(`connection error: desc = "(.*)"`)
	etcdctlFails = pattern(`^(?:.*(?:retrying of unary invoker failed|[$#] .*etcdctl ).*\n)+Error: (.+)\s*$`)
)

// InnermostError returns an error of etcd's client without the layers of gRPC, prepared for display.
func InnermostError(text string) string {
	return Quote(quotedReason().ReplaceAllString(wrappers().ReplaceAllString(text, ""), "$1"))
}

// ClientError returns the error in a line that etcd's client has logged. found is false for any other line.
func ClientError(line string) (reason string, found bool) {
	if !strings.HasPrefix(line, "{") || !ofClient().MatchString(line) {
		return "", false
	}
	reason = InnermostError(jsonFields(line)["error"])
	return reason, reason != ""
}

// EtcdctlError returns the error from an etcdctl run that printed no result, with the reason that the client has logged. It returns an empty
// string for any other text.
func EtcdctlError(text string) string {
	m := etcdctlFails().FindStringSubmatch(text)
	if m == nil {
		return ""
	}
	last := InnermostError(m[1])
	for line := range strings.Lines(text) {
		if reason, _ := ClientError(line); !strings.Contains(last, reason) {
			return last + ": " + reason
		}
	}
	return last
}
