package storage

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"
)

// attacherFinalizer is what Kubernetes' external-attacher puts on a VolumeAttachment, and on its PersistentVolume.
const attacherFinalizer = "external-attacher/disk-lab-etcdmember-local"

// attacher answers the VolumeAttachments of the cloud driver after the delays of their volumes. A finalizer keeps a VolumeAttachment while the
// volume is being detached.
type attacher struct{ client kubernetes.Interface }

// start handles VolumeAttachments until ctx ends.
func (a attacher) start(ctx context.Context) {
	factory := informers.NewSharedInformerFactory(a.client, 0)
	handle := func(attachment *storagev1.VolumeAttachment) {
		if attachment.Spec.Attacher != CloudDriver {
			return
		}
		if err := a.handle(ctx, attachment); err != nil {
			klog.FromContext(ctx).Info("The attachment has failed", "attachment", attachment.Name, "err", err)
		}
	}
	// Adding a handler cannot fail before the informers have started.
	_, _ = factory.Core().V1().PersistentVolumes().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{UpdateFunc: func(_, after any) {
		if pv := after.(*corev1.PersistentVolume); pv.DeletionTimestamp != nil && slices.Contains(pv.Finalizers, attacherFinalizer) {
			_, _ = a.patchFinalizer(ctx, pv.Name, "$deleteFromPrimitiveList/finalizers")
		}
	}})
	_, _ = factory.Storage().V1().VolumeAttachments().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(added any) { go handle(added.(*storagev1.VolumeAttachment)) },
		UpdateFunc: func(before, after any) {
			if attachment := after.(*storagev1.VolumeAttachment); before.(*storagev1.VolumeAttachment).DeletionTimestamp == nil && attachment.DeletionTimestamp != nil {
				go handle(attachment)
			}
		},
	})
	factory.Start(ctx.Done())
}

// patchFinalizer adds or removes the attacher's finalizer of a volume, as the key of a strategic merge patch says.
func (a attacher) patchFinalizer(ctx context.Context, volume, key string) (*corev1.PersistentVolume, error) {
	body := `{"metadata":{"` + key + `":["` + attacherFinalizer + `"]}}`
	return a.client.CoreV1().PersistentVolumes().Patch(ctx, volume, types.StrategicMergePatchType, []byte(body), metav1.PatchOptions{})
}

func (a attacher) handle(ctx context.Context, attachment *storagev1.VolumeAttachment) error {
	attachments, node := a.client.StorageV1().VolumeAttachments(), attachment.Spec.NodeName
	// The UID keeps a delayed patch away from a later attachment of the same name.
	patch := func(metadata, rest string, subresource ...string) error {
		body := `{"metadata":{"uid":"` + string(attachment.UID) + `"` + metadata + `}` + rest + `}`
		_, err := attachments.Patch(ctx, attachment.Name, types.MergePatchType, []byte(body), metav1.PatchOptions{}, subresource...)
		return err
	}
	var delays map[string]string
	if pv, err := a.patchFinalizer(ctx, *attachment.Spec.Source.PersistentVolumeName, "finalizers"); err == nil {
		delays = pv.Spec.CSI.VolumeAttributes
	}
	if attachment.DeletionTimestamp != nil {
		begun := time.Now()
		time.Sleep(delayOf(delays, detachDelay))
		for !a.isReady(ctx, node) && time.Since(begun) < delayOf(delays, deadNodeDelay) {
			time.Sleep(time.Second)
		}
		return patch(`,"finalizers":null`, "")
	}
	if err := patch(`,"finalizers":["`+attacherFinalizer+`"]`, ""); err != nil {
		return err
	}
	time.Sleep(delayOf(delays, attachDelay))
	return patch("", `,"status":{"attached":true}`, "status")
}

func (a attacher) isReady(ctx context.Context, name string) bool {
	node, err := a.client.CoreV1().Nodes().Get(ctx, name, metav1.GetOptions{})
	return err == nil && slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	})
}
