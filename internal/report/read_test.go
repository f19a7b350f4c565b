package report

import (
	"archive/tar"
	"bufio"
	"bytes"
	"compress/gzip"
	"io"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// archive packs files as WriteArchive does, but any.
func archive(t *testing.T, files ...*tar.Header) []byte {
	t.Helper()
	var out bytes.Buffer
	packed := gzip.NewWriter(&out)
	w := tar.NewWriter(packed)
	for _, h := range files {
		content := h.PAXRecords["TEST.content"]
		h.PAXRecords, h.Size = nil, int64(len(content))
		if err := w.WriteHeader(h); err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(content)); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if err := packed.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func file(name, content string) *tar.Header {
	return &tar.Header{Name: name, Mode: 0o600, Typeflag: tar.TypeReg, PAXRecords: map[string]string{"TEST.content": content}}
}

func TestReadArchive(t *testing.T) {
	var whole bytes.Buffer
	facts, err := Facts{At: time.Unix(1e9, 0), Clusters: []model.Cluster{{Key: model.Key{Name: "main"}}}}.Encode()
	if err != nil {
		t.Fatal(err)
	}
	if err := WriteArchive(&whole, "r", time.Unix(1e9, 0), []File{{FactsFile, facts}, {"logs/a.log", bytes.Repeat([]byte("0123456789abcdef"), 1<<14)}}); err != nil {
		t.Fatal(err)
	}
	damaged := bytes.Clone(whole.Bytes())
	damaged[len(damaged)-8] ^= 1 // of the checksum
	var bomb bytes.Buffer
	packed := gzip.NewWriter(&bomb)
	w := tar.NewWriter(packed)
	if err := w.WriteHeader(&tar.Header{Name: "r/" + FactsFile, Size: 1 << 40, Format: tar.FormatGNU}); err != nil {
		t.Fatal(err)
	}
	_ = packed.Close()
	for name, tc := range map[string]struct {
		raw         []byte
		err, cutOff string
	}{
		"whole":                   {raw: whole.Bytes()},
		"cut off after the facts": {raw: whole.Bytes()[:whole.Len()-20], cutOff: "it is cut off"},
		"cut off":                 {raw: whole.Bytes()[:100], err: "it is cut off: copy it again"},
		"only the beginning":      {raw: whole.Bytes()[:5], err: "it is cut off: copy it again"},
		"damaged":                 {raw: damaged, cutOff: "checksum"},
		"too large":               {raw: bomb.Bytes(), err: "bytes, and the limit is 268435456"},
		"another archive":         {raw: archive(t, file("a", "b")), err: "not one of 'kubectl etcdmember report'"},
		"a compressed file":       {raw: gzipped(t, strings.Repeat("kind: Pod\n", 100)), err: "not one of 'kubectl etcdmember report'"},
		"outside":                 {raw: archive(t, file("../x", ""), file("r/"+FactsFile, string(facts))), err: `outside of its folder`},
		"absolute":                {raw: archive(t, file("/etc/x", ""), file("r/"+FactsFile, string(facts))), err: `outside of its folder`},
		"link":                    {raw: archive(t, &tar.Header{Name: "r/" + FactsFile, Linkname: "/etc/passwd", Typeflag: tar.TypeSymlink}), err: `has the link "r/etcdmember-report.json" to "/etc/passwd"`},
		"device":                  {raw: archive(t, &tar.Header{Name: "r/x", Typeflag: tar.TypeFifo}), err: "neither a file nor a folder"},
		"newer":                   {raw: archive(t, file(FactsFile, `{"apiVersion":"cli.etcdmember.github.io/v9","kind":"ClusterReport"}`)), err: "update the plugin"},
		"a list":                  {raw: archive(t, file(FactsFile, `[]`)), err: "it has no facts"},
		"no time":                 {raw: archive(t, file(FactsFile, `{"apiVersion":"`+APIVersion+`","kind":"ClusterReport"}`)), err: "it lacks its time"},
		"no name":                 {raw: archive(t, file(FactsFile, strings.Replace(string(facts), `"main"`, `""`, 1))), err: "or the name of a cluster"},
		"damaged after the facts": {raw: append(unended(t, file(FactsFile, string(facts))), bytes.Repeat([]byte("x"), 1024)...), cutOff: "it is damaged"},
		"not JSON":                {raw: archive(t, file(FactsFile, `{`)), err: "it is not JSON"},
	} {
		t.Run(name, func(t *testing.T) {
			r := bufio.NewReader(bytes.NewReader(tc.raw))
			if !IsArchive(r) {
				t.Fatal("it is not taken for an archive")
			}
			all, cutOff, err := ReadArchive(r)
			if has(err, tc.err) && has(cutOff, tc.cutOff) && (err != nil || len(all) == 1 && all[0].Clusters[0].Key.Name == "main") {
				return
			}
			t.Errorf("%v, %v, %v; want %q, %q", all, cutOff, err, tc.cutOff, tc.err)
		})
	}
}

func has(err error, text string) bool {
	if err == nil || text == "" {
		return err == nil && text == ""
	}
	return strings.Contains(err.Error(), text)
}

func gzipped(t *testing.T, s string) []byte {
	t.Helper()
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	if _, err := w.Write([]byte(s)); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// TestBomb: an archive that decompresses to more than the limit ends with an error, not with the machine's memory.
func TestBomb(t *testing.T) {
	l := &limited{Reader: strings.NewReader("0123456789"), left: 5, exceeded: errTooMany}
	var out bytes.Buffer
	if _, err := out.ReadFrom(l); err == nil || out.String() != "01234" {
		t.Errorf("%q, %v", out.String(), err)
	}
}

// TestAllFields: each field of the facts is in a report, and none of their names is removed.
func TestAllFields(t *testing.T) {
	var c model.Cluster
	fill(reflect.ValueOf(&c).Elem(), "main")
	facts, err := NewRedactor().Redact(Facts{Clusters: []model.Cluster{c}})
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(facts.Clusters[0], c) {
		t.Errorf("%+v\nbecame\n%+v", c, facts.Clusters[0])
	}
}

// fill sets all fields to something.
func fill(v reflect.Value, text string) {
	switch v.Interface().(type) {
	case time.Time:
		v.Set(reflect.ValueOf(time.Unix(1e9, 0).UTC()))
		return
	case model.Problem:
		v.Set(reflect.ValueOf(problem(text)))
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(text)
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(5)
	case reflect.Uint32:
		v.SetUint(5)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), text)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0), text)
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.ValueOf(text), reflect.ValueOf(text))
	case reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i), text)
		}
	default:
		panic(v.Kind().String() + " needs a case")
	}
}

func problem(text string) model.Problem {
	var p model.Problem
	if err := p.UnmarshalJSON([]byte(`{"Subject":"` + text + `","Err":"` + text + `"}`)); err != nil {
		panic(err)
	}
	return p
}

// unended returns an archive that is neither compressed nor ended.
func unended(t *testing.T, files ...*tar.Header) []byte {
	t.Helper()
	r, err := gzip.NewReader(bytes.NewReader(archive(t, files...)))
	if err != nil {
		t.Fatal(err)
	}
	raw, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return raw[:len(raw)-1024]
}

func TestCompression(t *testing.T) {
	for from, want := range map[string]string{"PK\x03\x04...": "zip", "BZh9": "bzip2", "kind: Pod": "", "": ""} {
		if got := Compression(bufio.NewReader(strings.NewReader(from))); got != want {
			t.Errorf("%q: %q, want %q", from, got, want)
		}
	}
}
