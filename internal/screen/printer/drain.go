package printer

import (
	"fmt"
	"io"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/drain"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
)

// NodeDrain is the document that 'doctor --drain NODE -o json' prints. Its schema is docs/schema/nodedrain.v1.schema.json.
type NodeDrain struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Node       string `json:"node"`
	// Namespace is the only namespace that was checked. It is empty if all namespaces were checked.
	Namespace string `json:"namespace,omitempty"`
	// Answer is Yes, No or Unknown.
	Answer  string        `json:"answer"`
	Members []MemberDrain `json:"members"`
	Unread  []string      `json:"unread,omitempty"`
}

// MemberDrain is the result for one member on the node.
type MemberDrain struct {
	Name       string        `json:"name"`
	Namespace  string        `json:"namespace"`
	ClusterRef ClusterRef    `json:"clusterRef"`
	Answer     string        `json:"answer"`
	Reasons    []DrainReason `json:"reasons"`
}

// DrainReason is one reason for the result of a member.
type DrainReason struct {
	Code    string `json:"code"`
	Answer  string `json:"answer"`
	Message string `json:"message"`
	Advice  string `json:"advice,omitempty"`
}

// NewNodeDrain returns the document for the result of a drain check.
func NewNodeDrain(d drain.Result) NodeDrain {
	n := NodeDrain{
		APIVersion: StatusAPIVersion, Kind: "NodeDrain", Node: d.Node, Namespace: d.Namespace, Answer: string(d.Answer),
		Members: []MemberDrain{}, Unread: d.Unread,
	}
	for _, m := range d.Members {
		member := MemberDrain{
			Name: m.Name, Namespace: m.Cluster.Namespace, ClusterRef: ClusterRef{Kind: string(m.Cluster.Kind), Name: m.Cluster.Name},
			Answer: string(m.Answer), Reasons: []DrainReason{},
		}
		for _, r := range m.Reasons {
			member.Reasons = append(member.Reasons, DrainReason{Code: string(r.Code), Answer: string(r.Answer), Message: r.Message, Advice: r.Advice})
		}
		n.Members = append(n.Members, member)
	}
	return n
}

// WriteDrain prints whether the node can be drained, followed by the members on the node and the reasons for each member.
func WriteDrain(w io.Writer, d drain.Result, o StatusOptions) error {
	var b strings.Builder
	text := map[drain.Answer]string{
		drain.Yes: "may be drained now", drain.No: "must not be drained now", drain.Unknown: "cannot determine whether the node may be drained now",
	}[d.Answer]
	if d.Namespace != "" {
		text += ", as far as namespace " + screen.Sanitize(d.Namespace) + " is concerned. You may not list the pods of all namespaces"
	}
	fmt.Fprintf(&b, "%s: %s. etcd members on the node: %d\n", screen.Sanitize(d.Node), text, len(d.Members))
	for _, m := range d.Members {
		answer := strings.ToUpper(string(m.Answer))
		if o.Color {
			answer = paintAnswer(m.Answer, answer)
		}
		fmt.Fprintf(&b, "  %s %s (%s -n %s)\n", answer, screen.Sanitize(m.Name), screen.Sanitize(m.Cluster.Argument()), screen.Sanitize(m.Cluster.Namespace))
		for _, r := range m.Reasons {
			if r.Answer == drain.Yes && m.Answer == drain.No {
				continue // This reason does not block the drain.
			}
			fmt.Fprintf(&b, "      %s\n", screen.Sanitize(r.Message))
			if r.Advice != "" {
				fmt.Fprintf(&b, "      next: %s\n", screen.Sanitize(r.Advice))
			}
		}
	}
	for _, u := range d.Unread {
		fmt.Fprintf(&b, "  UNKNOWN %s\n", screen.Sanitize(u))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func paintAnswer(a drain.Answer, word string) string {
	switch a {
	case drain.Yes:
		return screen.Green.Paint(word)
	case drain.No:
		return screen.Red.Paint(word)
	default:
		return screen.Yellow.Paint(word)
	}
}
