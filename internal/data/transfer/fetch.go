package transfer

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

// FetchDraft waits until the server at host:port offers a file, and downloads the file. Nothing proves the result, which only leaves less work
// for Fetch.
func FetchDraft(ctx context.Context, address string, config *tls.Config, file string) error {
	c := newClient(ctx, address, config)
	defer c.CloseIdleConnections()
	return c.get(ctx, path, nil, func(body io.Reader) error { return disk.Update(ctx, file, 0, body) })
}

// Fetch waits until the server at host:port offers the final file, and downloads the blocks that the local file lacks. It then reads the local
// file again, and returns the digest.
func Fetch(ctx context.Context, address string, config *tls.Config, file string) (digest string, err error) {
	c := newClient(ctx, address, config)
	defer c.CloseIdleConnections()
	if digest, err = c.fetch(ctx, file); err != nil {
		return "", fmt.Errorf("fetching the database from %s: %w", address, err)
	}
	return digest, nil
}

type client struct {
	http.Client
	address string
}

func newClient(ctx context.Context, address string, config *tls.Config) *client {
	dial := func(context.Context, string, string) (net.Conn, error) { return awaitServer(ctx, address, config) }
	return &client{http.Client{Transport: &http.Transport{DialTLSContext: dial}}, address}
}

func (c *client) fetch(ctx context.Context, file string) (digest string, err error) {
	present, _ := readBlocks(ctx, file) // A file that cannot be read is downloaded in full.
	var final blocks
	if err := c.get(ctx, blocksPath, nil, func(body io.Reader) error { return json.NewDecoder(body).Decode(&final) }); err != nil {
		return "", err
	}
	for _, part := range final.missingIn(present) {
		if err := c.get(ctx, path, &part, func(body io.Reader) error { return disk.Update(ctx, file, part.start, body) }); err != nil {
			return "", err
		}
	}
	if err := errors.Join(os.Truncate(file, final.Size), disk.Sync(file)); err != nil {
		return "", err
	}
	if digest, err = Digest(ctx, file); err == nil && digest != final.digest() {
		err = fmt.Errorf("the copy has the digest %s, but the original has the digest %s", digest, final.digest())
	}
	return digest, err
}

// get waits until the server offers a resource, and reads the given part. If part is nil, the whole resource is read.
func (c *client) get(ctx context.Context, resource string, part *span, read func(io.Reader) error) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+c.address+resource, nil)
	if err != nil {
		return err
	}
	want := http.StatusOK
	if part != nil {
		want = http.StatusPartialContent
		request.Header.Set("Range", fmt.Sprintf("bytes=%d-%d", part.start, part.end-1))
	}
	for ; ; time.Sleep(retryAfter) {
		response, err := c.Do(request)
		if err != nil {
			return err
		}
		if response.StatusCode == want {
			return errors.Join(read(response.Body), response.Body.Close())
		}
		if _ = response.Body.Close(); response.StatusCode != http.StatusServiceUnavailable {
			return fmt.Errorf("the server responded with %s", response.Status)
		}
	}
}
