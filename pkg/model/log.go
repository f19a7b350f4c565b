package model

import "time"

// Log is what the end of a container's log says.
type Log struct {
	Container string
	// Previous says that it is the log of the run before the last restart.
	Previous bool
	// Entries are its last messages, oldest first. A message that repeats is there once, at its last place.
	Entries []LogEntry
	// Unread says why it could not be read. Empty: it was read.
	Unread string
}

// LogEntry is a message in a log.
type LogEntry struct {
	Level LogLevel
	// Text is the message with its error, on one line and without secrets.
	Text string
	// Time is when it was last written. Zero: the log does not say.
	Time time.Time
	// Repeats is how often it was written in the ten minutes before that.
	Repeats int
	// Took is how long the operation that it warns about has taken. Of repeated messages the slowest counts, and gives the Text.
	Took time.Duration `json:",omitempty"`
	// Peer is the other member that it is about.
	Peer LoggedPeer `json:",omitzero"`
	// Rejected describes the connections of a message about a failed TLS handshake.
	Rejected Rejection `json:",omitzero"`
	// NoData says that it is the message with which etcd starts, and that etcd has found no data.
	NoData bool `json:",omitempty"`
	// FreedNothing says that it is the message at the end of a defragmentation, and that the database has hardly become smaller.
	FreedNothing bool `json:",omitempty"`
	// Served is how long etcd had served when it logged this message about a signal. 0: it had not, or that is unknown.
	Served time.Duration `json:",omitempty"`
	// ShortRuns is how many runs in a row, up to this message, have served and got a signal within ten minutes.
	ShortRuns int `json:",omitempty"`
}

// LoggedPeer is a member that the log of another one names.
type LoggedPeer struct {
	// ID is lower-case hexadecimal. Address is HOST:PORT, or a host that does not resolve. Empty: unknown.
	ID, Address string
}

// Rejection describes connections to a member whose TLS handshake has failed.
type Rejection struct {
	// From has some of their IP addresses, separated by spaces.
	From string
	// OnPeerPort says that they came to the port for members. Older versions of etcd do not say so.
	OnPeerPort bool
	// NoCertificate says that the other side has sent none, and ByRemote that it has refused the member's.
	NoCertificate, ByRemote bool
}

// LogLevel says how serious a message is. Higher levels are worse.
type LogLevel int

// The levels. A program ends after a message of LogFatal.
const (
	LogInfo LogLevel = iota
	LogWarning
	LogError
	LogFatal
)
