# Prints the targets that have a "##" comment: first the targets in the variable common, and then the others by section.
BEGIN {
	FS = ":.*## "
	count = split(common, names, " ")
	for (i = 1; i <= count; i++) first[names[i]] = ""
}

/^##@/ { heading = "\n" substr($0, 5) "\n" }

/^[a-zA-Z0-9_-]+:.*## / {
	line = sprintf("  %-23s %s\n", $1, $2)
	if ($1 in first) {
		first[$1] = line
	} else {
		others = others heading line
		heading = ""
	}
}

END {
	print "Common targets"
	for (i = 1; i <= count; i++) printf "%s", first[names[i]]
	printf "%s", others
}
