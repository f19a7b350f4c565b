package datadir

// lockShared takes no lock. On Windows, only the plugin reads data, and the plugin already locks the database by keeping the file open
// through bbolt.
func lockShared(uintptr) error { return nil }
