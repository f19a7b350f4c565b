# A tag such as v0.1.0 publishes what 'make release' builds, if the tests pass.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yaml

  release:
    needs: ci
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      attestations: write
      id-token: write # signs the attestations
      contents: write # the release, and the krew index
      packages: write # the images and the chart
      pull-requests: write # the krew index, if main is protected
    env:
      TAG: ${{ github.ref_name }}
      GH_TOKEN: ${{ github.token }}
    steps:
    - uses: actions/checkout@v6.0.2
      with:
        fetch-depth: 0
    - uses: actions/setup-go@v6.4.0
      with:
        # The newest patch release has the security fixes of the standard library.
        go-version: "1.27"
        check-latest: true
        cache: false # what is published is built from its sources alone
    - run: make release VERSION="$TAG"
    - run: echo "PACKAGES=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV"

    - name: Push the images
      id: images
      run: |
        GOBIN="$PWD/bin/tools" go install "github.com/google/go-containerregistry/cmd/crane@$(go list -m -f '{{.Version}}' github.com/google/go-containerregistry)"
        bin/tools/crane auth login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
        for image in agent controller plugin; do
          pushed=$(bin/tools/crane push --index "dist/images/$image" "$PACKAGES/$image:$TAG") # prints NAME@DIGEST
          echo "$image=${pushed#*@}" >>"$GITHUB_OUTPUT"
        done

    - name: Attest the agent's image
      uses: actions/attest@v4.1.0
      with:
        subject-name: ${{ env.PACKAGES }}/agent
        subject-digest: ${{ steps.images.outputs.agent }}

    - name: Attest the controller's image
      uses: actions/attest@v4.1.0
      with:
        subject-name: ${{ env.PACKAGES }}/controller
        subject-digest: ${{ steps.images.outputs.controller }}

    - name: Attest the plugin's image
      uses: actions/attest@v4.1.0
      with:
        subject-name: ${{ env.PACKAGES }}/plugin
        subject-digest: ${{ steps.images.outputs.plugin }}

    - name: Attest the files of the release
      uses: actions/attest@v4.1.0
      with:
        subject-path: |
          dist/*.tar.gz
          dist/*.zip
          dist/*.cdx.json
          dist/*_checksums.txt
          dist/install.yaml

    - name: Push the Helm chart
      run: |
        bin/tools/helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
        bin/tools/helm push dist/etcdmember-"${TAG#v}".tgz "oci://$PACKAGES/charts"

    # New packages on ghcr.io are private. All steps up to here can be repeated, so the job can be run again when they are public.
    - name: Pull without credentials
      run: |
        bin/tools/crane auth logout ghcr.io
        for package in agent:"$TAG" controller:"$TAG" plugin:"$TAG" charts/etcdmember:"${TAG#v}"; do
          if ! bin/tools/crane manifest "$PACKAGES/$package" >/dev/null; then
            echo "::error::Users can't pull $PACKAGES/$package. Make all four packages public, and run this job again."
            exit 1
          fi
        done

    - name: Publish the release
      run: |
        prerelease=
        case "$TAG" in *-*) prerelease=--prerelease ;; esac
        gh release create "$TAG" --verify-tag --generate-notes $prerelease \
          dist/*.tar.gz dist/*.zip dist/*.cdx.json dist/*_checksums.txt dist/install.yaml

    # 'kubectl krew index add' clones this repository, and reads plugins/ of its main branch.
    - name: Update the krew index
      if: ${{ !contains(github.ref_name, '-') }}
      run: |
        git fetch origin main
        git switch --force-create main origin/main
        install -D -m 644 dist/etcdmember.yaml plugins/etcdmember.yaml
        git add plugins
        git -c user.name='github-actions[bot]' -c user.email='41898282+github-actions[bot]@users.noreply.github.com' \
          commit -m "Publish $TAG in the krew index"
        if ! git push origin main; then
          git push --force origin "main:refs/heads/krew-$TAG"
          gh pr create --base main --head "krew-$TAG" --title "Publish $TAG in the krew index" --body "krew offers $TAG once this is merged."
        fi
