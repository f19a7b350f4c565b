package safety

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task waits only for what can happen without a person, so rolls and restores must recognize a crash loop.

const (
	crashLoop = "CrashLoopBackOff"
	// manyCrashes is the number of restarts that take the kubelet more than two minutes.
	manyCrashes = 5
	// singleRestartTime is how long a single crash may keep a pod unready before earlier restarts count as a crash loop.
	singleRestartTime = 20 * time.Second
)

// lastingWaitReasons lists the reasons of a waiting container that do not go away without a fix.
var lastingWaitReasons = map[string]bool{
	crashLoop: true, "RunContainerError": true, "ImagePullBackOff": true, "ErrImagePull": true, "CreateContainerConfigError": true,
}

// IsEtcdDead reports whether etcd has ended, or waits for a reason that needs a fix.
func IsEtcdDead(p model.Pod) bool {
	hasEnded := p.Etcd.State == "Terminated" || p.Phase == "Failed" || p.Phase == "Succeeded"
	return hasEnded || (p.Etcd.State == "Waiting" && lastingWaitReasons[p.Etcd.Reason])
}

// HasJustCrashed reports whether a container runs only because the kubelet is trying it again.
func HasJustCrashed(c model.Container, now time.Time) bool {
	return c.Restarts > 1 && now.Sub(c.Since) < 10*time.Second
}

// IsCrashLooping reports whether etcd keeps exiting. The kubelet reports CrashLoopBackOff only for a part of each loop. In between, the
// container is terminated or runs briefly.
func IsCrashLooping(p model.Pod, now time.Time) bool {
	staysUnready := p.Ready != "True" && !p.ReadySince.IsZero() && now.Sub(p.ReadySince) > singleRestartTime
	isBetweenCrashes := staysUnready && (IsEtcdDead(p) || HasJustCrashed(p.Etcd, now))
	return (p.Etcd.Reason == crashLoop || isBetweenCrashes) && p.Etcd.Restarts >= manyCrashes
}
