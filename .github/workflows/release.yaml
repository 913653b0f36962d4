# Releases a tag such as v0.1.0: the image for two architectures, each built on machines of its own, the chart,
# and what dev/release writes, signed by the identity of this workflow and by nobody's key.
name: Release
on:
  push:
    tags: ["v*"]
permissions: {}
concurrency: release
defaults:
  run:
    shell: bash # named, it ends at a failure within a pipe as well

jobs:
  image:
    strategy:
      matrix:
        include:
          - {arch: amd64, runner: ubuntu-24.04}
          - {arch: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
      packages: write
    outputs:
      amd64: ${{ steps.build.outputs.amd64 }}
      arm64: ${{ steps.build.outputs.arm64 }}
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - name: Set the repository names, which must be lowercase
        run: |
          echo "IMAGE=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/nats-token-operator" >>"$GITHUB_ENV"
          echo "CHARTS=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts" >>"$GITHUB_ENV"
      - name: Log in to the registry
        env:
          TOKEN: ${{ github.token }}
        run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
      - name: Build and push, known by its digest alone
        id: build
        env:
          ARCH: ${{ matrix.arch }}
        run: |
          docker buildx create --use
          docker buildx build --build-arg "VERSION=${GITHUB_REF_NAME#v}" --platform "linux/$ARCH" \
            --label "org.opencontainers.image.revision=$GITHUB_SHA" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --provenance=mode=max --sbom=false --metadata-file metadata.json \
            --output "type=image,name=$IMAGE,push-by-digest=true,name-canonical=true,push=true" .
          echo "$ARCH=$(jq -r '."containerimage.digest"' metadata.json)" >>"$GITHUB_OUTPUT"

  release:
    needs: image
    runs-on: ubuntu-24.04
    permissions:
      contents: write # the release of the forge
      packages: write
      id-token: write # the identity that signs
      attestations: write
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: "25"
      - uses: sigstore/cosign-installer@d58896d6a1865668819e1d91763c7751a165e159 # v3.9.2
      - name: Set the repository names, which must be lowercase
        run: |
          echo "IMAGE=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/nats-token-operator" >>"$GITHUB_ENV"
          echo "CHARTS=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts" >>"$GITHUB_ENV"
      - name: Log in to the registry
        env:
          TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
      - name: Join the images of both architectures
        id: image
        env:
          AMD64: ${{ needs.image.outputs.amd64 }}
          ARM64: ${{ needs.image.outputs.arm64 }}
        run: |
          version=${GITHUB_REF_NAME#v}
          docker buildx imagetools create --tag "$IMAGE:$version" "$IMAGE@$AMD64" "$IMAGE@$ARM64"
          digest=$(docker buildx imagetools inspect "$IMAGE:$version" --format '{{json .Manifest}}' | jq -r .digest)
          echo "digest=$digest" >>"$GITHUB_OUTPUT"
      - name: See that what the chart pins is of the version beside it
        run: |
          while read -r image version; do
            docker run --rm "$image" --version | grep -F "$version"
          done < <(sed -n 's/^[a-z]*Image: \(.*\) # /\1 /p' helm/nats-token-operator/values.yaml)
      - name: Write the release
        env:
          DIGEST: ${{ steps.image.outputs.digest }}
          DOWNLOADS: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
        run: |
          dev/release "${GITHUB_REF_NAME#v}" --image "$IMAGE@$DIGEST"
      - name: Push the chart
        id: chart
        run: |
          helm push "dist/nats-token-operator-${GITHUB_REF_NAME#v}.tgz" "oci://$CHARTS" 2>&1 | tee pushed
          echo "digest=$(sed -n 's/^Digest: //p' pushed)" >>"$GITHUB_OUTPUT"
      - name: Sign
        env:
          DIGEST: ${{ steps.image.outputs.digest }}
          CHART_DIGEST: ${{ steps.chart.outputs.digest }}
        run: |
          cosign sign --yes "$IMAGE@$DIGEST"
          cosign attest --yes --type cyclonedx --predicate dist/nats-token-operator.cdx.json "$IMAGE@$DIGEST"
          cosign sign --yes "$CHARTS/nats-token-operator@$CHART_DIGEST"
          cosign sign-blob --yes --bundle dist/SHA256SUMS.sigstore.json dist/SHA256SUMS
      - name: Say where the image came from
        uses: actions/attest-build-provenance@e8998f949152b193b063cb0ec769d69d929409be # v2.4.0
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.image.outputs.digest }}
          push-to-registry: true
      - name: Say where the files came from
        uses: actions/attest-build-provenance@e8998f949152b193b063cb0ec769d69d929409be # v2.4.0
        with:
          subject-checksums: dist/SHA256SUMS
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          find dist -maxdepth 1 -type f -print0 |
            xargs -0 gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file CHANGELOG.md
