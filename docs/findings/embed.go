// Package findings has the page of each finding, so that the plugin can print it without a network.
package findings

import "embed"

// Pages has a file for each code, and README.md with the steps that several pages share.
//
//go:embed *.md
var Pages embed.FS
