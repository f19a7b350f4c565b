package snapshots

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/bucket"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapfile"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
)

func jobFor(t *testing.T, server *s3server.Server, dir string, database []byte) *Job {
	b, err := bucket.Open(location.Location{Kind: location.Bucket, Name: s3server.Bucket, Path: dir}, location.S3{}, server.Getenv, nil)
	must(t, err)
	return &Job{Cluster: "main", Origin: "here", Dir: t.TempDir(), Bucket: b, Keep: 1, Endpoints: []string{serve(t, 1, database)}}
}

// failing answers the requests of one method for snapshots, and passes the others on.
func failing(method string, answer s3server.Interceptor) s3server.Interceptor {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.Method == method && strings.HasSuffix(r.URL.Path, ".db") {
			answer(w, r, next)
			return
		}
		next.ServeHTTP(w, r)
	}
}

func deny(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
	w.WriteHeader(http.StatusForbidden)
}

func flipByte(w http.ResponseWriter, r *http.Request, next http.Handler) {
	answer := httptest.NewRecorder()
	next.ServeHTTP(answer, r)
	maps.Copy(w.Header(), answer.Header())
	answer.Body.Bytes()[answer.Body.Len()/2]++
	_, _ = answer.Body.WriteTo(w)
}

// dropMetadata imitates a server or a proxy that does not return the metadata of objects.
func dropMetadata(w http.ResponseWriter, r *http.Request, next http.Handler) {
	answer := httptest.NewRecorder()
	next.ServeHTTP(answer, r)
	maps.Copy(w.Header(), answer.Header())
	maps.DeleteFunc(w.Header(), func(name string, _ []string) bool { return strings.HasPrefix(strings.ToLower(name), "x-amz-meta-") })
	w.WriteHeader(answer.Code)
}

// TestSaveInBucket: with --keep 1, a snapshot of 199 keys at revision 200 gives way only to one of the same cluster that is as good, and was read back.
func TestSaveInBucket(t *testing.T) {
	server, first, good, emptied := s3server.Start(t), database(t, 200, 199), database(t, 300, 150), database(t, 300, 3)
	for name, c := range map[string]struct {
		database []byte
		// copied: the old one has no metadata.
		copied, stays bool
		origin        string
		fault         s3server.Interceptor
		files         int
		words         string
	}{
		"it is sound":                       {database: good, files: 1},
		"the old one was copied there":      {database: good, copied: true, files: 1},
		"the revision has fallen":           {database: database(t, 150, 149), stays: true, files: 2, words: "may have lost data"},
		"an emptied cluster overtakes":      {database: emptied, stays: true, files: 2, words: "may have lost data"},
		"it overtakes one that was copied":  {database: emptied, copied: true, stays: true, files: 2, words: "may have lost data"},
		"another cluster has the same name": {database: good, origin: "there", stays: true, files: 2, words: "1 snapshot of another cluster named main"},
		"other data is read back":           {database: good, fault: failing(http.MethodGet, flipByte), stays: true, files: 1, words: "other data than was sent"},
		"it may not be read back":           {database: good, fault: failing(http.MethodGet, deny), stays: true, files: 1, words: "The uploaded snapshot was deleted again"},
		"the old one can't be judged":       {database: emptied, fault: failing(http.MethodHead, deny), stays: true, files: 2, words: "is saved, but"},
		"no origin is returned":             {database: good, fault: failing(http.MethodHead, dropMetadata), stays: true, files: 2, words: "Nothing was deleted"},
		"the old one may not be deleted":    {database: good, fault: failing(http.MethodDelete, deny), stays: true, files: 2, words: "is saved, but"},
	} {
		t.Run(name, func(t *testing.T) {
			dir, old := strings.NewReplacer(" ", "-", "'", "").Replace(name), fileName("main", time.Now().Add(-time.Hour), 200)
			if c.copied {
				server.Put(t, dir+"/"+old, first)
			} else {
				before := jobFor(t, server, dir, first)
				before.Name = old
				_, err := before.Save(t.Context())
				must(t, err)
			}
			j := jobFor(t, server, dir, c.database)
			if c.origin != "" {
				j.Origin = c.origin
			}
			server.Intercept(c.fault)
			saved, err := j.Save(t.Context())
			server.Intercept(nil)
			said := fmt.Sprint(err)
			if err == nil {
				said = strings.Join(saved.Warnings, "; ")
			}
			files := slices.DeleteFunc(server.Names(t, dir+"/"), func(name string) bool { return name == old+keepSuffix })
			if slices.Contains(files, old) != c.stays || len(files) != c.files || !strings.Contains(said, c.words) || c.words == "" && said != "" {
				t.Errorf("%v are left: %s", files, said)
			}
			_, err = fetch(t, InBucket(j.Bucket, "main", "", t.TempDir()))
			if doubtful := c.words == "may have lost data" || c.origin != "" || name == "the old one can't be judged"; doubtful != (err != nil && strings.Contains(err.Error(), old)) {
				t.Errorf("a restore: %v", err)
			}
		})
	}
}

// TestAbandonedUploads: the parts of a Job that was killed are deleted, and not those of one that may still run, or of another cluster.
func TestAbandonedUploads(t *testing.T) {
	server, long := s3server.Start(t), time.Now().Add(-abandonedAfter-time.Minute)
	want := []string{"prod/" + fileName("main", time.Now().Add(-time.Minute), 1), "prod/" + fileName("other", long, 1)}
	for _, key := range append(want, "prod/"+fileName("main", long, 1)) {
		_, err := minio.Core{Client: server.Client}.NewMultipartUpload(t.Context(), s3server.Bucket, key, minio.PutObjectOptions{})
		must(t, err)
	}
	_, err := jobFor(t, server, "prod", database(t, 20, 10)).Save(t.Context())
	must(t, err)
	var got []string
	for u := range server.Client.ListIncompleteUploads(t.Context(), s3server.Bucket, "prod/", false) {
		must(t, u.Err)
		got = append(got, u.Key)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("%v are left, want %v", got, want)
	}
}

// TestFailedUploadOnMinIO: the parts of a failed upload are deleted on a server that lists only the uploads of an exact name.
func TestFailedUploadOnMinIO(t *testing.T) {
	server := s3server.Start(t)
	j := jobFor(t, server, "prod", database(t, 20, 10))
	j.Name = fileName("main", time.Now(), 20)
	_, err := minio.Core{Client: server.Client}.NewMultipartUpload(t.Context(), s3server.Bucket, "prod/"+j.Name, minio.PutObjectOptions{})
	must(t, err)
	server.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if query := r.URL.Query(); query.Has("uploads") && query.Get("prefix") != "prod/"+j.Name {
			fmt.Fprint(w, "<ListMultipartUploadsResult></ListMultipartUploadsResult>")
			return
		}
		failing(http.MethodPut, deny)(w, r, next)
	})
	if _, err := j.Save(t.Context()); err == nil {
		t.Fatal("the upload has not failed")
	}
	for u := range server.Client.ListIncompleteUploads(t.Context(), s3server.Bucket, "prod/", false) {
		if u.Key != "" {
			t.Errorf("the parts of %s are left", u.Key)
		}
	}
}

// TestStates: what is wrong with a snapshot is told apart from what is wrong with the way to it.
func TestStates(t *testing.T) {
	server, good := s3server.Start(t), database(t, 300, 150)
	zeroed := slices.Clone(good)
	clear(zeroed[2*4096:])
	for name, content := range map[string][]byte{"sound.db": summed(good), "cut.db": summed(good)[:len(good)/2], "zeroed.db": summed(zeroed)} {
		server.Put(t, name, content)
	}
	b := jobFor(t, server, "", nil).Bucket
	for file, want := range map[string]string{"sound.db": "Sound", "cut.db": "Corrupt", "zeroed.db": "Corrupt", "none.db": "Lost", "": "Lost"} {
		found, _, err := InBucket(b, "main", file, t.TempDir()).Verify(t.Context())
		if s := found; err != nil || string(s.State) != want || (want == "Sound" && (s.Revision != 300 || *s.Keys != 150)) || (want == "Sound") != (s.Message == "") {
			t.Errorf("%q: %+v, %v", file, s, err)
		}
	}
	server.Intercept(failing(http.MethodGet, deny))
	if found, _, err := InBucket(b, "", "sound.db", t.TempDir()).Verify(t.Context()); err == nil {
		t.Errorf("without access: %+v", found)
	}
}

func summed(db []byte) []byte {
	sum := sha256.Sum256(db)
	return slices.Concat(db, sum[:])
}

func zipped(t *testing.T, files ...[]byte) []byte {
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for i, content := range files {
		f, err := w.Create(fmt.Sprint("snapshot-", i))
		must(t, err)
		_, err = f.Write(content)
		must(t, err)
	}
	must(t, w.Close())
	return archive.Bytes()
}

// TestFormats: the backups of other programs are found and verified by their own names.
func TestFormats(t *testing.T) {
	server, good := s3server.Start(t), summed(database(t, 300, 150))
	var huge bytes.Buffer
	w := zip.NewWriter(&huge)
	_, err := w.CreateRaw(&zip.FileHeader{Name: "huge", UncompressedSize64: snapfile.MaxUnpacked + 1})
	must(t, errors.Join(err, w.Close()))
	for name, c := range map[string]struct {
		content []byte
		listed  bool
		want    string
	}{
		"on-demand-node.example-1700000000": {good, true, "Sound"},
		"db.snapshot":                       {good, true, "Sound"},
		"etcd-snapshot-1700000000.zip":      {zipped(t, good), true, "Sound"},
		"cut.zip":                           {zipped(t, good)[:500], true, "Corrupt"},
		"two.zip":                           {zipped(t, good, good), true, "has 2 files"},
		"text.zip":                          {zipped(t, []byte("text")), true, "format is unknown"},
		"huge.zip":                          {huge.Bytes(), true, "limit of 16 GiB"},
		"main.db.age":                       {[]byte("age-encryption.org/v1"), false, "format is unknown"},
	} {
		server.Put(t, "k3s/"+name, c.content)
		b := jobFor(t, server, "k3s/"+name, nil).Bucket
		found, _, err := InBucket(b, "", b.Resolve(t.Context()), t.TempDir()).Verify(t.Context())
		if got := fmt.Sprint(found.State, err); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
		all, err := InBucket(b, "", b.Resolve(t.Context()), "").List(t.Context())
		if got := slices.ContainsFunc(all, func(s Snapshot) bool { return s.Name == name }); got != c.listed || err != nil {
			t.Errorf("%s: listed is %t (%v), want %t", name, got, err, c.listed)
		}
	}
}

// TestOrigins: the list shows them, and no snapshot is the newest of several.
func TestOrigins(t *testing.T) {
	j := jobFor(t, s3server.Start(t), "shared", database(t, 20, 10))
	for i, origin := range []string{"prod/1", "prod", "staging/2"} {
		j.Origin, j.Name = origin, fileName("main", time.Now().Add(time.Duration(i)*time.Hour), 20)
		_, err := j.Save(t.Context())
		must(t, err)
		s := InBucket(j.Bucket, "main", "", t.TempDir())
		if all, err := s.List(t.Context()); err != nil || all[i].Origin != origin {
			t.Errorf("got %+v, %v; want origin %s last", all, err, origin)
		}
		if found, _, err := s.Verify(t.Context()); err != nil || (len(found.Candidates) == 2) != (origin == "staging/2") {
			t.Errorf("verifying after %s: got %+v, %v; want two candidates only after staging", origin, found, err)
		}
	}
}

func TestDamagedNewest(t *testing.T) {
	j := jobFor(t, s3server.Start(t), "", nil)
	good, at := summed(database(t, 300, 150)), time.Now()
	s := InBucket(j.Bucket, "main", "", t.TempDir())
	for i, content := range [][]byte{good, good, good[:9000], good[:9000]} {
		must(t, s.in.write(t.Context(), fileName("main", at.Add(time.Duration(i)*time.Hour), 300), string(content)))
	}
	want := fileName("main", at.Add(time.Hour), 300)
	if found, _, err := s.Verify(t.Context()); err != nil || found.State != "Corrupt" || !slices.Equal(found.Candidates, []string{want}) {
		t.Errorf("verifying: got %+v, %v; want Corrupt and the name %s", found, err, want)
	}
	if _, err := fetch(t, s); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("restoring: got %v, want the name %s", err, want)
	}
}

// TestEncryptionDemanded imitates the policies that deny an upload without a header.
func TestEncryptionDemanded(t *testing.T) {
	const header = "X-Amz-Server-Side-Encryption"
	server := s3server.Start(t)
	for _, c := range []struct{ algorithm, key string }{{"", ""}, {"AES256", ""}, {"aws:kms", ""}, {"aws:kms", "the-default-key"}} {
		server.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			switch fits := r.Header.Get(header) == c.algorithm && r.Header.Get(header+"-Aws-Kms-Key-Id") == c.key; {
			case r.URL.Query().Has("encryption") && c.key != "":
				fmt.Fprintf(w, "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><KMSMasterKeyID>%s</KMSMasterKeyID>"+
					"</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>", c.key)
			case r.URL.Query().Has("encryption"), r.Method == http.MethodPut && !fits:
				deny(w, r, next)
			case r.Method == http.MethodPut && c.algorithm == "aws:kms": // the server behind has no KMS
				content, _ := io.ReadAll(r.Body)
				server.Put(t, strings.TrimPrefix(r.URL.Path, "/"+s3server.Bucket+"/"), content)
			default:
				next.ServeHTTP(w, r)
			}
		})
		j := jobFor(t, server, "prod", database(t, 20, 10))
		j.Keep = 0 // The imitation of KMS drops the metadata, which retention needs.
		if _, err := j.Save(t.Context()); err != nil {
			t.Errorf("%+v: got %v, want a saved snapshot", c, err)
		}
	}
}
