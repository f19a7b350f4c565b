package snapshotjob

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
)

// Origin tells the clusters of a namespace from those with the same names elsewhere, also in another Kubernetes. It is NAMESPACE/UID or, without the
// right to read the namespace, NAMESPACE@SERVER.
func (c *Client) Origin(ctx context.Context, namespace string) string {
	if ns, err := c.api.Core.Namespaces().Get(ctx, namespace, metav1.GetOptions{}); err == nil {
		return namespace + "/" + string(ns.UID)
	}
	return namespace + "@" + fingerprint(cmp.Or(c.api.Config, &rest.Config{}))
}

// fingerprint tells API servers apart. Inside their clusters many have the same address, and behind a proxy the same CA.
func fingerprint(server *rest.Config) string {
	inFile, _ := os.ReadFile(server.CAFile) // the client has read it, if there is one
	return fmt.Sprintf("%.6x", sha256.Sum256(fmt.Appendf(nil, "%s %s%s", server.Host, server.CAData, inFile)))
}

// OriginsDiffer compares origins of different forms only by their namespaces. Earlier releases have recorded no more without the right to read one.
func OriginsDiffer(a, b string) bool {
	i, j := strings.IndexAny(a+" ", "/@ "), strings.IndexAny(b+" ", "/@ ")
	sameForm := (a + " ")[i] == (b + " ")[j]
	return a[:i] != b[:j] || (sameForm && a != b)
}
