package storage

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

// nodePlugin mounts the cloud driver's volumes for one kubelet. The kubelet calls the plugin only for a volume that is attached to its node.
type nodePlugin struct {
	csi.UnimplementedNodeServer
	registration.UnimplementedRegistrationServer
	node string
}

// serve registers the plugin with the kubelet that has the given root directory, and answers that kubelet until ctx ends.
func (p nodePlugin) serve(ctx context.Context, kubeletDir string) error {
	socket := filepath.Join(kubeletDir, "plugins_registry", "d.sock") // The path of a socket can have only 107 bytes.
	if err := errors.Join(os.MkdirAll(filepath.Dir(socket), 0o750), os.RemoveAll(socket)); err != nil {
		return err
	}
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return fmt.Errorf("listening for the kubelet of %s: %w", p.node, err)
	}
	server := grpc.NewServer()
	csi.RegisterNodeServer(server, p)
	registration.RegisterRegistrationServer(server, p)
	context.AfterFunc(ctx, server.Stop)
	return server.Serve(listener)
}

func (nodePlugin) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{Type: registration.CSIPlugin, Name: CloudDriver, SupportedVersions: []string{"1.0.0"}}, nil
}

func (nodePlugin) NotifyRegistrationStatus(context.Context, *registration.RegistrationStatus) (*registration.RegistrationStatusResponse, error) {
	return &registration.RegistrationStatusResponse{}, nil
}

func (p nodePlugin) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	return &csi.NodeGetInfoResponse{NodeId: p.node}, nil
}

func (nodePlugin) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	return &csi.NodeGetCapabilitiesResponse{}, nil
}

func (nodePlugin) NodePublishVolume(ctx context.Context, r *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	options := "bind"
	if r.GetReadonly() {
		options += ",ro"
	}
	err := os.MkdirAll(r.GetTargetPath(), 0o750)
	if err == nil && !isMounted(r.GetTargetPath()) {
		err = run(ctx, "mount", "-o", options, r.GetVolumeId(), r.GetTargetPath())
	}
	return &csi.NodePublishVolumeResponse{}, err
}

func (nodePlugin) NodeUnpublishVolume(ctx context.Context, r *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	if isMounted(r.GetTargetPath()) {
		if err := run(ctx, "umount", r.GetTargetPath()); err != nil {
			return nil, err
		}
	}
	if err := os.Remove(r.GetTargetPath()); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	return &csi.NodeUnpublishVolumeResponse{}, nil
}
