package taskcmd

import (
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// storageClassResource and attributesClassResource are used to complete --storage-class and --volume-attributes-class.
var (
	storageClassResource    = schema.GroupVersionResource{Group: "storage.k8s.io", Version: "v1", Resource: "storageclasses"}
	attributesClassResource = schema.GroupVersionResource{Group: "storage.k8s.io", Version: "v1", Resource: "volumeattributesclasses"}
)

// rollMethods are the values of --method.
var rollMethods = map[string]v1alpha1.RollMethod{"copy": v1alpha1.RollByCopy, "rejoin": v1alpha1.RollByRejoin}

func NewRollVolumesType() *Type {
	soak, to := &soakFlag{}, &destinationFlags{}
	var class, attributes, size, archive, method, createdBefore string
	var renew, keepTemplate, otherProvisioner bool
	var maxDowntime time.Duration
	return &Type{
		Task:  task.RollVolumes,
		Short: "Change the class or size of volumes, one member at a time, leader last",
		Long: `Change the storage class or the size of the members' volumes, one member at a time. The leader goes last. The old volumes are kept
as archives. At the end, the data of all members is compared. The volumes are expanded in place, copied, or replaced by rejoining.

With --method copy, a pod copies the volume while the member is running. The member is down for one restart, and keeps its ID.
This method works for any StatefulSet, for a single member (with --allow-downtime), and for a hibernated cluster.

With --method rejoin, the member starts with an empty volume and receives the data from the leader. Rejoining requires at least
three members. With --to-node or --to-zone, one member rejoins in that place, and no template changes.

Without --method, the volumes are expanded in place if only the size grows and the storage class allows expansion. Otherwise, the
volumes are copied. If a copy might not work, for example because a member has to leave its node, members that have the agent or
etcd-druid's backup sidecar rejoin instead. The plan shows which method was chosen, and why.`,
		Example: `  # Move to another storage class and a larger size
  kubectl etcdmember roll-volumes main --storage-class fast --size 25Gi

  # Change only the PVCs, because Helm or a GitOps tool owns the StatefulSet
  kubectl etcdmember roll-volumes sts/main --storage-class fast --keep-template

  # Create new volumes of the same class, for example because the parameters of the class have changed
  kubectl etcdmember roll-volumes etcd/main --renew

  # Move one member to another node
  kubectl etcdmember roll-volumes main main-1 --to-node worker-4

  # Move the members to the nodes that the pod template now selects
  kubectl etcdmember roll-volumes main --method rejoin --renew

  # Replace only the volumes that were created before a date, so that a second run changes nothing
  kubectl etcdmember roll-volumes etcd/main --created-before 2026-12-01

  # Review the steps first, and then run exactly that plan
  kubectl etcdmember plan roll-volumes main --storage-class fast -o yaml > plan.yaml
  kubectl etcdmember roll-volumes --plan plan.yaml`,
		PlanSample: "kubectl etcdmember plan roll-volumes main --storage-class fast --size 25Gi",
		StaticPods: "replace one control-plane node at a time, because the data is on the nodes' disks",
		Add: func(cmd *cobra.Command, f *invocation.Factory) {
			fs := cmd.Flags()
			soak.add(fs)
			to.add(cmd, f)
			fs.StringVar(&class, "storage-class", "", "StorageClass of the new volumes. Defaults to the class of the existing PVCs.")
			fs.StringVar(&size, "size", "", "Size of the new volumes, for example 25Gi. Defaults to the size of the existing PVCs.")
			fs.StringVar(&attributes, "volume-attributes-class", "", "VolumeAttributesClass of the new volumes. Defaults to the class of the existing PVCs.")
			fs.BoolVar(&renew, "renew", false, "Replace the volumes even if neither class nor size changes.")
			fs.StringVar(&createdBefore, "created-before", "",
				"Replace only the volumes of members that have a PVC older than this date (such as 2026-12-01, in UTC) or time (RFC 3339). Implies --renew.")
			fs.BoolVar(&otherProvisioner, "other-provisioner", false,
				"Replace only the volumes of members that have a volume whose provisioner differs from the current provisioner of the StorageClass. "+
					"Implies --renew.")
			fs.StringVar(&method, "method", "", "How the data reaches a new volume: copy or rejoin. "+
				"By default, volumes that cannot be expanded are copied. If a copy might not work, members with the agent or a backup sidecar rejoin instead.")
			fs.BoolVar(&keepTemplate, "keep-template", false, "Change only the PVCs, and not the volume claim templates. "+
				"Defaults to true if an operator or a GitOps tool owns the templates, if the templates cannot be changed, or if an earlier roll has kept them.")
			fs.DurationVar(&maxDowntime, "max-downtime", 0, "Maximum predicted downtime of a member whose volume is copied, for example 30s. "+
				"If the prediction is longer, the task ends before stopping the member. By default, there is no limit.")
			fs.StringVar(&archive, "archive", "", "How to keep the old data. The default, RetainVolume, keeps the old volumes.")
			sharedflags.MustComplete(cmd, "storage-class", reading.CompleteNames(f, storageClassResource))
			sharedflags.MustComplete(cmd, "volume-attributes-class", reading.CompleteNames(f, attributesClassResource))
			sharedflags.MustComplete(cmd, "method", cobra.FixedCompletions([]cobra.Completion{"copy", "rejoin"}, cobra.ShellCompDirectiveNoFileComp))
			sharedflags.MustComplete(cmd, "archive", cobra.FixedCompletions([]cobra.Completion{string(v1alpha1.ArchiveRetainVolume)}, cobra.ShellCompDirectiveNoFileComp))
		},
		Config: func(fs *pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			r := &v1alpha1.RollVolumes{StorageClassName: class, VolumeAttributesClassName: attributes, Soak: soak.value(fs)}
			if err := to.check(); err != nil {
				return v1alpha1.TaskConfig{}, err
			}
			r.ToNode, r.ToZone = to.node, to.zone
			if renew = renew || createdBefore != "" || otherProvisioner; renew {
				r.Renew = &renew
			}
			if fs.Changed("keep-template") {
				r.KeepTemplate = &keepTemplate
			}
			if r.Method = rollMethods[strings.ToLower(method)]; r.Method == "" && method != "" {
				return v1alpha1.TaskConfig{}, fmt.Errorf("invalid --method %q: use copy or rejoin", method)
			}
			if fs.Changed("max-downtime") {
				if r.Method == v1alpha1.RollByRejoin {
					return v1alpha1.TaskConfig{}, fmt.Errorf("--max-downtime applies only to a copy: leave it out, or use --method copy")
				}
				r.MaxDowntime = &metav1.Duration{Duration: maxDowntime}
			}
			if size != "" {
				q, err := resource.ParseQuantity(size)
				if err != nil {
					return v1alpha1.TaskConfig{}, fmt.Errorf("invalid --size %q: use a size like 25Gi", size)
				}
				if number, isMilli := strings.CutSuffix(size, "m"); isMilli && q.Value() < 1<<20 {
					return v1alpha1.TaskConfig{}, fmt.Errorf("invalid --size %q: the suffix m means thousandths of a byte. For mebibytes, use %sMi", size, number)
				}
				r.Size = &q
			}
			if archive != "" {
				mode, name, _ := strings.Cut(archive, "=")
				r.Archive = &v1alpha1.Archive{Mode: v1alpha1.ArchiveMode(mode)}
				switch r.Archive.Mode { // The planner refuses the API's other modes with an explanation.
				case v1alpha1.ArchiveStore:
					r.Archive.StoreName = name
				case v1alpha1.ArchiveVolumeSnapshot:
					r.Archive.VolumeSnapshotClassName = name
				case v1alpha1.ArchiveRetainVolume, v1alpha1.ArchiveKeepAside:
					if name != "" {
						return v1alpha1.TaskConfig{}, fmt.Errorf("--archive %s takes no name", mode)
					}
				default:
					return v1alpha1.TaskConfig{}, fmt.Errorf("invalid --archive %q: use RetainVolume", archive)
				}
			}
			hasSettings := class != "" || size != "" || attributes != ""
			if !hasSettings && !renew && to.node+to.zone == "" {
				return v1alpha1.TaskConfig{}, fmt.Errorf("nothing to change: set --storage-class, --size or --volume-attributes-class, or use --renew to create " +
					"new volumes with the same settings")
			}
			return v1alpha1.TaskConfig{RollVolumes: r}, nil
		},
		filter: func(now time.Time) (f document.MemberFilter, err error) {
			if f.OtherProvisioner = otherProvisioner; createdBefore != "" {
				f.CreatedBefore, err = parseCreatedBefore(createdBefore, now)
			}
			return f, err
		},
	}
}

func parseCreatedBefore(text string, now time.Time) (*time.Time, error) {
	for _, layout := range []string{time.DateOnly, time.RFC3339} {
		if t, err := time.Parse(layout, text); err == nil && t.After(now) {
			return nil, fmt.Errorf("--created-before %s is in the future, so the new volumes would be out of date, too", text)
		} else if err == nil {
			return document.Timestamp(t), nil
		}
	}
	return nil, fmt.Errorf("invalid --created-before %q: use a date like 2026-12-01, or a time like 2026-12-01T15:04:05Z", text)
}
