package source

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
)

// services has what is known about Services. Each entry is NAMESPACE/NAME.
type services struct {
	// found exist, and missing do not exist. publishing have publishNotReadyAddresses.
	found, missing, publishing []string
	// selectors has the selector of each copy of a Service. A selector is empty if the Service does not select pods.
	selectors map[string][]labels.Set
}

// addService records that a Service exists, which pods the Service selects, and whether publishNotReadyAddresses is set.
func (s *Set) addService(raw []byte) {
	var o struct {
		Metadata objectMeta `json:"metadata"`
		Spec     struct {
			Publishes bool                    `json:"publishNotReadyAddresses"`
			Type      lax[corev1.ServiceType] `json:"type"`
			Selector  lax[map[string]string]  `json:"selector"`
		} `json:"spec"`
	}
	if json.Unmarshal(raw, &o) != nil {
		return
	}
	s.services.found = append(s.services.found, o.Metadata.key())
	if o.Spec.Publishes {
		s.services.publishing = append(s.services.publishing, o.Metadata.key())
	}
	var selector labels.Set
	if o.Spec.Selector.OK && o.Spec.Type.Value != corev1.ServiceTypeExternalName { // Kubernetes ignores the selector of that type.
		selector = o.Spec.Selector.Value
	}
	if s.services.selectors == nil {
		s.services.selectors = map[string][]labels.Set{}
	}
	s.services.selectors[o.Metadata.key()] = append(s.services.selectors[o.Metadata.key()], selector)
}

// peerServices records a Service that the pods' peer URLs need, and that is missing or selects none of the pods.
func (b *builder) peerServices(c *cluster, pods map[string]*podObject) {
	if len(b.services.found)+len(b.services.missing) == 0 {
		return
	}
	for _, p := range pods {
		switch name := p.peerService(); {
		case name == "":
		case b.lacksService(c.Key.Namespace, name):
			c.MissingPeerService = max(c.MissingPeerService, name)
		case b.selectsNoPod(c.Key.Namespace, name, pods):
			c.UnmatchedPeerService = max(c.UnmatchedPeerService, name)
		}
	}
}

// selectsNoPod reports whether a Service is known to have a selector that matches none of the pods. If files have several copies of the
// Service, that must be true of each copy.
func (s *Set) selectsNoPod(namespace, name string, pods map[string]*podObject) bool {
	selectors := s.services.selectors[namespace+"/"+name]
	for _, p := range pods {
		has := p.Metadata.Labels.Value
		mayBeStripped := len(has) == 0 && s.at.IsZero()
		// An empty selector matches every pod here, because another tool then manages the Service's endpoints.
		matches := func(selector labels.Set) bool { return selector.AsSelectorPreValidated().Matches(labels.Set(has)) }
		if mayBeStripped || slices.ContainsFunc(selectors, matches) {
			return false
		}
	}
	return len(selectors) > 0
}

// lacksService reports whether a Service is known not to exist. Files count only if they have another Service of the namespace, and no Service
// of that name without a namespace.
func (s *Set) lacksService(namespace, name string) bool {
	key, found := namespace+"/"+name, s.services.found
	if !s.at.IsZero() {
		return slices.Contains(s.services.missing, key)
	}
	hasOther := slices.ContainsFunc(found, func(other string) bool { return strings.HasPrefix(other, namespace+"/") })
	return hasOther && !slices.Contains(found, key) && !slices.Contains(found, "/"+name)
}

// peerService returns the Service from which the pod has the name in its peer URL. It returns an empty string if there is none, or if the
// flags do not show the URL.
func (o *podObject) peerService() string {
	name := o.Spec.Value.Subdomain
	if name == "" {
		return ""
	}
	for _, c := range o.Spec.Value.Containers {
		urls := access.Settings(nil, &c).Flags.Get("initial-advertise-peer-urls")
		if strings.Contains(urls, "."+name+".") || strings.Contains(urls, "."+name+":") {
			return name
		}
	}
	return ""
}

// service reads the Service of a StatefulSet that has pods which are not ready.
func (r *causeReading) service(ctx context.Context, o *statefulSetObject) {
	if st := o.Status.Value; st.ReadyReplicas.Value < st.Replicas.Value && r.set.isDiscoverable(o) {
		r.readService(ctx, o.Metadata.Namespace.Value, o.Spec.Value.ServiceName)
	}
}

// readService reads a Service once, unless the name is empty.
func (r *causeReading) readService(ctx context.Context, namespace, name string) {
	if name == "" {
		return
	}
	r.once("service/"+namespace+"/"+name, func() {
		raw, err := r.client.Get().AbsPath("/" + apiCore).Namespace(namespace).Resource("services").Name(name).DoRaw(ctx)
		r.mu.Lock()
		defer r.mu.Unlock()
		switch {
		case err == nil:
			r.set.addService(raw)
		case apierrors.IsNotFound(err):
			r.set.services.missing = append(r.set.services.missing, namespace+"/"+name)
		}
	})
}
