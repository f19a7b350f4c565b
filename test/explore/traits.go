package explore

import "slices"

// trait is a value of one dimension of a cluster. Most take effect in statefulset.yaml.tmpl.
type trait struct {
	dimension string
	needs     need
	// parameters are added to the cluster's StorageClasses.
	parameters map[string]string
	// add applies the trait to a cluster that has just started.
	add func(*run)
	// writtenOnly keeps the trait out of generated scenarios.
	writtenOnly bool
}

var traits = map[string]trait{
	"flags-twice": {dimension: "settings"},
	"variables":   {dimension: "settings"},
	"config-file": {dimension: "settings"},
	"script":      {dimension: "settings"},
	"agents":      {dimension: "settings", needs: canHaveAgents},

	"older-etcd":       {dimension: "version", needs: plainImage},
	"old-patch":        {dimension: "version", needs: plainImage, writtenOnly: true},
	"secret-variables": {dimension: "references"},

	"data-off-volume":          {dimension: "start"},
	"peer-addresses":           {dimension: "start", needs: redundant, add: func(r *run) { r.await("the peer URLs are addresses", r.useAddresses) }},
	"resetting-init-container": {dimension: "start", needs: redundant},

	"claims-deleted-when-scaled": {dimension: "retention"},
	"tls":                        {dimension: "clients", needs: func(c Cluster) bool { return !c.Has("resetting-init-container") }},
	"peer-tls":                   {dimension: "peers", needs: func(c Cluster) bool { return c.Has("tls") && !c.Has("config-file") }, writtenOnly: true},
	"ordered-pods":               {dimension: "management"},
	"ordered-with-probe":         {dimension: "management", add: (*run).recreateOrdered},
	"late-probe":                 {dimension: "management", writtenOnly: true},
	"on-delete":                  {dimension: "updates"},
	"mandatory-spread":           {dimension: "placement", needs: func(c Cluster) bool { return c.Members == 3 && !c.Has("immediate") }},
	"no-spread":                  {dimension: "placement"},
	"budget":                     {dimension: "evictions", add: (*run).createBudget},

	"expandable":      {dimension: "storage", parameters: map[string]string{"fsType": "xfs"}},
	"movable":         {dimension: "storage", parameters: map[string]string{"reach": "all"}},
	"zonal":           {dimension: "storage", parameters: map[string]string{"reach": "zone"}},
	"immediate":       {dimension: "storage", parameters: map[string]string{"node": "node2"}},
	"no-second-mount": {dimension: "storage", parameters: map[string]string{"mounts": "once"}},
	"paths-by-claim":  {dimension: "storage", parameters: map[string]string{"path": "claim", "reach": "all"}},
	"one-pod-claims":  {dimension: "storage"},

	"enlarged-claims":  {dimension: "claims"},
	"annotated-claims": {dimension: "claims"},

	"slow-disks":  {dimension: "speed", add: (*run).slowDisks},
	"nearly-full": {dimension: "room", add: (*run).fillVolumes},

	"helm":          {dimension: "owner"},
	"gitops-heals":  {dimension: "owner"},
	"gitops-forces": {dimension: "owner"},
	"gitops-prunes": {dimension: "owner"},
	"operator":      {dimension: "owner"},
	"druid":         {dimension: "owner", needs: druidCanMake, add: (*run).awaitStatusMembers},
}

// druidTraits lists the traits that do not change the StatefulSet, which etcd-druid writes.
var druidTraits = []string{"druid", "expandable", "movable", "zonal", "immediate", "no-second-mount", "paths-by-claim", "enlarged-claims", "slow-disks", "nearly-full"}

func druidCanMake(c Cluster) bool {
	return c.Members%2 == 1 && !slices.ContainsFunc(c.With, func(name string) bool { return !slices.Contains(druidTraits, name) })
}

func redundant(c Cluster) bool    { return c.Members >= 3 }
func repairable(c Cluster) bool   { return redundant(c) && !c.fragile() }
func staysCorrupt(c Cluster) bool { return repairable(c) && !c.Has("druid", "agents") } // both repair a member automatically
func onDelete(c Cluster) bool     { return c.Has("on-delete") }
func soundSingle(c Cluster) bool  { return c.Members == 1 && !c.fragile() }
func canScaleDown(c Cluster) bool { return redundant(c) && canHibernate(c) && !c.Has("druid") }
func plainImage(c Cluster) bool   { return !c.Has("script", "resetting-init-container") }

func canHibernate(c Cluster) bool {
	return !c.fragile() && !c.Has("claims-deleted-when-scaled") && !c.needsRunningQuorum()
}

// needsRunningQuorum reports whether Kubernetes cannot start the cluster from zero pods, because the first pod never becomes ready.
func (c Cluster) needsRunningQuorum() bool { return c.Has("ordered-with-probe") && c.Members > 1 }

// staysEmpty reports whether a member that loses its volume stays without data until a task replaces the member.
func staysEmpty(c Cluster) bool {
	return staysCorrupt(c) && !c.Has("resetting-init-container", "paths-by-claim")
}

// findsDataAgain reports whether a new PVC gets the old PVC's directory, with no agent to notice that the volume has changed.
func findsDataAgain(c Cluster) bool {
	return canHibernate(c) && c.Has("paths-by-claim") && !c.Has("agents")
}
