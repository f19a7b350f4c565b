package main

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// The real sidecar lists snapshots without their sizes. Only the log of the sidecar that has compressed a snapshot has the size.

var started = time.Now()

// compress compresses a file in place, and logs its size and its later name.
func compress(path, kind, name string) error {
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, err = w.Write(content)
	if err := errors.Join(err, w.Close(), os.WriteFile(path, packed.Bytes(), 0o600)); err != nil {
		return err
	}
	const line = "time=%q level=info msg=%q actor=%s\n"
	now, word := time.Now().UTC().Format(time.RFC3339), map[string]string{kindFull: "full", kindDelta: "delta"}[kind]
	fmt.Printf(line, now, fmt.Sprint("Total written bytes: ", len(content)), "compressor")
	fmt.Printf(line, now, "Successfully saved "+word+" snapshot at: "+name, "snapshotter")
	return nil
}

// readSnapshot returns the uncompressed content of a snapshot.
func readSnapshot(path string) ([]byte, error) {
	content, err := os.ReadFile(path)
	if err != nil || !strings.HasSuffix(path, ".gz") {
		return content, err
	}
	r, err := gzip.NewReader(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

func (s *sidecar) serveMetrics(w http.ResponseWriter, _ *http.Request) {
	all, _ := s.store.list() // An unreadable store has no snapshots.
	latest := map[string]int64{kindFull: 0, kindDelta: 0}
	for _, one := range all {
		latest[one.kind] = one.at
	}
	fmt.Fprintln(w, "process_start_time_seconds", started.Unix())
	for kind, at := range latest {
		fmt.Fprintf(w, "etcdbr_snapshot_latest_timestamp{kind=%q} %d\n", kind, at)
	}
}

func (s *sidecar) serveLatest(w http.ResponseWriter, _ *http.Request) {
	all, err := s.store.list()
	if err != nil || len(all) == 0 {
		http.Error(w, fmt.Sprint("there is no full snapshot: ", err), http.StatusInternalServerError)
		return
	}
	var listed []map[string]any
	for _, one := range all {
		listed = append(listed, map[string]any{
			"kind": one.kind, "snapName": filepath.Base(one.path), "startRevision": one.start, "lastRevision": one.last, "createdOn": time.Unix(one.at, 0).UTC(),
		})
	}
	_ = json.NewEncoder(w).Encode(map[string]any{"fullSnapshot": listed[0], "deltaSnapshots": listed[1:]})
}
