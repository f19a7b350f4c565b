package source

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// services has what is known about Services. Each entry is NAMESPACE/NAME.
type services struct {
	// found exist, and missing do not exist. publishing have publishNotReadyAddresses.
	found, missing, publishing []string
}

// addService records that a Service exists, and whether publishNotReadyAddresses is set. No other field of a Service is used.
func (s *Set) addService(raw []byte) {
	var o struct {
		Metadata objectMeta `json:"metadata"`
		Spec     struct {
			Publishes bool `json:"publishNotReadyAddresses"`
		} `json:"spec"`
	}
	if json.Unmarshal(raw, &o) != nil {
		return
	}
	s.services.found = append(s.services.found, o.Metadata.key())
	if o.Spec.Publishes {
		s.services.publishing = append(s.services.publishing, o.Metadata.key())
	}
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
	name := o.Spec.Value.Subdomain.Value
	if name == "" {
		return ""
	}
	for _, c := range o.Spec.Value.Containers.Value {
		urls := c.Value.settings(nil).Flags.Get("initial-advertise-peer-urls")
		if strings.Contains(urls, "."+name+".") || strings.Contains(urls, "."+name+":") {
			return name
		}
	}
	return ""
}

// service reads the Service of a StatefulSet that has pods which are not ready.
func (r *causeReading) service(ctx context.Context, o *statefulSetObject) {
	if st := o.Status.Value; st.ReadyReplicas.Value < st.Replicas.Value && r.set.isDiscoverable(o) {
		r.readService(ctx, o.Metadata.Namespace.Value, o.Spec.Value.ServiceName.Value)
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
