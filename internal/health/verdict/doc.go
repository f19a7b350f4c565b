// Package verdict derives the verdict from the quorum and the final findings, and explains it in two forms. The message (message.go) is for documents
// such as JSON. The headline (headline.go) is the first line of the command status, and is shortened to fit the terminal.
package verdict
