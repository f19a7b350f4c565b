package bucket

import (
	"cmp"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/url"
	"strings"
	"unicode"

	"github.com/minio/minio-go/v7"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// Error is a failed request. Its text has neither credentials nor control characters.
type Error struct {
	text, code string
	cause      error
}

func (e *Error) Error() string { return e.text }
func (e *Error) Unwrap() error { return e.cause }

// Is makes a missing object an fs.ErrNotExist.
func (e *Error) Is(target error) bool { return target == fs.ErrNotExist && e.code == minio.NoSuchKey }

// Misconfigured reports whether the server has rejected the credentials, the region or the bucket's name. Such a request would fail from any other
// machine too.
func Misconfigured(err error) bool {
	e := (*Error)(nil)
	return errors.As(err, &e) && (fixesByCode[e.code] == wrongKey || fixesByCode[e.code] == wrongRegion || e.code == minio.NoSuchBucket)
}

const (
	wrongKey    = "check the credentials, and that they are for this server"
	wrongRegion = "name the bucket's region with --s3-region"
	// maxMessageLength is how much of a server's message is shown. A proxy may send a whole page.
	maxMessageLength = 300
)

// fixesByCode maps S3 error codes to advice.
var fixesByCode = map[string]string{
	"InvalidAccessKeyId": wrongKey, "SignatureDoesNotMatch": wrongKey, "InvalidToken": wrongKey, "ExpiredToken": wrongKey,
	"AuthorizationHeaderMalformed": wrongRegion, "PermanentRedirect": wrongRegion,
	"RequestTimeTooSkewed": "correct this machine's clock",
	minio.AccessDenied:     "check the credentials, and their permissions to list the bucket, to get, put and delete its objects, and to use its KMS key if it has one",
	minio.NoSuchBucket:     "create the bucket, or check its name and --s3-endpoint",
	minio.NoSuchKey:        advice.Plugin("backup list").Quoted() + " shows the snapshots",
}

// explain adds the operation, the file and advice to an error. It returns nil if err is nil.
func (b *Bucket) explain(verb, name string, err error) error {
	if err == nil {
		return nil
	}
	answer, why := minio.ToErrorResponse(err), err.Error()
	todo := fixesByCode[answer.Code]
	if failed := (*url.Error)(nil); errors.As(err, &failed) {
		why = failed.Err.Error()
	}
	switch {
	case answer.Code != "":
		why = answer.Code + ": " + why
	case errors.As(err, new(x509.UnknownAuthorityError)):
		todo = "name the server's CA with --s3-cacert"
	case errors.As(err, new(*net.OpError)):
		todo = "check --s3-endpoint, and that the server runs"
	}
	for _, secret := range b.hidden {
		if len(secret) > 4 { // A shorter secret would match unrelated text.
			why = strings.ReplaceAll(why, secret, "***")
		}
	}
	server := cmp.Or(b.contacted.Load(), b.server)
	text := fmt.Sprintf("can't %s %s at %s: %.*s", verb, b.Dir.Join(name), server, maxMessageLength, strings.TrimSuffix(why, "."))
	if todo != "" {
		text += "; " + todo
	}
	return &Error{code: answer.Code, cause: err, text: strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, text)}
}
