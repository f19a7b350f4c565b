package datadir

// lockShared takes no lock. On Windows only the plugin reads data, and it holds the database open through bbolt, which locks it.
func lockShared(uintptr) error { return nil }
