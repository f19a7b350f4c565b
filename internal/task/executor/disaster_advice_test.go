package executor

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the restore model's user, who knows only the printed messages (safety rule 26).

// restoreCommand is a command line of restore.
type restoreCommand struct {
	from      string
	allowLoss bool
}

// adviceFollower runs commands on one disaster. A refused command changes nothing, so each command has one outcome.
type adviceFollower struct {
	api      *disasterAPI
	d        *disaster
	c        *model.Cluster
	outcomes map[restoreCommand]outcome
}

func (u *adviceFollower) run(command restoreCommand) outcome {
	out, known := u.outcomes[command]
	if !known {
		out = u.api.restore(u.d, u.c, command.from, command.allowLoss)
		u.outcomes[command] = out
	}
	return out
}

var (
	advisesMember   = regexp.MustCompile(`--from member=(main-\d)`)
	advisesSnapshot = regexp.MustCompile(`(restore a (later )?snapshot|own data) with --from`)
	advisesScaling  = regexp.MustCompile(`Scale the cluster back to (\d)`)
)

// advisedCommands returns the commands that a refusal offers.
func advisedCommands(refused restoreCommand, message string) (commands []restoreCommand) {
	if member := advisesMember.FindStringSubmatch(message); member != nil {
		commands = append(commands, restoreCommand{member[1], refused.allowLoss})
	}
	if advisesSnapshot.MatchString(message) {
		commands = append(commands, restoreCommand{fromFile, refused.allowLoss})
	}
	if strings.Contains(message, "--from backup") {
		commands = append(commands, restoreCommand{fromBackup, refused.allowLoss})
	}
	if strings.Contains(message, "--allow-data-loss") {
		commands = append(commands, restoreCommand{refused.from, true})
	}
	return commands
}

// startsQuorum reports whether the message advises starting members, and these members form a quorum with their own data.
func (d *disaster) startsQuorum(message string) bool {
	replicas := d.replicas
	if scaled := advisesScaling.FindStringSubmatch(message); scaled != nil {
		replicas, _ = strconv.Atoi(scaled[1])
	} else if !strings.Contains(message, "fix what prevents their pods from starting") {
		return false
	}
	started := disaster{voters: d.voters[:min(replicas, len(d.voters))]}
	return 2*started.count(remains.sound) > len(d.voters)
}

// judgeAdvice follows every advice from a command on, and names what is wrong. Each refusal on the way must have advice that ends the outage.
func (u *adviceFollower) judgeAdvice(first restoreCommand) (faults []string) {
	for _, command := range u.reachableFrom(first) {
		if out := u.run(command); !slices.ContainsFunc(u.reachableFrom(command), u.endsOutage) {
			faults = append(faults, "no advice ends the outage after a refusal with "+out.refused)
		}
	}
	return faults
}

// reachableFrom returns a command, and all commands to which its advice leads.
func (u *adviceFollower) reachableFrom(first restoreCommand) []restoreCommand {
	reached := []restoreCommand{first}
	for i := 0; i < len(reached); i++ {
		out := u.run(reached[i])
		if out.refused == "" {
			continue
		}
		for _, next := range advisedCommands(reached[i], out.message) {
			if !slices.Contains(reached, next) {
				reached = append(reached, next)
			}
		}
	}
	return reached
}

// endsOutage reports whether a command restores the cluster, or names a working way that needs no task.
func (u *adviceFollower) endsOutage(command restoreCommand) bool {
	out := u.run(command)
	if out.refused == v1alpha1.TaskReasonMemberMissing {
		// For a snapshot, the plugin first prepares a StatefulSet without PVCs as a new cluster. The model does not have that part of the plugin.
		return strings.Contains(out.message, "For a StatefulSet, restore a snapshot with --from")
	}
	return out.refused == "" || u.d.startsQuorum(out.message)
}
