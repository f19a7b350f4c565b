package etcd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
)

const (
	// loginTimeout limits a login, which a quorum must write to disk. A call's shorter timeout takes precedence.
	loginTimeout = 5 * time.Second
	// loginBackoff is the delay before a login that cannot succeed is tried again. Each check of a password costs a member tens of
	// milliseconds.
	loginBackoff = 10 * time.Second
)

// Session logs in to the members of one cluster, and keeps their tokens. Clients share it, because a login needs a quorum and adds an entry to the raft
// log, while a token also works without a quorum. It is safe for concurrent use.
//
// A Client logs in only after a member has denied a call. So no password is read or sent where authentication is off, or a certificate is enough.
type Session struct {
	user UserSource

	mu sync.Mutex
	// logins has one login for each endpoint, because a lagging member would not know a token from another member.
	logins map[string]*login
}

// NewSession makes a Session.
func NewSession(user UserSource) *Session { return &Session{user: user, logins: map[string]*login{}} }

// login is the state of a Session with one member. Session.mu guards its fields.
type login struct {
	// turn has an element while a call logs in, so that concurrent calls log in once.
	turn  chan struct{}
	token string
	// failure is returned instead of another attempt until retryAt.
	failure error
	retryAt time.Time
	// unanswered is true if no quorum confirmed the last attempt.
	unanswered bool
}

// updateLogin runs f on the login of an endpoint, and returns a copy of the result.
func (s *Session) updateLogin(endpoint string, f func(*login)) login {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.logins[endpoint] == nil {
		s.logins[endpoint] = &login{turn: make(chan struct{}, 1)}
	}
	if f != nil {
		f(s.logins[endpoint])
	}
	return *s.logins[endpoint]
}

// LoginError means that a member denied a call, and that the Client could not log in. IsPermissionDenied is true for every LoginError,
// because the member has responded.
type LoginError struct {
	// Denial is the member's response to the call. Cause is the reason why the login failed.
	Denial, Cause error
}

// Error says why the login failed. The text never contains the password.
func (e *LoginError) Error() string { return "not logged in: " + e.Cause.Error() }

// Unwrap returns the denial.
func (e *LoginError) Unwrap() error { return e.Denial }

// IsLearnerLogin reports whether a login failed because the member is a learner, and Config.Others named no member that accepts the login
// instead.
func IsLearnerLogin(err error) bool {
	login, ok := errors.AsType[*LoginError](err)
	return ok && errors.Is(login.Cause, errLearnerLogin)
}

// IsLoginUnanswered reports whether no quorum confirmed the login. The password may still be correct.
func IsLoginUnanswered(err error) bool {
	login, ok := errors.AsType[*LoginError](err)
	return ok && errors.Is(login.Cause, errLoginUnanswered)
}

// IsLoginRejected reports whether etcd has rejected the user's name or password.
func IsLoginRejected(err error) bool {
	login, ok := errors.AsType[*LoginError](err)
	return ok && errors.Is(login.Cause, errLoginRejected)
}

// IsLoggedIn reports whether the member has accepted a login of the client's session.
func (c *Client) IsLoggedIn() bool {
	return c.session != nil && c.session.updateLogin(c.endpoint, nil).token != ""
}

// NeedsLogin reports whether the member has denied a call, such as LinearizableRead, for lack of a user. Authentication is then enabled,
// and no certificate names a user.
func (c *Client) NeedsLogin() bool { return c.needsLogin.Load() }

// callWithLogin makes a call with the session's token. If the member requires a new token, the client logs in and repeats the call. That is
// safe, because a denied call has no effect.
func (c *Client) callWithLogin(ctx context.Context, try func(context.Context) error) error {
	if c.session == nil {
		return try(ctx)
	}
	token := c.session.updateLogin(c.endpoint, nil).token
	err := c.callWithToken(ctx, token, try)
	if !isTokenInvalid(err) && (token != "" || !IsPermissionDenied(err)) {
		return err
	}
	token, cause := c.renewToken(ctx, token)
	switch {
	case errors.Is(cause, ErrNoPassword) && !isAnonymous(err):
		return err // The certificate names a user who lacks a permission.
	case cause != nil:
		return &LoginError{Denial: err, Cause: cause}
	}
	return c.callWithToken(ctx, token, try)
}

// callWithToken makes a call with the token, if there is one. The token is discarded if the member rejects the token or does not respond. A
// member waits until its log reaches the token's index, which may never happen after a restore (tokenSimple.isValidSimpleToken).
func (c *Client) callWithToken(ctx context.Context, token string, try func(context.Context) error) error {
	if token == "" {
		return try(ctx)
	}
	err := try(metadata.AppendToOutgoingContext(ctx, rpctypes.TokenFieldNameGRPC, token))
	if isTokenInvalid(err) || IsNotAnswering(err) {
		c.session.updateLogin(c.endpoint, func(l *login) {
			if l.token == token {
				l.token = ""
			}
		})
	}
	return err
}

// renewToken replaces the old token with the token of a concurrent call, or else with the token of a new login.
func (c *Client) renewToken(ctx context.Context, old string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, loginTimeout)
	defer cancel()
	turn := c.session.updateLogin(c.endpoint, nil).turn
	select {
	case turn <- struct{}{}:
		defer func() { <-turn }()
	case <-ctx.Done():
		return "", errLoginUnanswered
	}
	switch l := c.session.updateLogin(c.endpoint, nil); {
	case l.token != "" && l.token != old:
		return l.token, nil
	case time.Now().Before(l.retryAt):
		return "", l.failure
	}
	token, lasting, err := c.logIn(ctx)
	c.session.updateLogin(c.endpoint, func(l *login) {
		if l.unanswered && err != nil && ctx.Err() != nil {
			err = errLoginUnanswered // The previous attempt used up the time. Do not blame the reading of the password.
		}
		l.unanswered = errors.Is(err, errLoginUnanswered)
		if l.token = token; lasting {
			l.failure, l.retryAt = err, time.Now().Add(loginBackoff)
		}
	})
	return token, err
}

var (
	errLoginUnanswered = errors.New("a login needs a quorum, and no quorum confirmed the login in time")
	errLoginRejected   = errors.New("etcd does not accept")
	errLearnerLogin    = errors.New("a learner does not accept logins, and no voter is known to accept them")
)

// logIn requests a token. The token is empty if authentication was disabled meanwhile. The result lasting is true if another attempt would
// fail too.
func (c *Client) logIn(ctx context.Context) (token string, lasting bool, err error) {
	user, err := c.session.user(ctx)
	if err != nil {
		return "", ctx.Err() == nil, err
	}
	user.Name = cmp.Or(user.Name, RootUser)
	token, err = c.authenticate(ctx, user)
	if IsNotSupportedForLearner(err) {
		token, err = c.authenticateAtOthers(ctx, user)
	}
	switch {
	case err == nil, isEtcdError(err, rpctypes.ErrGRPCAuthNotEnabled):
		return token, false, nil
	case isEtcdError(err, rpctypes.ErrGRPCAuthFailed):
		return "", true, fmt.Errorf("%w user %q with the password from %s", errLoginRejected, user.Name, cmp.Or(user.From, "the caller"))
	case IsNotAnswering(err), IsNoLeader(err), isEtcdError(err, rpctypes.ErrGRPCTimeout):
		return "", false, errLoginUnanswered
	case errors.Is(err, errLearnerLogin):
		return "", false, err
	default:
		return "", false, fmt.Errorf("logging in as %q: %s", user.Name, describeError(err))
	}
}

func (c *Client) authenticate(ctx context.Context, user User) (string, error) {
	r, err := pb.NewAuthClient(c.conn).Authenticate(ctx, &pb.AuthenticateRequest{Name: user.Name, Password: user.Password})
	return r.GetToken(), err
}

// authenticateAtOthers gets a token for a learner, which receives the token through the raft log. All other members are called at once,
// because some may be down.
func (c *Client) authenticateAtOthers(ctx context.Context, user User) (string, error) {
	if c.others == nil {
		return "", errLearnerLogin
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type result struct {
		token string
		err   error
	}
	others := c.others(ctx)
	results := make(chan result, len(others))
	for _, config := range others {
		go func() {
			other, err := New(config)
			if err != nil {
				results <- result{err: err}
				return
			}
			defer other.Close()
			token, err := other.authenticate(ctx, user)
			results <- result{token, err}
		}()
	}
	failure := errLearnerLogin
	for range others {
		switch r := <-results; {
		case r.err == nil, isEtcdError(r.err, rpctypes.ErrGRPCAuthFailed, rpctypes.ErrGRPCAuthNotEnabled):
			return r.token, r.err
		case !IsNotSupportedForLearner(r.err):
			failure = r.err
		}
	}
	return "", failure
}
