package suggest

import (
	"slices"
	"strings"
)

// meaning maps the words that people know from other tools to our commands.
type meaning struct {
	// phrases are separated by commas. Each word of a phrase is a list of alternatives.
	phrases string
	choices []choice
}

// choice is a sentence, and the command that it leads to. A choice without a command is only a sentence.
type choice struct {
	text, path string
	// flag is added to the command. It is a name, and optionally a value.
	flag string
	// kubectl is set instead of path for a command of kubectl itself.
	kubectl string
}

func to(text, path string) choice { return choice{text: text, path: path} }

func toFlag(text, path, flag string) choice { return choice{text: text, path: path, flag: flag} }

func means(phrases string, choices ...choice) meaning { return meaning{phrases, choices} }

const (
	listing = "get|list|ls|show"
	members = "member|members|etcdmember|etcdmembers|pod|pods|endpoint|endpoints"
	tasks   = "task|tasks|jobs|rollouts"
	backups = "backup|backups|snapshot|snapshots"
)

var (
	pause      = to("To pause a task, so that you can resume it later:", "rollout pause")
	abort      = to("To abort a task:", "rollout abort")
	follow     = to("To follow a task:", "rollout status")
	takeBackup = to("To take a backup, use snapshot:", "snapshot")
	listBackup = to("To list the backups that exist:", "backup list")
	replace    = to("To replace a broken member:", "replace")
	diagnose   = to("To find out what is wrong, and what to do:", "doctor")
)

// meanings are searched in order. A phrase begins at the root command.
var meanings = []meaning{
	means("health|healthy|info|overview|state|top|alarm|alarms|leader, "+listing+", "+members+", "+
		listing+" "+members+"|all|status|health|leader, "+members+"|cluster|alarm "+listing+"|status|health",
		to("To see the health of clusters and their members:", "status")),
	means("watch|monitor", toFlag("To watch clusters and their members:", "status", "watch")),
	means("hash|hashkv|compare, endpoint hashkv", toFlag("To compare the data of the members:", "status", "hash")),
	means("check|diagnose|debug|troubleshoot|analyze|why|fix|repair|heal", diagnose),
	means("inspect", to("To see the details of a member:", "describe")),
	means("events", to("To see the recent state changes of members:", "timeline")),
	means("dump|bundle|support-bundle|must-gather", to("To save the state of clusters to a file:", "report")),
	means(listing+" cluster|clusters|etcd|etcds|sts", to("To list clusters:", "clusters")),
	means("log|logs",
		choice{text: "To read the log of a member:", kubectl: "logs POD"},
		to("To search the logs of all members for known problems:", "doctor"), follow),

	means(tasks+"|history, "+listing+" "+tasks+", "+tasks+"|rollout "+listing, to("To list tasks:", "rollout history")),
	means("progress|follow|wait|attach, "+tasks+" status|describe, "+tasks+"|rollout watch|follow|wait|logs|progress", follow),
	means("pause|suspend, "+tasks+"|rollout pause|suspend", pause),
	means("resume|continue|unpause, "+tasks+"|rollout resume|continue|unpause", to("To resume a paused task:", "rollout resume")),
	means("abort|cancel, "+tasks+"|rollout abort|cancel, abort|cancel|delete task", abort),
	means("stop|halt|kill, "+tasks+"|rollout stop|halt|kill", pause, abort),
	means("undo|rollback|revert, rollout undo|rollback|revert",
		choice{text: "A task cannot be undone. To go back, start a new task with the previous settings."},
		to("To stop a task that is still running:", "rollout abort")),

	means("migrate|move|migrate-volumes|move-volumes, migrate|move|roll volume|volumes|pvc|storage",
		to("To move the volumes to another StorageClass:", "roll-volumes")),
	means("resize|expand|grow", toFlag("To change the size of the volumes:", "roll-volumes", "size SIZE")),
	means("restart|reboot, rollout restart, roll|restart pods", to("To replace the outdated pods, one at a time:", "roll-pods")),
	means("update", to("To upgrade etcd:", "upgrade")),
	means("defragment|defragmentation|shrink", to("To defragment the databases:", "defrag")),
	means("alarm disarm, disarm", toFlag("To free space and disarm the alarm NOSPACE:", "defrag", "disarm")),
	means("compact", toFlag("To compact and defragment the databases:", "defrag", "compact")),
	means("failover|switchover|promote|elect|transfer-leader|step-down|stepdown, move leader",
		to("To move leadership to another member:", "move-leader")),
	means("dry-run|preview", to("To see what a task would do:", "plan")),
	means("setup|init|deploy|reinstall", to("To install the controller:", "install")),

	means("rebuild|recreate|reset|rejoin, member|members replace", replace),
	means("remove|delete|rm, member|members remove|delete|rm, remove|delete|rm member",
		replace, to("To remove a dead member from etcd's member list permanently:", "remove-member")),
	means("recover|recovery", diagnose),

	means("save, backup|snapshot create|take|save|now|new|run|start, create|take|save backup|snapshot", takeBackup),
	means("schedule, backup|snapshot schedule", toFlag("To take backups on a schedule, use snapshot:", "snapshot", "schedule SCHEDULE")),
	means("backups|snapshots, "+listing+" "+backups+", "+backups+" "+listing, listBackup),
	means("backup|snapshot status|check|verify|validate|test", to("To check whether a backup can be restored:", "backup verify")),
	means("backup|snapshot restore", toFlag("To restore a cluster from a backup:", "restore", "from SOURCE")),
	means("backup|snapshot delete|remove|rm|prune",
		choice{text: "No command deletes a backup. For scheduled backups, --keep of snapshot sets how many are kept."}),
	means("backup", takeBackup, listBackup),

	means("archives, "+listing+" archive|archives, archive|archives get|list|ls", to("To list archives:", "archive list")),
	means("archive describe|inspect", to("To see the details of an archive:", "archive show")),
	means("archive rm|remove, delete|remove|rm archive", to("To delete an archive:", "archive delete")),
	means("prune|clean|cleanup|gc, archive clean|cleanup|gc|purge", to("To delete old archives:", "archive prune")),
}

// meaningOf returns the meaning of the words that follow the command at path.
func meaningOf(path string, words ...string) (meaning, bool) {
	words = append(strings.Fields(path), words...)
	for _, m := range meanings {
		for phrase := range strings.SplitSeq(m.phrases, ",") {
			if slices.EqualFunc(strings.Fields(phrase), words, isOneOf) {
				return m, true
			}
		}
	}
	return meaning{}, false
}

func isOneOf(alternatives, word string) bool {
	return slices.Contains(strings.Split(alternatives, "|"), strings.ToLower(word))
}

// wordsAfter returns the single words that have a meaning after the command at path.
func wordsAfter(path string) (words []string) {
	before := strings.Fields(path)
	for _, m := range meanings {
		for phrase := range strings.SplitSeq(m.phrases, ",") {
			parts := strings.Fields(phrase)
			if last := len(parts) - 1; slices.EqualFunc(parts[:last], before, isOneOf) {
				words = append(words, strings.Split(parts[last], "|")...)
			}
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}

// flagMeanings has our flags for the flags of other tools. The first flag that the command has is suggested.
var flagMeanings = map[string][]string{
	"class": {"storage-class"}, "sc": {"storage-class"}, "storage": {"size"}, "capacity": {"size"},
	"ns": {"namespace"}, "all": {"all-namespaces"}, "a": {"all-namespaces"}, "kube-context": {"context"},
	"follow": {"watch", "wait"}, "wait": {"watch"}, "watch": {"wait"}, "w": {"wait"},
	"format": {"output"}, "write-out": {"output"}, "label": {"selector"}, "labels": {"selector"},
	"file": {"to", "from", "filename"}, "filename": {"to", "from", "plan"}, "path": {"to", "from"},
	"output": {"to"}, "out": {"output", "to"}, "dest": {"to"}, "destination": {"to"}, "target": {"to"},
	"source": {"from"}, "snapshot": {"from"}, "backup": {"from"}, "age": {"older-than"}, "cron": {"schedule"},
}

// argumentFlags are what people try for a name that we take as an argument.
var argumentFlags = []string{"name", "member", "members", "pod", "etcd", "sts", "statefulset", "cluster-name", "task"}
