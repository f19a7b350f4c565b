package source

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// snapshotContainer is the name of the container that saves the snapshot. A webhook may have added others.
const snapshotContainer = "snapshot"

// snapshotSeries identifies the Jobs that save one cluster's snapshots in one place. Each of these Jobs repeats the damage that is left.
type snapshotSeries struct{ namespace, cluster, claims, directory, bucket string }

func (o *podObject) snapshotSeries() snapshotSeries {
	flags := map[string]string{}
	for _, c := range o.Spec.Value.Containers {
		for _, arg := range c.Args {
			if name, value, _ := strings.Cut(arg, "="); c.Name == snapshotContainer {
				flags[name] = value
			}
		}
	}
	s := snapshotSeries{namespace: o.Metadata.Namespace.Value, cluster: flags["--cluster"], directory: flags["--to"], bucket: flags["--bucket"]}
	for _, v := range o.Spec.Value.Volumes {
		s.claims += claimOf(v)
	}
	return s
}

// snapshotReport returns what the pod of a snapshot Job has reported. The boolean is false if the pod has not ended, or has failed without a report.
func (o *podObject) snapshotReport() (snapshotreport.Report, bool) {
	for _, c := range o.Status.Value.ContainerStatuses {
		if c.Name == snapshotContainer && c.State.Terminated != nil {
			return snapshotreport.Parse(c.State.Terminated.Message)
		}
	}
	return snapshotreport.Report{}, false
}

// readSnapshotPods reads the pods of snapshot Jobs, if a CronJob of the plugin exists. A read with the members' pods and logs also looks for
// single Jobs.
func (c *Server) readSnapshotPods(ctx context.Context, s *Set, options ReadOptions) error {
	namespace, isThorough := options.Namespace, options.Volumes && options.Logs
	isOwn := func(o cronJobObject) bool { return o.Metadata.Annotations.Value[v1alpha1.AnnotationSnapshotOf] != "" }
	if !isThorough && !slices.ContainsFunc(s.cronJobs, isOwn) {
		return nil
	}
	err := collect(s, c.list(ctx, apiCore, namespace, "pods", v1alpha1.LabelComponent+"="+v1alpha1.ComponentSnapshot), &s.snapshotPods)
	if isNoResponse(err) {
		return fmt.Errorf("can't list the pods of snapshots%s: %w", namespaceSuffix(namespace), err)
	}
	c.skipIfDenied(err, "Pods", namespace, "damage that snapshots have found")
	return nil
}

// snapshotDamage adds the damage that the newest Job of each series has reported.
func (b *builder) snapshotDamage() {
	newestFirst := slices.SortedStableFunc(slices.Values(b.snapshotPods), func(x, y podObject) int {
		return time.Time(y.Metadata.CreationTimestamp.Value).Compare(time.Time(x.Metadata.CreationTimestamp.Value))
	})
	seen := map[snapshotSeries]bool{}
	for i := range newestFirst {
		o := &newestFirst[i]
		series := o.snapshotSeries()
		report, has := o.snapshotReport()
		c := b.clusters[b.resolve(model.Key{Namespace: series.namespace, Kind: model.KindStatefulSet, Name: series.cluster})]
		if !has || seen[series] || c == nil {
			continue
		}
		seen[series] = true
		for _, d := range report.Damaged {
			found := model.Verification{IsDamaged: true, Message: logs.Quote(d.Message), At: d.At, MemberID: d.MemberID, SnapshotPod: o.Metadata.Name.Value}
			if u, err := url.Parse(d.Endpoint); err == nil {
				found.Host = u.Hostname()
			}
			c.SnapshotDamage = append(c.SnapshotDamage, found)
		}
	}
}
