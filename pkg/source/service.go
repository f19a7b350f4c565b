package source

import (
	"context"
	"encoding/json"
)

// addService records a Service if publishNotReadyAddresses is set. No other field of a Service is used.
func (s *Set) addService(raw []byte) {
	var o struct {
		Metadata objectMeta `json:"metadata"`
		Spec     struct {
			Publishes bool `json:"publishNotReadyAddresses"`
		} `json:"spec"`
	}
	if json.Unmarshal(raw, &o) == nil && o.Spec.Publishes {
		s.publishing = append(s.publishing, o.Metadata.key())
	}
}

// service reads the Service of a StatefulSet that has pods which are not ready.
func (r *causeReading) service(ctx context.Context, o *statefulSetObject) {
	namespace, name := o.Metadata.Namespace.Value, o.Spec.Value.ServiceName.Value
	if st := o.Status.Value; name == "" || st.ReadyReplicas.Value >= st.Replicas.Value || !r.set.isDiscoverable(o) {
		return
	}
	r.once("service/"+namespace+"/"+name, func() {
		if raw, err := r.client.Get().AbsPath("/" + apiCore).Namespace(namespace).Resource("services").Name(name).DoRaw(ctx); err == nil {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.set.addService(raw)
		}
	})
}
