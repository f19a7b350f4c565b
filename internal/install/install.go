package install

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
)

// Installer installs or upgrades parts of this project.
type Installer struct {
	Options
	Parts     []manifests.Part
	Namespace string
	// Image is the controller's image. AgentImage is the image of the controller's short-lived pods.
	Image, AgentImage string
	Pod               manifests.Pod
	// ReadSecrets lets the controller read Secrets in all namespaces in which the controller works.
	ReadSecrets bool
	// Namespaces limits the installation, and must be sorted. The single name limit.All removes the limit. An empty list keeps the limit of an
	// existing installation.
	Namespaces []string
	// HasForeignMembers is set by Apply and Diff if another project defines the kind EtcdMember.
	HasForeignMembers bool

	crds  CRDInstaller
	items []*object
	// stale are objects of earlier releases, or of another limit, that this installation does not have.
	stale []*unstructured.Unstructured
	// installedLimit is the limit of the existing installation. skipped are the listed namespaces whose RoleBindings cannot be written.
	installedLimit, skipped []string
}

// Objects returns the objects to install, without contacting a cluster.
func (o *Installer) Objects() ([]*unstructured.Unstructured, error) {
	var all []*unstructured.Unstructured
	for _, part := range o.Parts {
		objects, err := manifests.Objects(part, manifests.Options{
			Namespace: o.Namespace, ControllerImage: o.Image, AgentImage: o.AgentImage, Pod: o.Pod, ReadSecrets: o.ReadSecrets, Namespaces: o.Limit(),
		})
		if err != nil {
			return nil, err
		}
		all = append(all, objects...)
	}
	return all, nil
}

// Apply checks all objects, applies them, and deletes obsolete objects from earlier releases.
func (o *Installer) Apply(ctx context.Context) error {
	if err := o.prepare(ctx); err != nil {
		return err
	}
	if err := o.apply(ctx); err != nil {
		return err
	}
	o.withdrawConditionsOutside(ctx)
	o.crds.noteSharedName(ctx)
	return nil
}

// prepare determines the changes, and returns an error if any change would fail or is not allowed.
func (o *Installer) prepare(ctx context.Context) error {
	o.checkForeignMembers(ctx)
	if err := o.readLimit(ctx); err != nil {
		return err
	}
	objects, err := o.Objects()
	if err != nil {
		return err
	}
	o.crds, o.items, o.stale, o.skipped = CRDInstaller{Options: o.Options}, nil, nil, nil
	for _, obj := range objects {
		kind, err := manifests.KindOf(obj)
		if err != nil {
			return err
		}
		o.items = append(o.items, &object{kind: kind, want: obj})
		if kind.Part == manifests.CRDs {
			o.crds.CRDs = append(o.crds.CRDs, obj)
		}
	}
	if err := o.skipUnavailableBindings(ctx); err != nil {
		return err
	}
	if err := o.inspect(ctx); err != nil {
		return err
	}
	if err := o.checkLimitIsKept(); err != nil {
		return err
	}
	if err := o.addGrantsOutside(ctx); err != nil {
		return err
	}
	if err := o.dryRun(ctx); err != nil {
		return err
	}
	return o.checkLimit(ctx, "nothing was changed")
}
