package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

const keyPrefix = "demo/"

// writeDuring writes about one key a second until work returns. It returns the keys whose writes were acknowledged.
func writeDuring(ctx context.Context, work func() error) ([]string, error) {
	done := make(chan error)
	go func() { done <- work() }()
	var acknowledged []string
	for n := 1; ; n++ {
		if key := fmt.Sprint(keyPrefix, n); put(ctx, key) {
			acknowledged = append(acknowledged, key)
		}
		select {
		case err := <-done:
			fmt.Printf("The client sent %d writes meanwhile, and etcd acknowledged %d.\n", n, len(acknowledged))
			return acknowledged, err
		case <-time.After(time.Second):
		}
	}
}

// put tries one member after the other, as a client with several endpoints does.
func put(ctx context.Context, key string) bool {
	return slices.ContainsFunc(plainPods, func(pod string) bool {
		return silent(ctx, "kubectl", "exec", "-n", namespace, pod, "--", "etcdctl", "put", key, valueOf(key)) == nil
	})
}

func valueOf(key string) string { return "value-of-" + key }

// readBack checks that every member has every acknowledged write.
func readBack(ctx context.Context, keys []string) error {
	if len(keys) == 0 {
		return errors.New("no write was acknowledged")
	}
	for _, pod := range plainPods {
		stored, err := output(ctx, nil, "kubectl", "exec", "-n", namespace, pod, "--", "etcdctl", "get", "--prefix", keyPrefix)
		if err != nil {
			return err
		}
		for _, key := range keys {
			if !strings.Contains(stored, key+"\n"+valueOf(key)+"\n") {
				return fmt.Errorf("%s has lost the acknowledged write of %s", pod, key)
			}
		}
	}
	fmt.Printf("All %d writes were read back from each of the %d members.\n", len(keys), len(plainPods))
	return nil
}
