package etcd

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"
)

// defaultPort is etcd's default client port.
const defaultPort = "2379"

// ParseEndpoint converts a user's input into a client URL for Config. The default scheme is https if secure is true, and http otherwise.
// The default port is 2379.
func ParseEndpoint(typed string, secure bool) (string, error) {
	wrong := func(err error) (string, error) {
		return "", fmt.Errorf("invalid endpoint %q: %w. Use the form https://HOST:%s", typed, err, defaultPort)
	}
	text := strings.TrimSpace(typed)
	if !strings.Contains(text, "/") {
		text = map[bool]string{true: "https://", false: "http://"}[secure] + text
	}
	u, err := url.Parse(text)
	var inURL *url.Error
	switch {
	case errors.As(err, &inURL):
		return wrong(inURL.Err)
	case err != nil:
		return wrong(err)
	case u.Scheme != "http" && u.Scheme != "https":
		return wrong(errors.New("the URL begins with neither https:// nor http://"))
	case u.Hostname() == "" || strings.ContainsAny(u.Hostname(), " ,;"):
		return wrong(errors.New("the URL has no host name or IP address"))
	case strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "" || u.User != nil:
		return wrong(errors.New("the URL has more than a host and a port"))
	}
	port := cmp.Or(u.Port(), defaultPort)
	if n, err := strconv.Atoi(port); err != nil || n < 1 || n > 65535 {
		return wrong(fmt.Errorf("there is no port %s", port))
	}
	return u.Scheme + "://" + net.JoinHostPort(strings.ToLower(u.Hostname()), port), nil
}
