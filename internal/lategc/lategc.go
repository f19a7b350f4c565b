// Package lategc delays the first garbage collection of the program that imports it until the heap has 16 MiB, instead of 4.
//
// Kubernetes' libraries allocate nearly 4 MiB before main begins, and most commands end below 16. This package imports only the standard
// library, so that it is initialised before those libraries.
package lategc

import (
	"os"
	"runtime"
	"runtime/debug"
)

func init() {
	if os.Getenv("GOGC") == "" {
		delay()
	}
}

// delay raises GOGC, which also scales the smallest heap that is collected, until the next collection.
func delay() {
	usual := debug.SetGCPercent(400)
	// An object with a pointer gets memory of its own, so the next collection frees it.
	runtime.AddCleanup(new(*int), func(percent int) { debug.SetGCPercent(percent) }, usual)
}
