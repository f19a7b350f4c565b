package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

const (
	cluster   = "main"
	frozenFor = 30 * time.Second
	// seenWithin is how soon the status must show a frozen member, and its recovery.
	seenWithin = 10 * time.Second
	// backWithin is how soon a member without data must be a voter again: with a new pod and volume, and a copy of the database.
	backWithin = 3 * time.Minute
)

// withAgent shows what the agent adds.
func (d *demo) withAgent(ctx context.Context) error {
	d.say("Start an etcd with TLS, and with an agent in each pod")
	if err := d.secrets(ctx); err != nil {
		return err
	}
	if err := d.quiet(ctx, nil, "kubectl", "apply", "--server-side", "-k", "test/demo/manifests"); err != nil {
		return err
	}

	d.say("No member starts: a new cluster needs EtcdMembers and a bootstrap permit")
	if err := d.waiting(ctx); err != nil {
		return errors.Join(err, d.show(ctx, "kubectl", "get", "pods", "-n", namespace, "-o", "wide"))
	}
	d.say("Create an EtcdMember for each replica, with the bootstrap permit")
	if err := d.show(ctx, "kubectl", "etcdmember", "adopt", "-n", namespace, "--bootstrap", "sts/"+cluster); err != nil {
		return err
	}
	if err := d.show(ctx, "kubectl", "wait", "-n", namespace, "--for=condition=Ready", "--timeout=180s", "etcdmembers.druid.gardener.cloud", "--all"); err != nil {
		return errors.Join(err, d.show(ctx, "kubectl", "get", "pods,etcdmembers.druid.gardener.cloud", "-n", namespace, "-o", "wide"))
	}

	d.say("The members as kubectl shows them, and the plugin's verdict")
	if err := d.show(ctx, "kubectl", "get", "etcdmembers.druid.gardener.cloud", "-n", namespace); err != nil {
		return err
	}
	s, err := d.until(ctx, "be healthy", 60*time.Second, status.healthy)
	if err != nil {
		return err
	}
	if err := d.status(ctx); err != nil {
		return err
	}
	if s, err = d.freeze(ctx, s); err != nil {
		return err
	}
	return d.lose(ctx, s)
}

// waiting shows that the agents run, and what they wait for.
func (d *demo) waiting(ctx context.Context) error {
	var pods []string
	for i := range replicas {
		pods = append(pods, fmt.Sprintf("pod/%s-%d", cluster, i))
	}
	// The pods exist a moment after the StatefulSet.
	for _, state := range []string{"create", "jsonpath={.status.phase}=Running"} {
		if err := d.quiet(ctx, nil, "kubectl", append([]string{"wait", "-n", namespace, "--for=" + state, "--timeout=120s"}, pods...)...); err != nil {
			return err
		}
	}
	if err := d.show(ctx, "kubectl", "get", "pods", "-n", namespace); err != nil {
		return err
	}
	return d.show(ctx, "kubectl", "logs", "-n", namespace, cluster+"-0", "-c", "etcd", "--tail=3")
}

// secrets creates the certificates that cert-manager would issue for config/samples/common/certificates.yaml.
func (d *demo) secrets(ctx context.Context) error {
	ca, err := pki.NewAuthority("demo-ca")
	if err != nil {
		return err
	}
	pods := make([]string, replicas)
	for i := range pods {
		pods[i] = fmt.Sprintf("%s-%d", cluster, i)
	}
	names := slices.Concat(pki.LocalNames(), pki.PodNames(pods, cluster+"-peer", namespace))
	list := map[string]any{"apiVersion": "v1", "kind": "List"}
	var items []any
	for use, subject := range map[string]pki.Subject{
		"server": {CommonName: "server", Server: true, Client: true, Names: slices.Concat(names, pki.ServiceNames(cluster+"-client", namespace))},
		"peer":   {CommonName: "peer", Server: true, Client: true, Names: names},
		"client": {CommonName: "client", Client: true},
	} {
		pair, err := ca.Issue(subject)
		if err != nil {
			return err
		}
		items = append(items, map[string]any{
			"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/tls",
			"metadata": map[string]any{"name": cluster + "-" + use + "-tls", "namespace": namespace},
			"data":     map[string][]byte{"ca.crt": ca.Cert, "tls.crt": pair.Cert, "tls.key": pair.Key},
		})
	}
	list["items"] = items
	raw, err := json.Marshal(list)
	if err != nil {
		return err
	}
	return d.quiet(ctx, raw, "kubectl", "apply", "--server-side", "-f", "-")
}
