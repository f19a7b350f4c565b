package live

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// sessionIdle is how long an unused session is kept. By default, etcd's tokens expire after five minutes without use.
const sessionIdle = 5 * time.Minute

// sessions caches the logins of clusters between queries. The zero value is ready to use. Passwords are not cached, so each login reads the
// Secret.
type sessions struct {
	mu    sync.Mutex
	of    map[sessionKey]usedSession
	swept time.Time
}

// sessionKey includes the Access, so that a different Secret results in a different session.
type sessionKey struct {
	cluster model.Key
	access  model.Access
}

type usedSession struct {
	*etcd.Session
	used time.Time
}

// get returns the session of a cluster, and creates one if necessary.
func (s *sessions) get(c *model.Cluster, user etcd.UserSource) *etcd.Session {
	s.mu.Lock()
	defer s.mu.Unlock()
	now, key := time.Now(), sessionKey{c.Key, c.Access}
	if s.of == nil {
		s.of = map[sessionKey]usedSession{}
	}
	if now.Sub(s.swept) >= sessionIdle {
		s.swept = now
		maps.DeleteFunc(s.of, func(_ sessionKey, u usedSession) bool { return now.Sub(u.used) >= sessionIdle })
	}
	session := s.of[key].Session
	if session == nil {
		session = etcd.NewSession(user)
	}
	s.of[key] = usedSession{session, now}
	return session
}

// session returns the session for logging in to a member, or nil if no password may be sent.
func (l *Querier) session(c *model.Cluster, m *model.Member) *etcd.Session {
	switch {
	case m.Address != "" && len(c.External) == 0:
		return nil // another pod may have taken over this address
	case !l.usesGivenUser(c) && c.Access.LoginSecret == "":
		// Without a password there is no token to keep.
		return etcd.NewSession(l.user(c))
	}
	return l.sessions.get(c, l.user(c))
}

// usesGivenUser reports whether the options have a password for a cluster. The owner of any other cluster must not learn that password.
func (l *Querier) usesGivenUser(c *model.Cluster) bool {
	return l.o.User.Password != "" && (l.o.IsUserFor == nil || l.o.IsUserFor(c))
}

// user returns a source for the user from the options, or else from the Secret that the workload names.
func (l *Querier) user(c *model.Cluster) etcd.UserSource {
	namespace, access, isGiven := c.Key.Namespace, c.Access, l.usesGivenUser(c)
	return func(ctx context.Context) (etcd.User, error) {
		switch {
		case isGiven:
			return l.o.User, nil
		case l.o.User.Password != "" && access.LoginSecret == "":
			return etcd.User{}, fmt.Errorf("%w: your password is sent only to a cluster that you name. Name this cluster without -A, "+
				"or name the password's Secret in annotation %s of the StatefulSet or Etcd", etcd.ErrNoPassword, v1alpha1.AnnotationPasswordSecret)
		case namespace == "":
			return etcd.User{}, fmt.Errorf("%w: give --etcd-user or --etcd-password-file", etcd.ErrNoPassword)
		case access.LoginSecret == "":
			return etcd.User{}, fmt.Errorf("%w: name the password's Secret in annotation %s of the StatefulSet or Etcd, or give --etcd-password-file on the command line",
				etcd.ErrNoPassword, v1alpha1.AnnotationPasswordSecret)
		}
		data, err := l.secret(ctx, namespace, access.LoginSecret, "--etcd-password-file")
		if err != nil {
			return etcd.User{}, err
		}
		password, err := entry(data, namespace, access.LoginSecret, access.LoginKey)
		return etcd.User{
			Name: etcd.TrimPassword(string(data[access.UserKey])), Password: etcd.TrimPassword(string(password)),
			From: "Secret " + namespace + "/" + access.LoginSecret,
		}, err
	}
}

// others returns the client configurations for the other members of a cluster. The client of a learner logs in at those members.
func (l *Querier) others(c *model.Cluster, learner string, credentials *credentials) func(context.Context) []etcd.Config {
	// Copy the addresses, because concurrent queries modify the members.
	var members []model.Member
	for i := range c.Members {
		m := &c.Members[i]
		reachable := m.Address != "" || (m.Pod != "" && !m.NoPod)
		if m.Name != learner && !m.SourceCluster && reachable {
			members = append(members, model.Member{Pod: m.Pod, Address: m.Address})
		}
	}
	return func(ctx context.Context) []etcd.Config {
		configs := make([]etcd.Config, len(members))
		for i := range members {
			route := l.route(ctx, c, &members[i])
			context.AfterFunc(ctx, route.Close)
			configs[i] = l.config(c, &members[i], route, credentials)
		}
		return configs
	}
}
