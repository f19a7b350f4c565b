package rescue

// salvagedBase returns the base that a scan of all pages has given. It returns nil if the scan found no key, or was not needed.
func (d *Data) salvagedBase() *Base {
	if b := d.Bases[len(d.Bases)-1]; b.Method == Salvaged {
		return b
	}
	return nil
}

// Salvaged counts the keys that a scan of all pages has found. It returns 0 if no scan was needed.
func (d *Data) Salvaged() int {
	if b := d.salvagedBase(); b != nil {
		return len(b.Records)
	}
	return 0
}

// salvageGain counts the salvaged keys that the result of a plan lacks, or has in an older version.
func (d *Data) salvageGain(p *Plan, before uint64) (gain int) {
	salvaged := d.salvagedBase()
	if salvaged == nil || salvaged == p.Base || len(p.Losses) == 0 || d.whyUnusable(salvaged, before) != "" {
		return 0
	}
	if p.Base.isFlawless() && p.Last >= d.lastReachable(salvaged) {
		return 0
	}
	records := salvaged.Records
	if p.Base.ConsistentIndex < salvaged.ConsistentIndex && p.Last >= salvaged.ConsistentIndex {
		records = salvaged.UpTo(p.Base.Revision) // The WAL repeats the later writes.
	}
	keys := newKeyspace(p.Base.Contents)
	for _, r := range records {
		if versions := keys.versions[r.Key]; len(versions) == 0 || versions[len(versions)-1].Main < r.Main {
			gain++
		}
	}
	return gain
}

// Advise returns the plan to recommend. If salvaging gives more keys than the plan without it, a person must choose between missing keys and
// deleted keys that return, so Advise also returns the other plan. Otherwise the alternative is nil.
func (d *Data) Advise() (advised, alternative *Plan, err error) {
	plain, err := d.Plan(0)
	if d.salvagedBase() == nil || (err == nil && plain.SalvageGain == 0) {
		return plain, nil, err
	}
	salvaging := *d
	salvaging.Salvage = true
	salvaged, salvageErr := salvaging.Plan(0)
	switch {
	case err != nil:
		return salvaged, nil, salvageErr
	case salvageErr != nil:
		return plain, nil, nil
	case plain.SalvageGain*10 > plain.Base.Keys(): // The plain plan would lose too much.
		return salvaged, plain, nil
	}
	return plain, salvaged, nil
}
