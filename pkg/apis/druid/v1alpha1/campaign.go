package v1alpha1

// The state of a campaign is on its tasks.
const (
	// LabelCampaign is the name of the campaign that has created a task.
	LabelCampaign = "etcdmember.github.io/campaign"
	// AnnotationCampaignRunner, on the oldest task of a campaign, is the command that runs it, as "TIME IDENTITY". That renews the time
	// while it runs. Empty: no command does.
	AnnotationCampaignRunner = "etcdmember.github.io/campaign-runner"
	// AnnotationCampaignDesired is Paused or Aborted. On any task of a campaign, it holds for all of the campaign.
	AnnotationCampaignDesired = "etcdmember.github.io/campaign-desired"
)

// ConditionQueued is True while a task waits because the controller disrupts too many other clusters. A task that has never waited for that
// does not have it.
const ConditionQueued = "Queued"
