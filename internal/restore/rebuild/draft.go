package rebuild

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
)

// A draft is a copy of the source's database from before the stop. The source is read without a lock, so the draft may be inconsistent or
// incomplete. The build corrects every block that differs. A draft therefore only saves time, and errors are ignored.

// draftFile is in the root of the new volume that gets the database.
const draftFile = ".etcdmember-draft"

func (p *Pod) draft() string {
	volume, _, _ := strings.Cut(p.Job.Layout.Data, "/")
	return filepath.Join(p.New, volume, draftFile)
}

// CopyDraft offers the database on the old volumes to the other pods, and makes the sender's own draft.
func (p *Pod) CopyDraft(ctx context.Context, server *transfer.Server) {
	if from, err := Find(p.Old); err == nil {
		server.OfferDraft(databaseIn(from.Data))
		_ = copyFile(ctx, databaseIn(from.Data), p.draft())
	}
}

// FetchDraft downloads a draft from the sender's address.
func (p *Pod) FetchDraft(ctx context.Context, address string) {
	if config, err := transfer.Config(p.Certificate); err == nil {
		_ = transfer.FetchDraft(ctx, address, config, p.draft())
	}
}

// RemoveDraft deletes the draft from any of the new volumes.
func (p *Pod) RemoveDraft() {
	drafts, _ := filepath.Glob(filepath.Join(p.New, "*", draftFile))
	for _, draft := range drafts {
		_ = os.Remove(draft)
	}
}
