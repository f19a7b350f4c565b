package podspec

import (
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// place is where a directory of the container is stored.
type place struct {
	// dir is the value of the flag that determines the place.
	dir string
	// volume is empty for the container's own file system. within is the path on the volume.
	volume, within string
	// known is false if a part of the path is unknown. The field volume then refers to the known beginning of the path.
	known bool
}

func (p Pod) placeOf(dir, below string, env variables) place {
	if !path.IsAbs(dir) {
		return place{}
	}
	volume, within := p.onVolume(path.Join(dir, below), env)
	return place{dir: dir, volume: volume, within: within, known: !isUnknown(dir + within)}
}

// places contains the place of the database and the place of the WAL, in this order.
type places [2]place

func (p Pod) places(f Flags, env variables) places {
	all := places{p.placeOf(f[flagDataDir], "member/snap", env), p.placeOf(f[flagDataDir], "member/wal", env)}
	if f[flagWALDir] != "" {
		all[1] = p.placeOf(f[flagWALDir], "", env)
	}
	return all
}

func (p places) isKnown() bool { return p[0].known && p[1].known }

// DataVolume returns the volume that contains the database, or an empty string if the database is on no volume. known is false if the
// settings do not show the volume.
func (s Settings) DataVolume() (volume string, known bool) {
	data := s.places[0]
	return data.volume, data.volume != "" || (data.dir != "" && !isUnknown(path.Dir(data.dir)))
}

// LogVolume is like DataVolume, for a WAL that has a separate directory.
func (s Settings) LogVolume() (volume string, known bool) {
	log := s.places[1]
	return log.volume, s.Flags[flagWALDir] != "" && log.dir != "" && (log.volume != "" || !isUnknown(path.Dir(log.dir)))
}

// OnHost returns the data directory on the host, and the WAL's directory if that is separate. The map volumes has the paths of the hostPath
// volumes by name. Both results are empty unless both directories are known.
func (s Settings) OnHost(volumes map[string]string) (data, log string) {
	var dirs [2]string
	for i, at := range s.places {
		if !at.known || volumes[at.volume] == "" {
			return "", ""
		}
		dirs[i] = path.Join(volumes[at.volume], at.within)
	}
	data, whole := strings.CutSuffix(dirs[0], "/member/snap")
	switch {
	case !whole:
		return "", ""
	case dirs[1] == data+"/member/wal":
		return data, ""
	}
	return data, dirs[1]
}

// UsedVolumes returns the given volumes that the container mounts, with the data volume first. If the container mounts none of them, all
// are returned. If the settings do not show the data volume, the names decide the order.
//
// UsedVolumes returns nil if the database or the WAL is known to be elsewhere, because the given volumes alone cannot preserve the member.
func (s Settings) UsedVolumes(volumes []string) []string {
	for _, at := range s.places {
		if at.known && len(s.mounts) > 0 && !slices.Contains(volumes, at.volume) {
			return nil
		}
	}
	used := slices.DeleteFunc(slices.Clone(volumes), func(v string) bool {
		return !slices.ContainsFunc(s.mounts, func(m corev1.VolumeMount) bool { return m.Name == v })
	})
	if len(used) == 0 {
		used = slices.Clone(volumes)
	}
	data := s.places[0].volume
	if !slices.Contains(used, data) {
		if i := slices.IndexFunc(used, func(v string) bool { return !logVolume.MatchString(v) }); i >= 0 {
			data = used[i]
		}
	}
	return dataFirst(used, data)
}

// logVolume matches the names that people give to a volume for the WAL.
var logVolume = regexp.MustCompile(`(^|-)(wal|waldir|logs?|journal)(-|$)`)

// dataFirst sorts the volume of the data first: data if it is known, else the one named data, else one whose name contains data.
func dataFirst(volumes []string, data string) []string {
	rank := func(v string) int {
		switch {
		case data != "" && v == data:
			return 0
		case v == "data":
			return 1
		case strings.Contains(v, "data"):
			return 2
		default:
			return 3
		}
	}
	slices.SortStableFunc(volumes, func(a, b string) int { return rank(a) - rank(b) })
	return volumes
}
