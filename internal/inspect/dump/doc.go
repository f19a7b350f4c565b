// Package dump finds objects, container logs and reports in saved files, folders and archives. The package contacts no server and writes
// nothing to disk.
//
// All input is read once, as a stream, and lists are read item by item. Memory use therefore depends on what the Sink keeps, not on the
// size of the input.
package dump
