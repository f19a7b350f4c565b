package etcd

import (
	"context"
	"errors"
	"testing"
)

// TestLoginAfterAnUnansweredOne: a call that has waited for another one's login has no time left to read the password. That is no fault of the Secret.
func TestLoginAfterAnUnansweredOne(t *testing.T) {
	for _, unanswered := range []bool{true, false} {
		ctx, cancel := context.WithCancel(t.Context())
		c := &Client{session: NewSession(func(context.Context) (User, error) {
			cancel()
			return User{}, errors.New("can't read the Secret")
		})}
		c.session.updateLogin(c.endpoint, func(l *login) { l.unanswered = unanswered })
		if _, err := c.renewToken(ctx, ""); errors.Is(err, errLoginUnanswered) != unanswered {
			t.Errorf("after an unanswered login (%t): %v", unanswered, err)
		}
	}
}
