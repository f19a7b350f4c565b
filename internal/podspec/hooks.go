package podspec

import "regexp"

var onlyWaits = regexp.MustCompile(`^((/usr)?(/bin/)?(ba|da|a)?sh( -[a-z]+)+ )?` +
	`(\s*((/usr)?(/bin/)?sleep +([\d.]+[smh]?|"?\$\{?\w+\}?"?)|true|sync|exit 0|echo [\w .,:'"-]*) *(;|&&|\n|$))+\s*$`)

// OnlyWaits reports whether a hook does nothing but wait or print, on its own or as the script of a shell.
func OnlyWaits(command string) bool { return onlyWaits.MatchString(command) }
