package rebuild

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A start script can keep files of its own beside etcd's data. Many scripts keep the member's ID there, and fail without that file.

const (
	// maxIDFileSize leaves room for white space around 16 digits.
	maxIDFileSize = 32
	// maxScriptText limits each result, because a pod's whole report must fit into 4096 bytes.
	maxScriptText = 200
	// maxScriptFiles ends the search on a volume that is shared with a large tree of other files.
	maxScriptFiles = 1000
)

// findScriptFiles returns the file that contains only the member's ID, and names the other files that are not etcd's. Both results are relative
// to the root, and empty if there is no such file. Files that cannot be read are ignored.
func findScriptFiles(root string, p datadir.Paths) (idFile, others string) {
	id := readMemberID(p)
	var names []string
	_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		name, _ := filepath.Rel(root, path)
		switch {
		case err != nil, path == root:
		case len(names) == maxScriptFiles:
			return fs.SkipAll
		case entry.IsDir() && (strings.HasPrefix(entry.Name(), ".") || entry.Name() == "lost+found"):
			return fs.SkipDir
		case entry.IsDir():
		case idFile == "" && len(name) <= maxScriptText && containsOnlyID(path, entry, id):
			idFile = name
		case !isFileOfEtcdOrTask(path, p):
			names = append(names, name)
		}
		return nil
	})
	return idFile, nameFiles(names)
}

func isFileOfEtcdOrTask(path string, p datadir.Paths) bool {
	dir, name := filepath.Dir(path), filepath.Base(path)
	isOfTask := slices.Contains([]string{tokenFile, ReportedFile, receivedFile}, name) || strings.HasPrefix(name, ".etcdmember")
	isOfWAL := dir == p.WALDir() && (strings.Contains(name, ".wal") || filepath.Ext(name) == ".tmp")
	return isOfTask || isOfWAL || dir == filepath.Dir(databaseIn(p.Data))
}

// nameFiles lists as many names as fit into maxScriptText, and counts the rest.
func nameFiles(names []string) string {
	shown := 0
	for shown < len(names) && len(strings.Join(names[:shown+1], ", ")) <= maxScriptText {
		shown++
	}
	switch text := strings.Join(names[:shown], ", "); {
	case shown == len(names):
		return text
	case shown == 0:
		return "files with long names"
	default:
		return fmt.Sprintf("%s and at least %d more", text, len(names)-shown)
	}
}

// readMemberID reads the ID from the head of a WAL segment, which works while etcd runs. It returns 0 if no segment has an intact head.
func readMemberID(p datadir.Paths) uint64 {
	for _, file := range segments(p) {
		head := readHead(file, 512)
		var record walpb.Record
		for size := raftlog.ParseFrame(head, &record); size > 0; size = raftlog.ParseFrame(head, &record) {
			var metadata pb.Metadata
			if record.GetType() == wal.MetadataType && proto.Unmarshal(record.GetData(), &metadata) == nil {
				return metadata.GetNodeID()
			}
			head = head[size:]
		}
	}
	return 0
}

// containsOnlyID expects the hexadecimal form, which etcdctl prints and accepts.
func containsOnlyID(path string, entry fs.DirEntry, id uint64) bool {
	if id == 0 || !entry.Type().IsRegular() {
		return false
	}
	text := readHead(path, maxIDFileSize+1)
	found, err := strconv.ParseUint(string(bytes.TrimSpace(text)), 16, 64)
	return err == nil && found == id && len(text) <= maxIDFileSize
}

// readHead returns the first bytes of a file, or nil if the file cannot be read.
func readHead(path string, size int64) []byte {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	head, _ := io.ReadAll(io.LimitReader(f, size))
	return head
}

// writeIDFile writes the member's new ID to the layout's ID file, if the layout has one.
func writeIDFile(root string, l model.DataLayout, id string) error {
	if l.IDFile == "" {
		return nil
	}
	if err := checkOnVolume(root, filepath.Dir(l.IDFile)); err != nil {
		return err
	}
	file := filepath.Join(root, l.IDFile)
	err := makeOwnDir(filepath.Dir(file), l)
	if err == nil {
		err = errors.Join(os.WriteFile(file, []byte(id+"\n"), 0o600), chownToEtcd(file, l), disk.Sync(file), disk.Sync(filepath.Dir(file)))
	}
	if err != nil {
		return fmt.Errorf("writing the member's ID to %s: %w", l.IDFile, err)
	}
	return nil
}
