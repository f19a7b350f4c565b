package server

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/dbfile"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// idOfMember is the ID that the member is published with.
func (c *supervisedCluster) idOfMember(t *testing.T, m *supervisedMember) v1alpha1.EtcdID {
	t.Helper()
	object, err := c.Get(t.Context(), m.name)
	if err != nil {
		t.Fatal(err)
	}
	if object.Status.ID == "" {
		t.Fatalf("%s has no ID", m.name)
	}
	return object.Status.ID
}

// aside are the names of what the member has kept aside.
func (m *supervisedMember) aside(t *testing.T) []string {
	t.Helper()
	entries, err := os.ReadDir(filepath.Join(m.data, ".etcdmember", "aside"))
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	var names []string
	for _, e := range entries {
		names = append(names, e.Name()[strings.IndexByte(e.Name(), '-')+1:])
	}
	return names
}

// testSupervisorDisputes: which member is wrong is for a majority to say, and a volume that somebody has rolled back is not believed.
func testSupervisorDisputes(t *testing.T, p *processes) {
	c, story := newSupervisedCluster(t, p, "disputes"), t
	c.adopt(t, 3, true)
	for range 3 {
		c.add(story)
	}
	c.wantServing(t, 60*time.Second, "three initial members serve")
	client := c.connect(t, c.members[1].client)
	defer client.Close()
	put := func(t *testing.T, key, value string) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		defer cancel()
		if _, err := client.Put(ctx, key, value); err != nil {
			t.Fatal(err)
		}
	}
	put(t, "disputed", "GOODGOODGOODGOOD")

	e2e.Step(t, "a value changes unseen, and the member serves on", func(t *testing.T) {
		m := c.members[0]
		dbfile.WaitWritten(t, client, dbfile.In(m.data))
		m.stop(syscall.SIGTERM)
		path := filepath.Join(m.data, "member", "snap", "db")
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		db, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Contains(db, []byte("GOODGOOD")) {
			t.Fatal("the value is not in the database")
		}
		if err := os.WriteFile(path, bytes.ReplaceAll(db, []byte("GOODGOODGOODGOOD"), []byte("BADDBADDBADDBADD")), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(path, time.Time{}, info.ModTime()); err != nil {
			t.Fatal(err)
		}
		m.start()
		c.wantServing(t, 60*time.Second, "three members serve")
	})

	e2e.Step(t, "those that are right start with their data after a crash, one by one and together", func(t *testing.T) {
		for _, crashed := range [][]*supervisedMember{{c.members[1]}, {c.members[2]}, {c.members[1], c.members[2]}} {
			ids := map[*supervisedMember]v1alpha1.EtcdID{}
			for _, m := range crashed {
				ids[m] = c.idOfMember(t, m)
				m.kill(t, false, true)
			}
			time.Sleep(2 * time.Second)
			c.wantServing(t, 60*time.Second, "three members serve")
			for m, id := range ids {
				if got := c.idOfMember(t, m); got != id || len(m.aside(t)) != 0 {
					t.Errorf("%s was %s and is %s, with %v kept aside", m.name, id, got, m.aside(t))
				}
			}
		}
	})

	e2e.Step(t, "the one that is wrong joins anew after a crash", func(t *testing.T) {
		m := c.members[0]
		before := c.idOfMember(t, m)
		m.kill(t, false, true)
		c.wantAnother(t, m, before)
		c.wantServing(t, 60*time.Second, "three members serve")
		c.wantEqual(t)
		if got := fmt.Sprint(m.aside(t)); got != "[Corrupt]" {
			t.Errorf("kept aside is %s", got)
		}
	})

	e2e.Step(t, "a volume that is rolled back is not believed", func(t *testing.T) {
		m := c.members[1]
		m.stop(syscall.SIGTERM)
		older := m.data + "-older"
		if out, err := exec.Command("cp", "-a", m.data, older).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		m.start()
		c.wantServing(t, 60*time.Second, "three members serve")
		for i := range 50 {
			put(t, fmt.Sprintf("since/%d", i), "x")
		}
		before := c.idOfMember(t, m)
		dbfile.WaitWritten(t, client, dbfile.In(m.data))
		time.Sleep(2 * time.Second)
		m.stop(syscall.SIGTERM)
		if err := os.RemoveAll(m.data); err != nil {
			t.Fatal(err)
		}
		if err := os.Rename(older, m.data); err != nil {
			t.Fatal(err)
		}
		m.start()
		c.wantAnother(t, m, before)
		c.wantServing(t, 60*time.Second, "three members serve")
		if got := fmt.Sprint(m.aside(t)); got != "[RolledBack]" {
			t.Errorf("kept aside is %s", got)
		}
		c.wantEqual(t)
	})

	e2e.Step(t, "data that a person brings back while the member waits is seen", func(t *testing.T) {
		for _, m := range c.members {
			m.stop(syscall.SIGTERM)
			if err := os.Rename(filepath.Join(m.data, "member"), m.data+"-away"); err != nil {
				t.Fatal(err)
			}
			m.start()
		}
		for _, m := range c.members {
			c.WantWaiting(t, m.name, v1alpha1.ReasonNoPermit, "")
		}
		for _, m := range c.members {
			if err := os.Rename(m.data+"-away", filepath.Join(m.data, "member")); err != nil {
				t.Fatal(err)
			}
		}
		c.wantServing(t, 60*time.Second, "three members serve")
		c.wantEqual(t)
	})

	e2e.Step(t, "an empty member does not take the place of one that lives", func(t *testing.T) {
		c.adopt(t, 4, false)
		victim := c.members[0]
		before := c.idOfMember(t, victim)
		c.named = "main-0"
		impostor := c.add(story)
		c.named = ""
		object := c.WantWaiting(t, impostor.name, v1alpha1.ReasonVolumeMismatch, "etcd's --name main-0 matches neither")
		if object.Status.ID != "" {
			t.Errorf("it is member %s", object.Status.ID)
		}
		if got := c.idOfMember(t, victim); got != before {
			t.Errorf("%s was %s and is %s", victim.name, before, got)
		}
	})
}
