package advice

import (
	"regexp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// AnyCertificate stands in a command for a client certificate that the user must find.
const AnyCertificate = "SECRET/CERT-KEY,KEY-KEY"

// AnnotateSet returns the command that sets annotations of a cluster's StatefulSet. Each annotation has the form KEY=VALUE.
func AnnotateSet(cluster model.Key, annotations ...string) Command {
	return Kubectl("annotate sts", cluster.Name).In(cluster.Namespace).With("--overwrite", annotations...)
}

var secretDenied = regexp.MustCompile(`secrets "([^"]+)" is forbidden: User "system:serviceaccount:([^"]+)"`)

// GrantSecrets looks in a message for the API server's refusal to show a Secret to a service account. It returns that Secret, and the commands that
// let the account read that Secret and the cluster's other Secrets. Both results are empty if the message contains no such refusal.
func GrantSecrets(cluster model.Key, message string, others []string) (denied string, commands []Command) {
	denial := secretDenied.FindStringSubmatch(message)
	if denial == nil {
		return "", nil
	}
	denied, account := denial[1], denial[2]
	role := "etcdmember-secrets-" + cluster.Name + "-" + denied // A Role for the Secret from before a rotation may exist.
	create := Kubectl("create role", role, "--verb=get", "--resource=secrets")
	for _, name := range slices.Compact(slices.Sorted(slices.Values(append([]string{denied}, others...)))) {
		create = create.With("", "--resource-name="+name)
	}
	bind := Kubectl("create rolebinding", role, "--role="+role, "--serviceaccount="+account)
	return denied, []Command{create.In(cluster.Namespace), bind.In(cluster.Namespace)}
}

// PreferClientCertificate returns the sentences that precede a request for permission to read a Secret, if that Secret has the server's private
// key. Otherwise it returns an empty string.
func PreferClientCertificate(c *model.Cluster, secret string) string {
	isChosen := c.Access.ClientSecret == secret && !c.Access.ClientFound
	canAnnotate := c.Key.Kind == model.KindStatefulSet && c.Unmanaged == ""
	if secret == "" || secret != c.Access.ServerSecret || isChosen || !canAnnotate {
		return ""
	}
	return "Secret " + secret + " has the server's private key. If another Secret has a client certificate and the CA, name that Secret with " +
		AnnotateSet(c.Key, v1alpha1.AnnotationClientTLSSecret+"=SECRET").Quoted()
}
