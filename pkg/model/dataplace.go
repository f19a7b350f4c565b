package model

// DataPlace says whether a member's database and log are on storage that outlives its pod. The zero value says that they are.
type DataPlace struct {
	// Ephemeral describes a directory that is lost with the pod, or that the replacement pod would not find.
	Ephemeral string
	// Unknown explains why the location cannot be determined from the pod's settings.
	Unknown string
}
