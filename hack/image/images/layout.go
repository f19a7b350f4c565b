package images

import (
	"bytes"
	"debug/elf"
	"fmt"
	"io"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// Index makes an image for each architecture, to be pushed as one.
func Index(specs ...Spec) (v1.ImageIndex, error) {
	index := mutate.IndexMediaType(empty.Index, types.OCIImageIndex)
	for _, s := range specs {
		img, err := ociImage(s)
		if err != nil {
			return nil, err
		}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: img,
			Platform: &v1.Platform{OS: "linux", Architecture: s.Architecture}})
	}
	return index, nil
}

// WriteLayout writes an Index to an OCI image layout in dir.
func WriteLayout(dir string, specs ...Spec) error {
	index, err := Index(specs...)
	if err != nil {
		return err
	}
	if _, err := layout.Write(dir, index); err != nil {
		return fmt.Errorf("writing images to %s: %w", dir, err)
	}
	return nil
}

// ociImage makes an image for a registry, with a compressed layer.
func ociImage(s Spec) (v1.Image, error) {
	content, err := layerOf(s)
	if err != nil {
		return nil, err
	}
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil },
		tarball.WithMediaType(types.OCILayer), tarball.WithCompressedCaching)
	if err != nil {
		return nil, fmt.Errorf("compressing image %s: %w", s.Ref, err)
	}
	return withLayer(mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON), layer, s)
}

// Architecture returns the GOARCH of a Linux binary.
func Architecture(binary string) (string, error) {
	f, err := elf.Open(binary)
	if err != nil {
		return "", fmt.Errorf("reading the architecture of %s: %w", binary, err)
	}
	defer f.Close()
	switch f.Machine {
	case elf.EM_X86_64:
		return "amd64", nil
	case elf.EM_AARCH64:
		return "arm64", nil
	default:
		return "", fmt.Errorf("%s is for %s: images are built for amd64 and arm64", binary, f.Machine)
	}
}
