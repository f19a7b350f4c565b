package bench

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// captured has two healthy clusters of a real etcd-druid, in namespace capturedIn.
const captured, capturedIn = "../../internal/cli/testdata/druid/01-healthy-3/objects.yaml", "shoot--lab--a"

// BenchmarkFiles is 'status -f' of one List. Target: 300 MiB for 58 MB that are all about etcd.
func BenchmarkFiles(b *testing.B) {
	dir := b.TempDir()
	plugin, measure := build(b, "../..", "./cmd/kubectl-etcdmember", filepath.Join(dir, "kubectl-etcdmember")), here(b, dir)
	for _, format := range []string{"json", "yaml"} {
		for _, dump := range []struct {
			name string
			size int
			// others is the number of other pods in each namespace.
			others int
		}{{"Etcd", 58e6, 0}, {"Seed", 1e9, 150}} {
			b.Run(dump.name+"/"+format, func(b *testing.B) {
				file := filepath.Join(b.TempDir(), "dump."+format)
				clusters := writeDump(b, file, dump.size, dump.others)
				var seconds, memory float64
				for b.Loop() {
					t := measure(b, []string{plugin, "status", "-f", file, "--exit-code", "-o", "jsonpath={range .items[*]}x{end}"})[0]
					if t.ExitCode != 0 || len(t.Standard) != clusters {
						b.Fatalf("want %d healthy clusters: %s", clusters, t)
					}
					seconds, memory = seconds+t.Seconds, memory+t.MiB
				}
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(seconds/float64(b.N), "s")
				b.ReportMetric(memory/float64(b.N), "MiB")
				b.ReportMetric(float64(clusters), "clusters")
			})
		}
	}
}

// writeDump writes a List as kubectl does, with the captured clusters in one namespace after the other. The other pods are those of etcd under another name.
// One in 25 has the address of etcd in its flags, as API servers do.
func writeDump(b *testing.B, file string, size, others int) (clusters int) {
	b.Helper()
	check := func(err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	begin, between, end := "apiVersion: v1\nitems:\n", "", "kind: List\n"
	encode := func(o any) ([]byte, error) { return yaml.Marshal([]any{o}) }
	if filepath.Ext(file) == ".json" {
		begin, between, end = "{\n    \"apiVersion\": \"v1\",\n    \"items\": [\n        ", ",\n        ", "\n    ],\n    \"kind\": \"List\"\n}\n"
		encode = func(o any) ([]byte, error) { return json.MarshalIndent(o, "        ", "    ") }
	}
	text, err := os.ReadFile(captured)
	check(err)
	var items, once []string
	var pod string
	for document := range bytes.SplitSeq(text, []byte("\n---\n")) {
		var o map[string]any
		check(yaml.Unmarshal(document, &o))
		item, err := encode(o)
		check(err)
		if metadata, _ := o["metadata"].(map[string]any); metadata["namespace"] == capturedIn {
			items = append(items, string(item))
		} else if o != nil {
			once = append(once, string(item))
		}
		if o["kind"] == "Pod" && bytes.Contains(item, []byte("etcd-main-0")) {
			pod = string(item)
		}
	}
	pod = strings.NewReplacer("etcd-main", "NAME", "etcd", "shop", "ETCD", "SHOP", "Etcd", "Shop", "2379", "8080", "2380", "8081", "-urls", "-host").Replace(pod)
	for i := range others {
		other := strings.ReplaceAll(pod, "NAME", fmt.Sprint("app", i))
		if i%25 == 0 {
			other = strings.Replace(other, "--shop-server-name=", "--etcd-servers=", 1)
		}
		items = append(items, other)
	}
	out, err := os.Create(file)
	check(err)
	w := bufio.NewWriter(out)
	write := func(text string) int {
		n, err := w.WriteString(text)
		check(err)
		return n
	}
	namespace := strings.Join(items, between)
	for written := write(begin + strings.Join(append(once, ""), between)); written < size; clusters += 2 {
		if clusters > 0 {
			write(between)
		}
		written += write(strings.ReplaceAll(namespace, capturedIn, fmt.Sprint("shoot--bench--", clusters)))
	}
	write(end)
	check(w.Flush())
	check(out.Close())
	return clusters
}
