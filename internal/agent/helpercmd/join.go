package helpercmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/volumecopy"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// newJoinCommand returns the commands that run in the pods of "kubectl etcdmember replace", for members that nothing else adds again.
func newJoinCommand() *cobra.Command {
	root := &cobra.Command{Use: "join", Short: "Prepare new volumes so that a member can join with unchanged flags. The controller starts these pods", Hidden: true}
	result := root.PersistentFlags().String("result", helperpod.ResultFile, "file for the result, or for the error")
	run := func(do func(c *cobra.Command, args []string) ([]byte, error)) func(*cobra.Command, []string) error {
		return func(c *cobra.Command, args []string) error {
			text, err := do(c, args)
			if text == nil && err != nil {
				text = []byte(err.Error())
			}
			return errors.Join(err, os.WriteFile(*result, text[:min(len(text), helperpod.MaxResult)], 0o600))
		}
	}
	awaitsJobs := root.PersistentFlags().Bool("await-jobs", false, "take the jobs from the requests, because the directories are not known yet")
	root.AddCommand(&cobra.Command{
		Use: "locate DIR", Short: "Find the directories of the member whose volumes are mounted below DIR", Args: cobra.ExactArgs(1),
		RunE: run(func(_ *cobra.Command, args []string) ([]byte, error) {
			layout, err := rebuild.Locate(args[0])
			if denied := volumecopy.DeniedRead(err, args[0]); denied != "" {
				text, failed := json.Marshal(model.CopyResult{Err: err.Error(), DeniedRead: denied})
				return text, errors.Join(err, failed)
			}
			if err != nil {
				return nil, err
			}
			return json.Marshal(layout)
		}),
	}, &cobra.Command{
		Use: "prepare DIR JOB", Short: "Write a learner's first WAL to the volumes that are mounted below DIR", Args: cobra.ExactArgs(2),
		RunE: run(func(c *cobra.Command, args []string) ([]byte, error) {
			var job model.JoinJob
			if err := json.Unmarshal([]byte(args[1]), &job); err != nil {
				return nil, fmt.Errorf("reading the job: %w", err)
			}
			request := joinRequest{inbox: helperpod.Inbox(os.Getenv(model.JoinRequestEnv)), isJob: *awaitsJobs}
			if request.isJob {
				if err := request.await(c.Context(), &job, func(next model.JoinJob) bool { return next.Layout.Data != "" }); err != nil {
					return nil, err
				}
			}
			result, err := prepareJoin(args[0], job)
			if err == nil && request.inbox != "" && job.MemberID == "" {
				// The pod becomes ready to show that the test has passed.
				if err := helperpod.Announce(c.Context()); err != nil {
					return nil, err
				}
				if err := request.await(c.Context(), &job, func(next model.JoinJob) bool { return next.MemberID != "" }); err != nil {
					return nil, err
				}
				result, err = prepareJoin(args[0], job)
			}
			text, failed := json.Marshal(result)
			fmt.Fprintf(c.OutOrStdout(), "%s\n", text) // The log is readable before the kubelet notices the exit.
			return text, errors.Join(err, failed)
		}),
	})
	return root
}

// joinRequest is the file in which the controller completes a job. The file has the learner's ID, or the whole job if isJob is true.
type joinRequest struct {
	inbox helperpod.Inbox
	isJob bool
}

// await updates a job from the requests until the job is complete.
func (r joinRequest) await(ctx context.Context, job *model.JoinJob, isComplete func(model.JoinJob) bool) error {
	var invalid error
	update := func(text string) model.JoinJob {
		switch {
		case text == "" || text == model.JoinTestToken:
		case !r.isJob:
			job.MemberID = text
		default:
			invalid = json.Unmarshal([]byte(text), job)
		}
		return *job
	}
	_, err := helperpod.Await(ctx, r.inbox, update, func(next model.JoinJob) bool { return invalid != nil || isComplete(next) })
	if invalid != nil {
		return fmt.Errorf("reading the requested job: %w", invalid)
	}
	return err
}

// prepareJoin reports in the format of the copy command, because the controller follows both pods in the same way.
func prepareJoin(root string, job model.JoinJob) (model.CopyResult, error) {
	if job.Layout != (model.DataLayout{}) {
		if err := rebuild.PrepareJoin(root, job); err != nil {
			text := err.Error()
			return model.CopyResult{Err: text[:min(len(text), helperpod.MaxResult/4)]}, err
		}
	}
	return model.CopyResult{Token: job.Token()}, nil
}
