package restorepods

import (
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestInPlaceOfMembers: the pods of a restore avoid each other as the members do, and other pods as the members do.
func TestInPlaceOfMembers(t *testing.T) {
	app := func(name string) *metav1.LabelSelector {
		return &metav1.LabelSelector{MatchLabels: map[string]string{"app": name}}
	}
	r := &objects{set: &statefulset.Manifest{}, t: &v1alpha1.EtcdMemberTask{}}
	template := &r.set.Set.Spec.Template
	template.Labels = app("etcd").MatchLabels
	template.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{LabelSelector: app("etcd")}, {LabelSelector: app("web")}}
	template.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{LabelSelector: app("etcd")}, {LabelSelector: app("web")}},
	}}
	terms, spread := r.affinity(roleTarget).PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution, r.spreadConstraints()
	trials := r.selectMakers()
	got := []*metav1.LabelSelector{terms[0].LabelSelector, terms[1].LabelSelector, spread[0].LabelSelector, spread[1].LabelSelector}
	if d := cmp.Diff([]*metav1.LabelSelector{trials, app("web"), trials, app("web")}, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	if avoided := r.affinity(roleSurvey).PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution; len(avoided) != 1 {
		t.Errorf("a pod that reads old volumes has the anti-affinity %v, want only the other application", avoided)
	}
}

// createdPods returns the pods that the API server accepts when the task creates a pod for each member's new volume.
func createdPods(t *testing.T, work restore.Work, affinity *corev1.Affinity, deniesAffinity bool) (pods []*corev1.Pod) {
	t.Helper()
	clients := kubetest.Answering(t, func(r *http.Request) any {
		body, _ := io.ReadAll(r.Body)
		pod := &corev1.Pod{}
		if _, _, err := scheme.Codecs.UniversalDeserializer().Decode(body, nil, pod); err != nil || r.Method != http.MethodPost {
			return metav1.Status{Code: http.StatusNotFound}
		}
		if deniesAffinity && pod.Spec.Affinity != nil {
			return metav1.Status{
				APIVersion: "v1", Kind: "Status", Status: metav1.StatusFailure, Code: http.StatusBadRequest,
				Message: `admission webhook "placement.example.org" denied the request: affinities are not allowed`,
			}
		}
		pods = append(pods, pod)
		return corev1.Pod{}
	})
	r := &objects{set: aManifest(t, kubetest.EtcdSet), cluster: &model.Cluster{Key: model.Key{Name: "main"}}, t: &v1alpha1.EtcdMemberTask{}, agentImage: "agent"}
	r.t.Namespace, r.t.UID, r.t.Spec.Config.Restore = "etcd", "task", &v1alpha1.Restore{}
	r.set.Set.Spec.Template.Spec.Affinity = affinity
	for _, member := range []string{"main-0", "main-1", "main-2"} {
		request := restore.Request{Work: work, Job: restore.Job{Member: restore.Peer{Name: member}}}
		if err := New(clients, "agent").createTarget(t.Context(), r, request); err != nil {
			t.Fatal(err)
		}
	}
	return pods
}

// schedule places the pods by their preferred pod affinities, and otherwise on the first of three nodes. memberNodes has the nodes of the members' pods.
func schedule(pods []*corev1.Pod, memberNodes map[string]int) (chosen []int) {
	var running [3][]labels.Set
	for name, node := range memberNodes {
		running[node] = append(running[node], labels.Set{"statefulset.kubernetes.io/pod-name": name})
	}
	sum := func(terms []corev1.WeightedPodAffinityTerm, node int) (weight int32) {
		for _, term := range terms {
			selector, _ := metav1.LabelSelectorAsSelector(term.PodAffinityTerm.LabelSelector)
			for _, other := range running[node] {
				if term.PodAffinityTerm.TopologyKey == corev1.LabelHostname && selector.Matches(other) {
					weight += term.Weight
				}
			}
		}
		return weight
	}
	score := func(a *corev1.Affinity, node int) (weight int32) {
		if a != nil && a.PodAffinity != nil {
			weight += sum(a.PodAffinity.PreferredDuringSchedulingIgnoredDuringExecution, node)
		}
		if a != nil && a.PodAntiAffinity != nil {
			weight -= sum(a.PodAntiAffinity.PreferredDuringSchedulingIgnoredDuringExecution, node)
		}
		return weight
	}
	for _, pod := range pods {
		best := 0
		for node := range running {
			if score(pod.Spec.Affinity, node) > score(pod.Spec.Affinity, best) {
				best = node
			}
		}
		running[best], chosen = append(running[best], pod.Labels), append(chosen, best)
	}
	return chosen
}

func TestNewVolumesStayOnSeparateNodes(t *testing.T) {
	besideApp := &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{}}}}
	for name, c := range map[string]struct {
		memberNodes    map[string]int
		affinity       *corev1.Affinity
		deniesAffinity bool
		want           string
	}{
		"each member keeps its node":       {memberNodes: map[string]int{"main-0": 2, "main-1": 0, "main-2": 1}, want: "[2 0 1]"},
		"the members have no pods":         {want: "[0 1 2]"},
		"a replacement pod shares a node":  {memberNodes: map[string]int{"main-0": 1, "main-1": 2, "main-2": 2}, want: "[1 2 0]"},
		"the members must run beside pods": {memberNodes: map[string]int{"main-0": 1, "main-1": 1, "main-2": 1}, affinity: besideApp, want: "[1 1 1]"},
		"a policy denies affinities":       {deniesAffinity: true, want: "[0 0 0]"},
	} {
		for _, work := range []restore.Work{restore.Try, restore.Build} {
			if got := fmt.Sprint(schedule(createdPods(t, work, c.affinity, c.deniesAffinity), c.memberNodes)); got != c.want {
				t.Errorf("%s: the %s pods run on the nodes %s, want %s", name, work, got, c.want)
			}
		}
	}
}

// TestNewVolumesFollowPodAffinity has members that must run beside each other, and beside another application.
func TestNewVolumesFollowPodAffinity(t *testing.T) {
	affinity := &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{
		{LabelSelector: metav1.SetAsLabelSelector(labels.Set{"app": "etcd"})}, {LabelSelector: metav1.SetAsLabelSelector(labels.Set{"app": "web"})},
	}}}
	r := &objects{t: &v1alpha1.EtcdMemberTask{UID: "task"}}
	for work, want := range map[restore.Work][]string{restore.Try: {metav1.FormatLabelSelector(r.selectMakers()), "app=web"}, restore.Build: nil} {
		var got []string
		for _, term := range createdPods(t, work, affinity, false)[1].Spec.Affinity.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution {
			got = append(got, metav1.FormatLabelSelector(term.LabelSelector))
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("%s (-want +got):\n%s", work, d)
		}
	}
}
