package model

import "time"

// Log holds the last messages of a container's log.
type Log struct {
	Container string
	// Previous is true if the log is from the run before the last restart.
	Previous bool
	// Entries are the last messages, oldest first. A repeated message appears once, at the position of the last occurrence.
	Entries []LogEntry
	// Unread explains why the log could not be read, and is empty if the log was read.
	Unread string
}

// LogEntry is a message in a log.
type LogEntry struct {
	Level LogLevel
	// Text is the message with its error, on one line and without secrets.
	Text string
	// Time is when the message was last written, or zero if the log has no timestamp.
	Time time.Time
	// Repeats is how often the message was written in the ten minutes before Time.
	Repeats int
	// Took is the duration of the operation that the message warns about. For a repeated message, Took and Text come from the slowest
	// occurrence.
	Took time.Duration `json:",omitempty"`
	// Peer is the other member that the message refers to.
	Peer LoggedPeer `json:",omitzero"`
	// Rejected describes the connections of a message about a failed TLS handshake.
	Rejected Rejection `json:",omitzero"`
	// IsRootRefused is true if etcd has refused a login as root because of the password.
	IsRootRefused bool `json:",omitempty"`
	// NoData is true if this is etcd's startup message, and etcd found no data.
	NoData bool `json:",omitempty"`
	// InUse is the part of the database that is in use, and Quota is the database's quota, in bytes. Each is 0 unless the message states it.
	InUse, Quota int64 `json:",omitempty"`
	// CommitIndex is the raft index with which the member has restarted. It is 0 for other messages.
	CommitIndex int64 `json:",omitempty"`
	// FreedNothing is true if the message reports the end of a defragmentation that hardly reduced the size of the database.
	FreedNothing bool `json:",omitempty"`
	// Served is how long etcd had been serving before this message about a signal. The value is 0 if etcd is not known to have served.
	Served time.Duration `json:",omitempty"`
	// ShortRuns is the number of consecutive runs, up to this message, in which etcd served and then received a signal within ten minutes.
	ShortRuns int `json:",omitempty"`
}

// LoggedPeer is a member that is mentioned in another member's log.
type LoggedPeer struct {
	// ID is lower-case hexadecimal. Address is HOST:PORT, or a host that does not resolve. Each is empty if unknown.
	ID, Address string
}

// Rejection describes incoming connections that failed the TLS handshake.
type Rejection struct {
	// From lists some of the source IP addresses, separated by spaces.
	From string
	// OnPeerPort is true if the connections arrived at the peer port. Older versions of etcd do not log this.
	OnPeerPort bool
	// NoCertificate is true if the remote side sent no certificate. ByRemote is true if the remote side rejected the member's certificate.
	NoCertificate, ByRemote bool
}

// LogLevel says how serious a message is. Higher levels are worse.
type LogLevel int

// Log levels. A program exits after a message with level LogFatal.
const (
	LogInfo LogLevel = iota
	LogWarning
	LogError
	LogFatal
)
