package advice

import "regexp"

// commandStart matches the program of a command in one of our messages.
var commandStart = regexp.MustCompile(`((?:^|[:;&|] |['(])kubectl(?: etcdmember)?)( [a-z])`)

// Message adds the route to the commands in a message that was written without it, such as one that a controller has stored.
func (r Route) Message(text string) string {
	return commandStart.ReplaceAllStringFunc(text, func(start string) string {
		parts := commandStart.FindStringSubmatch(start)
		return parts[1] + r.Kubectl + parts[2]
	})
}
