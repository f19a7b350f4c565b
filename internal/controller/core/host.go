package core

import (
	"context"
	"fmt"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1apply "k8s.io/client-go/applyconfigurations/core/v1"
	authenticationclient "k8s.io/client-go/kubernetes/typed/authentication/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The runnables in this file run in the manager of another operator. They never return an error, because an error would stop that operator.

// accessPollInterval is the polling interval while a CustomResourceDefinition or a permission is missing.
const accessPollInterval = 5 * time.Second

// lateSetup registers the reconcilers after the manager has started, once all kinds that they need are in the cache.
type lateSetup struct {
	mgr *guestManager
	// cached has one object of each such kind.
	cached   []client.Object
	register func() error
}

// NeedLeaderElection returns false, because each replica must be ready to take over, even if a permission is withdrawn before that.
func (*lateSetup) NeedLeaderElection() bool { return false }

func (s *lateSetup) Start(ctx context.Context) error {
	told := ""
	err := wait.PollUntilContextCancel(ctx, accessPollInterval, true, func(ctx context.Context) (bool, error) {
		err := s.fillCache(ctx)
		if err == nil {
			s.mgr.logger.Info("Starting the reconcilers")
			return true, s.register()
		}
		if told != err.Error() && ctx.Err() == nil {
			told = err.Error()
			s.mgr.logger.Info("The reconcilers wait until their CustomResourceDefinitions are installed, and their roles are bound", "why", told)
		}
		return false, nil
	})
	if err != nil && ctx.Err() == nil {
		s.mgr.fail(err, "The reconcilers could not be set up; restart the operator")
	}
	return nil
}

func (s *lateSetup) fillCache(ctx context.Context) error {
	for _, o := range s.cached {
		if err := s.mgr.cache.ensureSynced(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

// hostRecorder maintains the record that tells the plugin where the controller runs.
type hostRecorder struct {
	mgr *guestManager
	// record holds the fields that do not change while the operator runs.
	record installscope.Record
	// user is the operator's user name, or empty until the API server has reported the name.
	user string
}

func (h *hostRecorder) Start(ctx context.Context) error {
	failed := false
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		err := h.write(ctx)
		if err != nil && !failed && ctx.Err() == nil {
			h.mgr.logger.Info("Cannot record for the plugin where the controller runs. The reconcilers are not affected", "why", err.Error())
		}
		failed = err != nil
	}, installscope.RenewEvery)
	return nil
}

func (h *hostRecorder) write(ctx context.Context) error {
	if h.mgr.hasFailed.Load() {
		return nil // The record expires, so the plugin creates no task that nothing would run.
	}
	ctx, cancel := context.WithTimeout(ctx, installscope.RenewEvery)
	defer cancel()
	namespace, account, err := h.account(ctx)
	if err != nil || account == InstalledName { // The plugin finds a standalone controller through the Deployment.
		return err
	}
	r := h.record
	r.Namespace, r.ServiceAccount, r.SchemaVersion, r.RenewTime = namespace, account, v1alpha1.SchemaVersion, time.Now().UTC().Truncate(time.Second)
	data, err := r.Data()
	if err != nil {
		return err
	}
	api, err := corev1client.NewForConfigAndClient(h.mgr.GetConfig(), h.mgr.GetHTTPClient())
	if err != nil {
		return err
	}
	_, err = api.ConfigMaps(installscope.Namespace).Apply(ctx, corev1apply.ConfigMap(installscope.Name, installscope.Namespace).WithData(data),
		metav1.ApplyOptions{FieldManager: v1alpha1.FieldManagerController, Force: true})
	return err
}

// account returns the operator's ServiceAccount.
func (h *hostRecorder) account(ctx context.Context) (namespace, name string, err error) {
	if h.user == "" {
		reviews, err := authenticationclient.NewForConfigAndClient(h.mgr.GetConfig(), h.mgr.GetHTTPClient())
		if err != nil {
			return "", "", err
		}
		review, err := reviews.SelfSubjectReviews().Create(ctx, &authenticationv1.SelfSubjectReview{}, metav1.CreateOptions{})
		if err != nil {
			return "", "", fmt.Errorf("asking the API server for the operator's ServiceAccount: %w", err)
		}
		h.user = review.Status.UserInfo.Username
	}
	account, is := strings.CutPrefix(h.user, "system:serviceaccount:")
	if !is {
		return "", "", fmt.Errorf("the operator runs as %s, which is not a ServiceAccount", h.user)
	}
	namespace, name, _ = strings.Cut(account, ":")
	return namespace, name, nil
}
