package podspec

import (
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A start script may run a provisional etcd, stop it, and only then start the final one. The provisional etcd votes and passes probes, and the
// container does not restart, so nothing outside the container shows the difference. This file says for how long that is possible.

// provisionalTime returns how long after the container's start a script may still stop etcd. words are the container's command and arguments,
// which the shell has followed.
func (s *shell) provisionalTime(words []string) time.Duration {
	c := s.pod.Container
	// The image's entrypoint is taken for etcd if it gets flags, or if the etcd project has built the image.
	entrypointIsEtcd := len(c.Command) == 0 && (etcdImages.MatchString(c.Image) || (len(words) > 0 && isFlag(words[0])))
	switch starts := len(s.starts) + len(s.others); {
	case starts == 0 && !s.scripted && s.isBitnamiChart():
		// Each member makes a trial start. The first member also tries to enable authentication for about 66 seconds.
		mayHavePassword := s.unread || s.mounts["ETCD_ROOT_PASSWORD"]+s.mounts["ETCD_ROOT_PASSWORD_FILE"] != ""
		if mayHavePassword && strings.HasSuffix(s.pod.Name, "-0") {
			return model.LongProvisionalStart
		}
		return model.ShortProvisionalStart
	case starts == 0 && entrypointIsEtcd:
		return 0
	case len(s.starts) == 0, s.hasUnreadScript:
		return model.LongProvisionalStart
	case s.execs < starts && (s.hasBackgroundJob || starts > 1):
		// The script outlives a start of etcd, and can stop that etcd or start another.
		return model.LongProvisionalStart
	}
	return 0
}

func (s *shell) isBitnamiChart() bool {
	_, isSet := s.mounts["ETCD_ON_K8S"]
	return isSet
}
