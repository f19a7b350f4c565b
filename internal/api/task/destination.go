package task

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Destination returns the node or the zone to which a task moves its member. It returns the zero value if the task names neither.
func Destination(c v1alpha1.TaskConfig) model.Place {
	switch {
	case c.RollVolumes != nil:
		return model.Place{Node: c.RollVolumes.ToNode, Zone: c.RollVolumes.ToZone}
	case c.Replace != nil:
		return model.Place{Node: c.Replace.ToNode, Zone: c.Replace.ToZone}
	}
	return model.Place{}
}

// IsMove reports whether a task names a node or a zone for its member.
func IsMove(c v1alpha1.TaskConfig) bool { return Destination(c) != model.Place{} }

func validateDestination(field string, c config, bad report) {
	to, r := Destination(c), ptr.Deref(c.RollVolumes, v1alpha1.RollVolumes{})
	if problems := content.IsDNS1123Subdomain(to.Node); to.Node != "" && len(problems) > 0 {
		bad(field+".toNode", "is %q, which is not the name of a node: %s", to.Node, strings.Join(problems, ", "))
	}
	if problems := content.IsLabelValue(to.Zone); len(problems) > 0 {
		bad(field+".toZone", "is %q, which is not the value of a label: %s", to.Zone, strings.Join(problems, ", "))
	}
	switch {
	case to.Node != "" && to.Zone != "":
		bad(field, "has both toNode and toZone, but may have only one of them")
	case r.Method == v1alpha1.RollByCopy, r.MaxDowntime != nil:
		bad(field, "has method Copy or maxDowntime, but a member that moves to %s has to rejoin", to)
	case !ptr.Deref(r.KeepTemplate, true):
		bad(field+".keepTemplate", "is false, but a move to %s changes no template", to)
	}
}
