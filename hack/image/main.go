// Command image makes container images of static binaries. It needs no daemon and no registry.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
)

func main() {
	if err := newCommand().Execute(); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// origin is what an image was built from.
type origin struct{ version, commit string }

func newCommand() *cobra.Command {
	var ref, arch string
	var from origin
	cmd := &cobra.Command{
		Use:           "image BINARY ARCHIVE",
		Short:         "Make a container image of a static binary, and write it to an archive for 'docker load', 'ctr images import' and 'kind load image-archive'",
		Args:          cobra.ExactArgs(2),
		SilenceErrors: true,
		SilenceUsage:  true,
		RunE: func(cmd *cobra.Command, args []string) error {
			spec := images.Single(ref, filepath.Base(args[0]), args[0])
			spec.Architecture = arch
			spec.Labels = images.Labels(from.version, from.commit)
			if err := images.Write(args[1], spec); err != nil {
				return err
			}
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "%s (linux/%s) is in %s\n", ref, arch, args[1])
			return err
		},
	}
	cmd.Flags().StringVar(&ref, "ref", "", "what the image is called, as in registry.example/agent:v1")
	cmd.Flags().StringVar(&arch, "arch", runtime.GOARCH, "which machines the binary is for, as Go calls them")
	cmd.PersistentFlags().StringVar(&from.version, "version", "", "the binary's version")
	cmd.PersistentFlags().StringVar(&from.commit, "commit", "", "the commit that it was built from")
	if err := cmd.MarkFlagRequired("ref"); err != nil {
		panic(err) // the flag was made above
	}
	cmd.AddCommand(newLayoutCommand(&from))
	return cmd
}

func newLayoutCommand(from *origin) *cobra.Command {
	return &cobra.Command{
		Use:   "layout DIR BINARY...",
		Short: "Make an image of a program that was built for several architectures, and write it to an OCI image layout",
		Args:  cobra.MinimumNArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			var specs []images.Spec
			for _, binary := range args[1:] {
				arch, err := images.Architecture(binary)
				if err != nil {
					return err
				}
				spec := images.Single(args[0], filepath.Base(binary), binary)
				spec.Architecture, spec.Labels = arch, images.Labels(from.version, from.commit)
				specs = append(specs, spec)
			}
			if err := images.WriteLayout(args[0], specs...); err != nil {
				return err
			}
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "images of %d architectures are in %s\n", len(specs), args[0])
			return err
		},
	}
}
