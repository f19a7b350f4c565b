package advice

// Prefixed returns prefix followed by text, or an empty string if text is empty. Use Prefixed for optional parts of a message.
func Prefixed(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}
