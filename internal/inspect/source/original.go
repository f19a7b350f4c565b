package source

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strings"
)

// ObjectSink receives each object that is read. An implementation must be safe for concurrent use.
type ObjectSink interface {
	Keep(object map[string]any)
}

// keepObject passes an object from a file to the ObjectSink.
func (s *Set) keepObject(t typeMeta, raw []byte) {
	if s.keep == nil {
		return
	}
	if object, err := generic(raw); err == nil {
		s.keep.Keep(typed(object, t.APIVersion, t.Kind))
	}
}

// keep passes the object or the list items in a response to the ObjectSink.
func (c *Server) keep(raw []byte) {
	if c.Keep == nil {
		return
	}
	answer, err := generic(raw)
	if err != nil {
		return // The caller reports the error when decoding the response.
	}
	apiVersion, _ := answer["apiVersion"].(string)
	kind, _ := answer["kind"].(string)
	items, isList := answer["items"].([]any)
	if !isList {
		c.Keep.Keep(answer)
		return
	}
	for _, item := range items {
		if object, ok := item.(map[string]any); ok {
			c.Keep.Keep(typed(object, apiVersion, strings.TrimSuffix(kind, "List")))
		}
	}
}

// keepTyped passes objects that were not read as JSON to the ObjectSink.
func (c *Server) keepTyped(apiVersion, kind string, items any) {
	if c.Keep == nil {
		return
	}
	if raw, err := json.Marshal(map[string]any{"apiVersion": apiVersion, "kind": kind + "List", "items": items}); err == nil {
		c.keep(raw)
	}
}

func generic(raw []byte) (map[string]any, error) {
	var object map[string]any
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	err := d.Decode(&object)
	return object, err
}

// typed adds apiVersion and kind, which list items lack.
func typed(object map[string]any, apiVersion, kind string) map[string]any {
	if object["kind"] == nil {
		object["apiVersion"], object["kind"] = apiVersion, kind
	}
	return object
}

// KeepEvents reads the events and PodDisruptionBudgets of a namespace, and only passes them to Keep.
func (c *Server) KeepEvents(ctx context.Context, namespace string) []error {
	var failed []error
	for _, l := range []*listing{c.list(ctx, apiCore, namespace, "events", ""), c.list(ctx, apiPolicy, namespace, "poddisruptionbudgets", "")} {
		for range l.items { // Keep has already received the items.
		}
		if l.err != nil {
			failed = append(failed, fmt.Errorf("can't list %s%s: %w", l.name, namespaceSuffix(namespace), l.err))
		}
	}
	return failed
}

// KeepServices reads the Services of a namespace, and only passes them to Keep.
func (c *Server) KeepServices(ctx context.Context, namespace string) error {
	l := c.list(ctx, apiCore, namespace, "services", "")
	for range l.items { // Keep has already received the items.
	}
	return l.err
}

// KeepPods reads the pods that match a selector in all namespaces, and only passes them to Keep.
func (c *Server) KeepPods(ctx context.Context, selector string) error {
	l := c.list(ctx, apiCore, "", "pods", selector)
	for range l.items { // Keep has already received the items.
	}
	if l.err != nil {
		return fmt.Errorf("can't list pods%s: %w", namespaceSuffix(""), l.err)
	}
	return nil
}
