package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/version"
)

// manualPages has the page that explains each command. The key of the root command is empty. A subcommand without an entry has the page of
// its parent, and 'plan COMMAND' has the page of COMMAND.
var manualPages = map[string]string{
	"":              "docs/README.md",
	"act":           "docs/guide/etcdmember.md#actions",
	"adopt":         "docs/reference/controller.md#which-members-it-manages",
	"archive":       "docs/guide/archive-and-restore.md",
	"archive prune": "docs/reference/archives.md#prune",
	"backup":        "docs/guide/back-up.md",
	"campaign":      "docs/reference/campaigns.md",
	"clusters":      "docs/reference/campaigns.md",
	"completion":    "docs/guide/install.md#plugin",
	"crd":           "docs/reference/crd.md",
	"defrag":        "docs/reference/defragment.md",
	"describe":      "docs/reference/status.md",
	"doctor":        "docs/guide/check-health.md",
	"explain":       "docs/findings/README.md",
	"install":       "docs/guide/install.md",
	"move-leader":   "docs/reference/without-controller.md",
	"options":       "docs/reference/commands/kubectl_etcdmember_options.md",
	"plan":          "docs/reference/rolls.md#plans",
	"remove-member": "docs/reference/without-controller.md#remove-a-dead-member",
	"replace":       "docs/guide/replace-member.md",
	"report":        "docs/reference/report.md",
	"rescue":        "docs/reference/rescue.md",
	"restore":       "docs/guide/archive-and-restore.md",
	"roll-pods":     "docs/runbooks/config-change.md",
	"roll-volumes":  "docs/guide/change-volumes.md",
	"rollout":       "docs/guide/change-volumes.md#pause-or-abort",
	"snapshot":      "docs/guide/back-up.md",
	"status":        "docs/guide/check-health.md",
	"timeline":      "docs/reference/actions.md#states",
	"uninstall":     "docs/guide/install.md#uninstall",
	"upgrade":       "docs/reference/etcd-versions.md",
	"version":       "docs/reference/new-release.md",
}

const safetyRulesPage = "docs/reference/concepts.md#safety-rules"

// helpKey returns the key of a command in commonFlags and manualPages.
func helpKey(cmd *cobra.Command) string {
	path := strings.TrimSpace(strings.TrimPrefix(cmd.CommandPath(), cmd.Root().CommandPath()))
	return strings.TrimPrefix(path, "plan ")
}

// manualURL returns the address of a command's page, in the repository that publishes this build.
func manualURL(cmd *cobra.Command) string {
	for manualPages[helpKey(cmd)] == "" {
		cmd = cmd.Parent()
	}
	return pageURL(manualPages[helpKey(cmd)])
}

func pageURL(page string) string {
	return "https://github.com/" + version.Repository + "/blob/main/" + page
}
