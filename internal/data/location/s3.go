package location

import (
	"cmp"
	"errors"
	"fmt"
	neturl "net/url"
	"slices"
	"strings"

	"github.com/spf13/pflag"
)

// The variables that S3 clients commonly read. A Secret has keys with the same names.
const (
	EnvKeyID, EnvSecretKey, EnvToken = "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"
	EnvEndpoint, EnvS3Endpoint       = "AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3"
	EnvRegion, EnvDefaultRegion      = "AWS_REGION", "AWS_DEFAULT_REGION"
	// EnvCA has certificates in PEM, so that a pod needs no volume for them.
	EnvCA = "ETCDMEMBER_S3_CA"
)

// SecretKeys are the keys of a Secret, by the variables that they stand for.
var SecretKeys = map[string]string{
	EnvKeyID: EnvKeyID, EnvSecretKey: EnvSecretKey, EnvToken: EnvToken, EnvEndpoint: EnvEndpoint, EnvS3Endpoint: EnvS3Endpoint,
	EnvRegion: EnvRegion, EnvDefaultRegion: EnvDefaultRegion, EnvCA: "ca.crt",
}

// S3 says how to reach a bucket. It has no credentials, so it may be printed and passed in arguments.
type S3 struct {
	// Endpoint is empty for Amazon's.
	Endpoint, Region string
	// Addressing is "path", "virtual", or empty for what the server is known to want.
	Addressing string
	// Instance takes the credentials from the machine's or pod's identity.
	Instance bool
	// Secret names the Secret with the variables, and CA has certificates in PEM. A pod gets both in its environment.
	Secret, CA string
}

// AddFlags adds the flags that the plugin and the agent share.
func (s *S3) AddFlags(fs *pflag.FlagSet) {
	fs.StringVar(&s.Endpoint, "s3-endpoint", "", "`URL` of the S3 server; default: "+EnvEndpoint+", or Amazon's")
	fs.StringVar(&s.Region, "s3-region", "", "region of the bucket; default: "+EnvRegion+", or what the server says")
	fs.StringVar(&s.Addressing, "s3-addressing", "", "'path' names the bucket in the path of requests, 'virtual' in the host name; "+
		"default: virtual for Amazon, Google and Alibaba, otherwise path")
	fs.BoolVar(&s.Instance, "s3-instance-credentials", false, "use the credentials of the machine or pod: from instance metadata, a web identity, or the container's agent")
}

// Args are the arguments for those flags.
func (s S3) Args() []string {
	args := []string{"--s3-endpoint=" + s.Endpoint, "--s3-region=" + s.Region, "--s3-addressing=" + s.Addressing}
	if s.Instance {
		args = append(args, "--s3-instance-credentials=true")
	}
	return slices.DeleteFunc(args, func(arg string) bool { return strings.HasSuffix(arg, "=") })
}

// Or takes what is not set from other settings. Instance credentials are never inherited.
func (s S3) Or(other S3) S3 {
	s.Endpoint, s.Region, s.Addressing = cmp.Or(s.Endpoint, other.Endpoint), cmp.Or(s.Region, other.Region), cmp.Or(s.Addressing, other.Addressing)
	s.Secret, s.CA = cmp.Or(s.Secret, other.Secret), cmp.Or(s.CA, other.CA)
	return s
}

// FromVariables are the settings that variables make.
func FromVariables(getenv func(string) string) S3 {
	get := func(name string) string { return strings.TrimSpace(getenv(name)) } // a Secret made from a file ends in a newline
	return S3{Endpoint: cmp.Or(get(EnvS3Endpoint), get(EnvEndpoint)), Region: cmp.Or(get(EnvRegion), get(EnvDefaultRegion)), CA: get(EnvCA)}
}

// Server checks the settings, and returns the server's URL.
func (s S3) Server() (*neturl.URL, error) {
	if !slices.Contains([]string{"", "path", "virtual"}, s.Addressing) {
		return nil, fmt.Errorf("--s3-addressing=%s: want path or virtual", s.Addressing)
	}
	endpoint := cmp.Or(s.Endpoint, "s3.amazonaws.com")
	if !strings.Contains(endpoint, "://") {
		endpoint = "https://" + endpoint
	}
	u, err := neturl.Parse(strings.TrimSuffix(endpoint, "/"))
	if err == nil && u.Host != "" && slices.Contains([]string{"http", "https"}, u.Scheme) {
		if bare := (&neturl.URL{Scheme: u.Scheme, Host: u.Host}); *bare == *u {
			return bare, nil
		}
	}
	// It is not repeated, because it may have credentials in it.
	return nil, errors.New("the S3 endpoint must be https://HOST[:PORT] or http://HOST[:PORT], without credentials, bucket or path: correct --s3-endpoint or " + EnvEndpoint)
}
