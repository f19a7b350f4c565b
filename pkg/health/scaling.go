package health

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// scaling reports that druid is adding or removing members. That is its work, and nothing is wrong.
func (j *druidJudge) scaling(e model.Etcd) {
	c, scales := e.Scaling()
	if !scales {
		return
	}
	message := j.scaleText(c)
	if c.Message != "" {
		message += ": " + c.Message
	}
	if !c.Since.IsZero() && !j.FreshnessUnknown {
		message += " (for " + age(j.Now, c.Since) + ")"
	}
	j.find(OperationInProgress, Notice, "", message, advice.Do("restart no member until druid has finished"))
}
