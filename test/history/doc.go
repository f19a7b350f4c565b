// Package history runs a load against a live etcd cluster and records every request and event. It then checks that a store without
// data loss could have produced the recording, which is the standard of etcd's own robustness tests.
//
//	r := history.Start(t, history.Options{Cluster: history.Cluster{Endpoints: …, TLS: …, Dialer: …}})
//	… the operation under test …
//	report, err := r.Check(ctx)
//
// History.Check does no I/O, and checks these properties:
//   - Every watcher, and a replay from each member, sees every acknowledged write with the right revision and value.
//   - No watcher sees a revision decrease, misses an event or sees an event twice, even after switching members.
//   - No observed value was refused or never written, and no write is applied twice.
//   - The store's revision never decreases in real time, across all clients and keys.
//   - The final value of each key matches the key's last event.
//   - The history of each key is linearizable, according to porcupine. A request without a response has an unknown outcome.
//
// Recorder.Check also compares the members' hashes at one revision, and reports the leaders, terms, voters and learners that the
// Sampler saw.
package history
