package restore

// A Maker keeps running between requests, because a new pod would have to start and to attach the volumes. The controller sends each request
// in an annotation of the pod. A new pod already has its first request.

// RequestVariable is the environment variable with the file in which a worker finds its latest Request.
const RequestVariable = "ETCDMEMBER_REQUEST"

// Work is what a worker is asked to do.
type Work string

const (
	// Try checks the new volume. The sender also checks etcd's programs, and the other Makers connect to the sender. The pod is then ready.
	Try Work = "Try"
	// Build builds the member's new data. The sender writes an Answer to its log. The other Makers end with the result.
	Build Work = "Build"
	// Survey lets a waiting Reader read the old volumes. The pod ends with the result.
	Survey Work = "Survey"
)

// Request is a message to a worker.
type Request struct {
	// Number is higher than the number of each earlier request to the same pod.
	Number int  `json:"number"`
	Work   Work `json:"work"`
	Job    Job  `json:"job"`
	// Sender is the IP address of the sender's pod. It is empty for the sender itself, and until the sender runs.
	Sender string `json:"sender,omitempty"`
	// MountsSource is true if the sender mounts the source's old volumes during the trial. It matters only for a new pod.
	MountsSource bool `json:"-"`
	// Draft is true if the Maker copies the source's database after a trial, so that the build only has to correct the copy.
	Draft bool `json:"draft,omitempty"`
	// ExitsToReport is true if the controller cannot read the sender's log. The container then exits once with the report, and is restarted.
	ExitsToReport bool `json:"exitsToReport,omitempty"`
}

// Answer is the line in the sender's log that describes the new data.
type Answer struct {
	// Pod is the UID of the sender's pod, and Number identifies the request.
	Pod    string `json:"pod"`
	Number int    `json:"number"`
	Made   Made   `json:"made"`
}
