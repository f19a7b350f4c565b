package executor

import (
	"cmp"
	"fmt"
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
	offersRestore   = regexp.MustCompile(`'kubectl etcdmember restore main -n ns(?: --from (?:member=)?([^ ']+))?( --allow-data-loss)?'`)
	advisesSnapshot = regexp.MustCompile(`(restore a (later )?snapshot|own data) with --from`)
	advisesScaling  = regexp.MustCompile(`Scale the cluster back to (\d)`)
)

// listOffers returns the restores that a message prints, in their order.
func listOffers(refused restoreCommand, message string) (offers []restoreCommand) {
	for _, match := range offersRestore.FindAllStringSubmatch(message, -1) {
		offer := restoreCommand{cmp.Or(match[1], fromAuto), match[2] != ""}
		if slices.Contains([]string{"SNAPSHOT", "pvc", "archive="}, offer.from) { // The model's requests have no location.
			offer.from = refused.from
		}
		offers = append(offers, offer)
	}
	return offers
}

// advisedCommands returns the commands that a refusal offers.
func advisedCommands(refused restoreCommand, message string) []restoreCommand {
	commands := listOffers(refused, message)
	if advisesSnapshot.MatchString(message) {
		commands = append(commands, restoreCommand{from: fromFile})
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
	out := u.run(first)
	for _, offer := range listOffers(first, out.message+out.asked) {
		// A running member's WAL is read only after the confirmation, so no list can foresee a later refusal.
		without := u.run(restoreCommand{from: offer.from})
		if without.refused == v1alpha1.TaskReasonQuorumPossible && u.run(offer).refused == without.refused && u.endsOutage(offer) {
			continue // With or without the flag, the command only names a way that keeps all data.
		}
		if needsFlag := without.refused == v1alpha1.TaskReasonNewerData && without.asked == ""; needsFlag != offer.allowLoss && out.isBeforeStop() {
			faults = append(faults, fmt.Sprintf("a printed command has --allow-data-loss: %t, and needs that flag: %t", offer.allowLoss, needsFlag))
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
