// Package quarantine sets data aside before anything destroys that data.
//
// Quarantine moves the data of a stopped member out of etcd's way, by renaming files on the same volume. Renaming is fast, and needs
// neither free space nor a network. Quarantine never deletes a copy. If the maximum number of copies is reached, Quarantine returns a
// FullError, and the user must remove a copy. Resume finishes a move after a crash, and List returns the copies. The agent calls these
// functions when starting a member with data that etcd cannot use.
package quarantine
