package v1alpha1

// A campaign stores its state in these labels and annotations of its tasks.
const (
	// LabelCampaign is the name of the campaign that has created a task.
	LabelCampaign = "etcdmember.github.io/campaign"
	// AnnotationCampaignRunner identifies the command that is running a campaign, as "TIME IDENTITY". The annotation is on the campaign's
	// oldest task, and the command renews the time regularly. An empty value means that no command is running the campaign.
	AnnotationCampaignRunner = "etcdmember.github.io/campaign-runner"
	// AnnotationCampaignDesired is Paused or Aborted. If any task of a campaign has the annotation, the value applies to the whole
	// campaign.
	AnnotationCampaignDesired = "etcdmember.github.io/campaign-desired"
)

// ConditionQueued is True while a task waits because the controller is disrupting too many other clusters. The condition is absent if the
// task has never been queued.
const ConditionQueued = "Queued"
