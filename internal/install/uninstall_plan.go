package install

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// reportPlan reports what will be deleted, and what stays.
func (o *Uninstaller) reportPlan(ctx context.Context, in *installation) {
	o.Report.Printf("Will be deleted from %s:", o.Where)
	for _, line := range in.deleted(o.Namespace) {
		o.Report.Printf("  %s", line)
	}
	if o.All && in.host != nil {
		o.Report.Printf("  the record that %s", describeHost(in.host))
	}
	o.Report.Printf("Will stay:")
	o.Report.Printf("  etcd with its data, volumes and backups")
	if !o.All {
		o.Report.Printf("  %s, %s, their CustomResourceDefinitions, ClusterRoles and policies, which agents need; --all deletes them",
			plural.Of(len(in.members), "EtcdMember"), plural.Of(len(in.tasks), "EtcdMemberTask"))
	}
	if in.usedBy != "" {
		o.Report.Printf("  namespace %s, because it also has %s", o.Namespace, in.usedBy)
	}
	for _, line := range slices.Concat(o.keptVolumes(ctx, in), o.keptRecords(ctx)) {
		o.Report.Printf("  %s", line)
	}
	if o.All && in.host == nil {
		o.warnOfUnknownHosts(ctx)
	}
	if o.All && len(in.members) > 0 {
		o.Report.Printf("Agents continue to run their members. But a member that loses its volume can't join again, unless etcd has --initial-cluster.")
	}
}

// deleted describes what will be deleted, a line for each kind. controllers is the controller's namespace.
func (in *installation) deleted(controllers string) []string {
	var lines []string
	for _, objects := range [][]*unstructured.Unstructured{in.objects, in.crds} {
		for i := 0; i < len(objects); {
			var names []string
			kind := objects[i].GetKind()
			for ; i < len(objects) && objects[i].GetKind() == kind; i++ {
				name := objects[i].GetName()
				if ns := objects[i].GetNamespace(); ns != "" && ns != controllers {
					name += " in namespace " + ns
				}
				names = append(names, name)
			}
			lines = append(lines, kind+" "+strings.Join(names, ", "))
		}
	}
	if len(in.crds) > 0 {
		if objects := slices.Concat(in.members, in.tasks); len(objects) > 0 {
			lines = append(lines,
				fmt.Sprintf("%s and %s, in %s", plural.Of(len(in.members), "EtcdMember"), plural.Of(len(in.tasks), "EtcdMemberTask"), namespaces(objects)))
		}
	}
	if in.namespace != nil {
		lines = append(lines, "Namespace "+in.namespace.GetName())
	}
	return lines
}

// keptVolumes lists the old volumes that tasks have retained. The tasks record which member each volume belonged to.
func (o *Uninstaller) keptVolumes(ctx context.Context, in *installation) []string {
	var lines []string
	for i := range in.tasks {
		t, err := taskclient.Typed(&in.tasks[i])
		if err != nil {
			lines = append(lines, err.Error())
			continue
		}
		for _, a := range t.Status.Archives {
			if a.Mode != v1alpha1.ArchiveRetainVolume || a.Location == "" {
				continue
			}
			_, err := o.Client.Resource(corev1.SchemeGroupVersion.WithResource("persistentvolumes")).Get(ctx, a.Location, metav1.GetOptions{})
			if apierrors.IsNotFound(err) {
				continue
			}
			lines = append(lines,
				fmt.Sprintf("persistentvolume/%s, the old volume of %s in namespace %s, retained by task/%s", a.Location, a.Member, t.Namespace, t.Name))
		}
	}
	return lines
}

// keptRecords lists the bootstrap records.
func (o *Uninstaller) keptRecords(ctx context.Context) []string {
	records, err := kubeapi.ListAll(ctx, o.Client.Resource(bootstrap.ConfigMapResource), v1alpha1.LabelComponent+"="+v1alpha1.ComponentBootstrapRecord)
	if err != nil {
		return []string{"bootstrap records, which can't be listed: " + err.Error()}
	}
	lines := make([]string, 0, len(records))
	for i := range records {
		lines = append(lines, fmt.Sprintf("configmap/%s in namespace %s, which prevents a second bootstrap of %s",
			records[i].GetName(), records[i].GetNamespace(), bootstrap.Data(&records[i])[v1alpha1.BootstrapKeyClusterRef]))
	}
	return lines
}
