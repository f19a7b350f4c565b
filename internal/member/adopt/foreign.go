package adopt

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// etcd-druid may install its own CustomResourceDefinition of EtcdMember, which has no spec. Such objects belong to etcd-druid, and are only read.

// ForeignLimits says what works while another project defines the kind EtcdMember.
const ForeignLimits = "Inspecting clusters, snapshots and tasks with --local work there, but actions, agents and the controller's tasks do not"

// RefuseForeign returns the refusal for an operation that needs this project's EtcdMembers. tried is a phrase such as "request an action".
func RefuseForeign(tried string) error {
	return failure.Refusef("cannot %s, because the kind EtcdMember belongs to another project, such as etcd-druid, and lacks this project's spec. %s", tried, ForeignLimits)
}

// IsSpecUnknown reports whether applying an EtcdMember has failed because its CustomResourceDefinition lacks this project's spec. The API server
// reports that only as text.
func IsSpecUnknown(err error) bool {
	return err != nil && (strings.Contains(err.Error(), ".spec: field not declared in schema") || strings.Contains(err.Error(), ".spec.clusterRef: field not declared in schema"))
}
