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

// Origin returns a string that distinguishes the etcd clusters of a namespace from clusters with the same names elsewhere, including in
// other Kubernetes clusters. The format is NAMESPACE/UID, or NAMESPACE@SERVER if the namespace cannot be read.
func (c *Client) Origin(ctx context.Context, namespace string) string {
	if ns, err := c.api.Core.Namespaces().Get(ctx, namespace, metav1.GetOptions{}); err == nil {
		return namespace + "/" + string(ns.UID)
	}
	return namespace + "@" + fingerprint(cmp.Or(c.api.Config, &rest.Config{}))
}

// fingerprint identifies an API server by both address and CA. Many API servers have the same in-cluster address, and servers behind a
// proxy share a CA.
func fingerprint(server *rest.Config) string {
	inFile, _ := os.ReadFile(server.CAFile) // If a file is set, the client has already read it.
	return fmt.Sprintf("%.6x", sha256.Sum256(fmt.Appendf(nil, "%s %s%s", server.Host, server.CAData, inFile)))
}

// OriginsDiffer reports whether two origins differ. Origins in different formats are compared only by namespace. Earlier releases recorded
// only the namespace's name if they lacked permission to read the namespace.
func OriginsDiffer(a, b string) bool {
	i, j := strings.IndexAny(a+" ", "/@ "), strings.IndexAny(b+" ", "/@ ")
	sameForm := (a + " ")[i] == (b + " ")[j]
	return a[:i] != b[:j] || (sameForm && a != b)
}
