// Package shapes starts etcd clusters on the lab in the forms that people run. None has our agent.
//
//	c := shapes.Start(t, shapes.Options{Kind: shapes.Plain})
//	c.StartController(t)
//	writes := c.Record(t)
//	c.Plugin(t, "roll-pods", c.Ref, "--yes").Contains(t, 0)
//	c.RestartPods(t)
//	e2e.NoError(t, c.Reconcile(t, c.Storage))
//	writes.Check(t)
//
// The manifests and scripts are our own. They have the settings and the behaviour of the originals that matter to a task, but faster probes.
// Every namespace enforces Pod Security "restricted", and has a LimitRange with minimum and ratio, and a quota.
//
// The Helm binary takes minutes to build, so only Helm's template engine renders the chart. The objects are applied server-side with the
// field manager "helm", as Helm 4 does. There is no release record.
package shapes
