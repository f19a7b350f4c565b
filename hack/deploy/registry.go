package main

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
)

// registry delivers images by pushing them, with the credentials of Docker or Podman.
type registry struct {
	prefix string
	// tags are by program. Pods use digests; a tag keeps a registry from deleting the image as unused.
	tags map[string]name.Tag
}

var notInTag = regexp.MustCompile(`[^\w.-]`)

// newRegistry checks that the user may push, before minutes are spent on building.
func newRegistry(prefix, version string, programs []string) (*registry, error) {
	r := &registry{prefix: strings.TrimSuffix(prefix, "/"), tags: map[string]name.Tag{}}
	for _, program := range programs {
		tag, err := name.NewTag(r.prefix + "/etcdmember-" + program + ":" + notInTag.ReplaceAllString(version, "-"))
		if err != nil || strings.Contains(prefix, "://") {
			return nil, fmt.Errorf("REGISTRY=%s is no repository: use a name like registry.example/team, without a scheme or a tag", prefix)
		}
		if err := remote.CheckPushPermission(tag, authn.DefaultKeychain, remote.DefaultTransport); err != nil {
			return nil, fmt.Errorf("can't push to %s: %w; check REGISTRY, and log in with 'docker login %s' or in ~/.docker/config.json",
				tag.Context(), err, tag.RegistryStr())
		}
		r.tags[program] = tag
	}
	return r, nil
}

func (r *registry) String() string { return "pushed to " + r.prefix }

func (r *registry) deliver(ctx context.Context, program string, specs []images.Spec) (string, error) {
	index, err := images.Index(specs...)
	if err != nil {
		return "", err
	}
	digest, err := index.Digest()
	if err != nil {
		return "", fmt.Errorf("can't pack the image of the %s: %w", program, err)
	}
	// The tag includes the digest, so the tag of a running image never moves to another image.
	tag := r.tags[program].Context().Tag(r.tags[program].TagStr() + "-" + digest.Hex[:12])
	if err := remote.WriteIndex(tag, index, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
		return "", fmt.Errorf("can't push %s: %w; nothing was installed", tag, err)
	}
	return tag.Context().Digest(digest.String()).Name(), nil
}

// tokenUsers are the user names that come with the short-lived tokens of AWS, Google and Azure.
var tokenUsers = []string{"AWS", "oauth2accesstoken", "_dcgcloud_token", "_token", "<token>", "00000000-0000-0000-0000-000000000000"}

// host returns the registry's address.
func (r *registry) host() string { return r.tags["agent"].RegistryStr() }

// isOfCloud reports whether the user pushes with a cloud's token instead of a password. The nodes of a cloud pull with their own
// identity, and need no Secret.
func (r *registry) isOfCloud() (bool, error) {
	user, err := authn.DefaultKeychain.Resolve(r.tags["agent"].Context())
	var auth *authn.AuthConfig
	if err == nil {
		auth, err = user.Authorization()
	}
	if err != nil {
		return false, fmt.Errorf("can't read your credentials for %s: %w", r.host(), err)
	}
	return auth.Password == "" || slices.Contains(tokenUsers, auth.Username) || strings.HasPrefix(auth.Username, "_dcgcr_"), nil
}

// public reports whether an image can be pulled without credentials.
func public(ctx context.Context, image string) bool {
	ref, err := name.ParseReference(image)
	if err == nil {
		_, err = remote.Head(ref, remote.WithContext(ctx))
	}
	return err == nil
}
