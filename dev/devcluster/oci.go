package main

import (
	"compress/gzip"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	ocilayout "github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// oci writes the operator's image of a release, from the folder that holds its root file system, as an OCI
// archive: equal files give equal archives.
func oci(folder, repository, version, archive string) error {
	image, err := releasedImage(folder, version)
	if err != nil {
		return err
	}
	work, err := os.MkdirTemp("", "oci")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	written, err := ocilayout.Write(work, empty.Index)
	if err != nil {
		return err
	}
	err = written.AppendImage(image,
		ocilayout.WithPlatform(v1.Platform{OS: "linux", Architecture: runtime.GOARCH}),
		ocilayout.WithAnnotations(map[string]string{
			"io.containerd.image.name":          repository + ":" + version,
			"org.opencontainers.image.ref.name": version,
		}))
	if err != nil {
		return err
	}
	if err := forgetTimes(work); err != nil {
		return err
	}
	out, err := os.Create(archive)
	if err != nil {
		return err
	}
	defer out.Close()
	if err := tarOf(work, out); err != nil {
		return err
	}
	return out.Close()
}

func releasedImage(folder, version string) (v1.Image, error) {
	config := operatorConfig
	config.Labels = maps.Clone(config.Labels)
	config.Labels["org.opencontainers.image.version"] = version
	image, err := mutate.ConfigFile(
		mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON),
		&v1.ConfigFile{
			OS: "linux", Architecture: runtime.GOARCH, RootFS: v1.RootFS{Type: "layers"}, Config: config,
		})
	if err != nil {
		return nil, err
	}
	layer, err := tarball.LayerFromOpener(layerOf(folder),
		tarball.WithCompressionLevel(gzip.DefaultCompression), tarball.WithMediaType(types.OCILayer))
	if err != nil {
		return nil, err
	}
	return mutate.AppendLayers(image, layer)
}

func forgetTimes(folder string) error {
	return filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return os.Chtimes(path, time.Unix(0, 0), time.Unix(0, 0))
	})
}
