package backend

// IsAuthEnabled reports whether the database has authentication switched on.
func (d *Facts) IsAuthEnabled() bool { return d.isAuthEnabled }
