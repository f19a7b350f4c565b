package advice

// Prefixed returns an optional part of a message with its prefix, or nothing if the text is empty.
func Prefixed(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}
