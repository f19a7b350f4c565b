package snapshots

import (
	"crypto/sha256"
	"fmt"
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
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
)

func jobFor(t *testing.T, server *s3server.Server, dir string, database []byte) *Job {
	b, err := bucket.Open(location.Location{Kind: location.Bucket, Name: s3server.Bucket, Path: dir}, location.S3{}, server.Getenv, nil)
	must(t, err)
	return &Job{Cluster: "main", Origin: "here", Dir: t.TempDir(), Bucket: b, Keep: 1, Endpoints: []string{serve(t, database)}}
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
		"it may not be read back":           {database: good, fault: failing(http.MethodGet, deny), stays: true, files: 1, words: "It was deleted again"},
		"the old one can't be judged":       {database: emptied, fault: failing(http.MethodHead, deny), stays: true, files: 2, words: "is saved, but"},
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
			files := server.Names(t, dir+"/")
			if slices.Contains(files, old) != c.stays || len(files) != c.files || !strings.Contains(said, c.words) || c.words == "" && said != "" {
				t.Errorf("%v are left: %s", files, said)
			}
			_, err = InBucket(j.Bucket, "main", "", t.TempDir()).Fetch(t.Context(), func(string) {})
			if doubtful := c.words == "may have lost data" || name == "the old one can't be judged"; doubtful != (err != nil && strings.Contains(err.Error(), old)) {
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

// TestStates: what is wrong with a snapshot is told apart from what is wrong with the way to it.
func TestStates(t *testing.T) {
	server, good := s3server.Start(t), database(t, 300, 150)
	summed := func(db []byte) []byte {
		sum := sha256.Sum256(db)
		return slices.Concat(db, sum[:])
	}
	zeroed := slices.Clone(good)
	clear(zeroed[2*4096:])
	for name, content := range map[string][]byte{"sound.db": summed(good), "cut.db": summed(good)[:len(good)/2], "zeroed.db": summed(zeroed)} {
		server.Put(t, name, content)
	}
	b := jobFor(t, server, "", nil).Bucket
	for file, want := range map[string]string{"sound.db": "Sound", "cut.db": "Corrupt", "zeroed.db": "Corrupt", "none.db": "Lost", "": "Lost"} {
		found, err := InBucket(b, "main", file, t.TempDir()).Read(t.Context(), true)
		if s := found[0]; err != nil || string(s.State) != want || (want == "Sound" && (s.Revision != 300 || *s.Keys != 150)) || (want == "Sound") != (s.Message == "") {
			t.Errorf("%q: %+v, %v", file, s, err)
		}
	}
	server.Intercept(failing(http.MethodGet, deny))
	if found, err := InBucket(b, "", "sound.db", t.TempDir()).Read(t.Context(), true); err == nil {
		t.Errorf("without access: %+v", found)
	}
}
