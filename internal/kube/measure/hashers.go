package measure

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	hashContainer = "hash"
	// The pods are read every quickInterval during quickPeriod, which suffices for cached files, and then every slowInterval.
	quickInterval, quickPeriod, slowInterval = 100 * time.Millisecond, 10 * time.Second, 2 * time.Second
	logTimeout                               = 5 * time.Second
	// usualMount is the time after which a pod's Events are searched for a refused mount.
	usualMount = 5 * time.Second
)

// Hashers are pods that hash the members' own database files. EndMeasurement deletes them.
type Hashers struct {
	client  *Client
	pods    []*corev1.Pod
	created time.Time
	// Free has the free bytes on the volume of each member, by its name.
	Free map[string]int64
}

// PrepareHashers creates a pod beside each member, so that a later call of StartHashers need not wait for the pod's start. Until then, the pods
// read nothing.
func (c *Client) PrepareHashers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error {
	w, err := c.builderForHashers(ctx, cluster, t, members)
	for i := 0; err == nil && i < len(members); i++ {
		_, err = c.createHasher(ctx, w, t, cluster.Member(members[i]), corev1.EnvVar{Name: helperpod.EnvHashLater, Value: "true"})
	}
	return err
}

// builderForHashers fails if a member's volume allows no second mount.
func (c *Client) builderForHashers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) (worker.Builder, error) {
	known, err := c.Read(ctx, cluster, t, nil)
	if err != nil {
		return worker.Builder{}, err
	}
	if i := slices.IndexFunc(members, func(member string) bool { return known[member].Impossible != "" }); i >= 0 {
		return worker.Builder{}, fmt.Errorf("mounting the volume of %s: %s", members[i], known[members[i]].Impossible)
	}
	return c.workers.BuilderFor(ctx, t)
}

func (c *Client) createHasher(ctx context.Context, w worker.Builder, t *v1alpha1.EtcdMemberTask, m *model.Member, env ...corev1.EnvVar) (*corev1.Pod, error) {
	pod, err := newVolumePod(w, cmp.Or(c.agentImage, w.AgentImage()), t, m, hashContainer, "hash-database")
	if err != nil {
		return nil, err
	}
	request := worker.AddRequestVolume(pod)
	own := &pod.Spec.Containers[0]
	own.Args, own.Env = append(own.Args, request), append(own.Env, env...)
	// An existing pod is an error, because it could answer an earlier request.
	return c.workers.Admit(ctx, w, pod, kubeclient.CreateOptions())
}

// wakeHasher returns the member's prepared pod, which is told to open the database. It returns nil if there is no such pod that still waits.
func (c *Client) wakeHasher(ctx context.Context, t *v1alpha1.EtcdMemberTask, m *model.Member, pods []corev1.Pod) *corev1.Pod {
	i := slices.IndexFunc(pods, func(p corev1.Pod) bool {
		isWaiting := p.DeletionTimestamp == nil && !worker.OutcomeOf(&p).Ended && p.Annotations[v1alpha1.AnnotationLastPass] == ""
		isPrepared := slices.ContainsFunc(p.Spec.Containers[0].Env, func(e corev1.EnvVar) bool { return e.Name == helperpod.EnvHashLater })
		return isPodOf(&p, t, m) && isPrepared && isWaiting && p.Spec.NodeName == m.PodState.Value.Node
	})
	if i < 0 || c.sendRequest(ctx, &pods[i], helperpod.HashRequest{Turn: model.TurnCache}) != nil {
		return nil
	}
	return &pods[i]
}

func (c *Client) sendRequest(ctx context.Context, pod *corev1.Pod, request helperpod.HashRequest) error {
	text, _ := json.Marshal(request) // These field types cannot fail.
	isSent, err := c.workers.SendRequest(ctx, pod, string(text))
	if err == nil && !isSent {
		err = fmt.Errorf("the request to pod %s was refused", pod.Name)
	}
	return err
}

// StartHashers waits until a pod beside each member has opened its file. It creates the pods that are not prepared. Call EndMeasurement
// afterwards, also after an error.
func (c *Client) StartHashers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) (*Hashers, error) {
	ctx, cancel := context.WithTimeout(ctx, freeSpaceTimeout)
	defer cancel()
	w, err := c.builderForHashers(ctx, cluster, t, members)
	if err != nil {
		return nil, err
	}
	existing, err := c.listPods(ctx, t)
	if err != nil {
		return nil, err
	}
	h := &Hashers{client: c, created: time.Now(), Free: map[string]int64{}}
	for _, member := range members {
		m := cluster.Member(member)
		pod := c.wakeHasher(ctx, t, m, existing)
		if pod == nil {
			if err = c.EndMeasurement(ctx, t, m.Pod); err == nil {
				pod, err = c.createHasher(ctx, w, t, m)
			}
		}
		if err != nil {
			return nil, fmt.Errorf("creating a pod beside %s: %w", member, err)
		}
		h.pods = append(h.pods, pod)
	}
	for i, member := range members {
		report, err := h.await(ctx, i, func(helperpod.HashReport) bool { return true })
		if err != nil {
			return nil, err
		}
		h.Free[member] = report.Free
	}
	return h, nil
}

// Hash is a compare.FileHasher. All pods read from the page cache at once, but only one pod at a time reads from a disk (safety rule 25).
func (h *Hashers) Hash(ctx context.Context, revision int64, heads [][]byte, progress func(member int, read int64)) ([]keyhash.Result, error) {
	request := func(i int, turn model.ReadTurn) error {
		return h.client.sendRequest(ctx, h.pods[i], helperpod.HashRequest{Revision: revision, Head: heads[i], Turn: turn})
	}
	for i := 1; i < len(h.pods); i++ {
		if err := request(i, model.TurnCache); err != nil {
			return nil, err
		}
	}
	var results []keyhash.Result
	for i := range h.pods {
		if err := request(i, model.TurnDisk); err != nil {
			return nil, err
		}
		report, err := h.await(ctx, i, func(r helperpod.HashReport) bool {
			progress(i, r.Read)
			return r.Result != nil
		})
		if err != nil {
			return nil, err
		}
		results = append(results, *report.Result)
	}
	return results, nil
}

// await reads the log of a pod until its last line is the awaited one. It fails if the pod has failed or was replaced.
func (h *Hashers) await(ctx context.Context, i int, isAwaited func(helperpod.HashReport) bool) (helperpod.HashReport, error) {
	for began := time.Now(); ; {
		report, outcome, err := h.read(ctx, h.pods[i])
		switch {
		case err != nil:
		case report != nil && report.Err != "":
			err = errors.New(report.Err)
		case report != nil && isAwaited(*report):
			return *report, nil
		case outcome.Ended:
			err = fmt.Errorf("the pod has ended without a result: %s", worker.LastWords(outcome.Message))
		}
		interval := quickInterval
		if time.Since(began) > quickPeriod {
			interval = slowInterval
		}
		if err != nil || !sleep.For(ctx, interval) {
			return helperpod.HashReport{}, fmt.Errorf("hashing in pod %s: %w", h.pods[i].Name, cmp.Or(err, ctx.Err()))
		}
	}
}

// read returns the last report of a pod, or nil if there is none yet. The outcome is from before the report.
func (h *Hashers) read(ctx context.Context, created *corev1.Pod) (*helperpod.HashReport, worker.Outcome, error) {
	pods := h.client.api.Core.Pods(created.Namespace)
	pod, err := pods.Get(ctx, created.Name, metav1.GetOptions{})
	if err != nil || pod.UID != created.UID {
		return nil, worker.Outcome{}, cmp.Or(err, errors.New("the pod was replaced"))
	}
	outcome := worker.OutcomeOf(pod)
	if !worker.Mounted(pod) && time.Since(h.created) > usualMount {
		warnings, err := h.client.api.Warnings(ctx, pod.Namespace)
		if warning := warnings[pod.UID]; err == nil && h.client.workers.IsMountRefused(ctx, pod, warning) {
			return nil, outcome, errors.New("the storage driver cannot mount the volume twice: " + warning)
		}
	}
	if !worker.StateOf(pod).Running && !outcome.Succeeded {
		return nil, outcome, nil
	}
	reports, err := h.client.workers.ReadReports(ctx, pod, 1, logTimeout)
	return worker.Last(reports, func(helperpod.HashReport) bool { return true }), outcome, err
}

func isHasher(pod *corev1.Pod) bool {
	return pod.Annotations[worker.AnnotationOwnContainer] == hashContainer
}

// ListHashed returns the members' pods beside which the task has a hasher.
func ListHashed(t *v1alpha1.EtcdMemberTask, pods []corev1.Pod) (names []string) {
	for i := range pods {
		if p := &pods[i]; isHasher(p) && metav1.IsControlledBy(p, t) {
			names = append(names, p.Labels[worker.LabelMeasures])
		}
	}
	return names
}
