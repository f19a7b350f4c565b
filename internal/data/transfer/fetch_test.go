package transfer

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestFetchCorrectsDraft gives the client drafts that differ from the final file in any way.
func TestFetchCorrectsDraft(t *testing.T) {
	final := make([]byte, 3*blockSize+5)
	_, _ = rand.NewChaCha8([32]byte{}).Read(final)
	changed := func(offsets ...int) []byte {
		draft := bytes.Clone(final)
		for _, offset := range offsets {
			draft[offset]++
		}
		return draft
	}
	for name, draft := range map[string][]byte{
		"equal": final, "empty": {}, "shorter": final[:blockSize+1], "longer": append(bytes.Clone(final), final...),
		"two blocks": changed(0, 2*blockSize), "the last byte": changed(len(final) - 1),
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			from, to, server := filepath.Join(dir, "from"), filepath.Join(dir, "to"), &Server{}
			config, configErr := Config(certificate(t))
			listener, err := net.Listen("tcp", "127.0.0.1:0")
			if err := errors.Join(err, configErr, os.WriteFile(from+".draft", draft, 0o600), os.WriteFile(from, final, 0o600)); err != nil {
				t.Fatal(err)
			}
			go func() { _ = server.Serve(t.Context(), listener, config) }()
			server.OfferDraft(from + ".draft")
			err = FetchDraft(t.Context(), listener.Addr().String(), config, to)
			if got, _ := os.ReadFile(to); err != nil || !bytes.Equal(got, draft) {
				t.Fatalf("the draft has %d bytes, want %d: %v", len(got), len(draft), err)
			}
			offered := make(chan string, 1)
			time.AfterFunc(retryAfter/2, func() { digest, _ := server.Offer(t.Context(), from); offered <- digest })
			digest, err := Fetch(t.Context(), listener.Addr().String(), config, to)
			if got, _ := os.ReadFile(to); err != nil || !bytes.Equal(got, final) || digest != <-offered {
				t.Errorf("the copy has %d bytes and the digest %s: %v", len(got), digest, err)
			}

			// A disk that returns other bytes than it did for the digest must not go unnoticed.
			if err := errors.Join(os.WriteFile(from, changed(7), 0o600), os.Remove(to)); err != nil {
				t.Fatal(err)
			}
			if _, err := Fetch(t.Context(), listener.Addr().String(), config, to); err == nil || !strings.Contains(err.Error(), "the original has the digest") {
				t.Errorf("got %v, want a difference of the digests", err)
			}
		})
	}
}

func TestOnlyChangedBlocksAreMissing(t *testing.T) {
	final := blocks{Size: 4*blockSize + 1, Sums: []uint64{1, 2, 3, 4, 5}}
	want := []span{{blockSize, 3 * blockSize}, {4 * blockSize, 4*blockSize + 1}}
	if got := final.missingIn(blocks{Sums: []uint64{1, 0, 0, 4}}); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
