package invocation

import (
	"context"

	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/install"
)

// FindController calls controller with the timeout of a single read.
func (f *Factory) FindController(ctx context.Context) *install.Controller {
	ctx, cancel := context.WithTimeout(ctx, ReadTimeout)
	defer cancel()
	return f.Controller(ctx)
}

// Controller returns the installed controller, or nil if there is none or the user lacks permission to read the controller. Commands must
// also work with a nil result.
func (f *Factory) Controller(ctx context.Context) *install.Controller {
	c, err := f.ReadController(ctx)
	if err != nil {
		klog.V(2).InfoS("Can't find the controller", "err", err)
	}
	return c
}

// ReadController is like controller, but also returns the error that may have hidden the controller.
func (f *Factory) ReadController(ctx context.Context) (*install.Controller, error) {
	client, err := f.Dynamic()
	if err != nil {
		return nil, err
	}
	return install.FindController(ctx, client)
}
