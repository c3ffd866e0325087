# Tests, builds and self-checks the packages on Linux, macOS and Windows, and publishes them for a version tag
# once the end-to-end test has passed against the real k3s.
# The packages are signed if the secrets in docs/packages.md are set. This workflow has not been run yet.
name: packages
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  # Fails if a download is missing or contradicts a checksum in the repository. The later jobs use the pinned file.
  pin:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - name: Pin the checksum of every download
        run: java src/build/PinChecksums.java resources/releases.yaml
      - uses: actions/upload-artifact@v7
        with:
          name: releases
          path: resources/releases.yaml
          if-no-files-found: error

  end-to-end:
    needs: pin
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: releases
          path: resources
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - name: Build a cluster with the real k3s
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" src/lab/run-tests --online EndToEndLabTest
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: end-to-end-logs
          path: |
            target/lab/
            target/surefire-reports/

  build:
    needs: pin
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    env:
      SIGN_MAC: ${{ startsWith(matrix.runner, 'macos') && secrets.MAC_CERTIFICATE != '' }}
      SIGN_WINDOWS: ${{ startsWith(matrix.runner, 'windows') && secrets.AZURE_CLIENT_SECRET != '' }}
      HEARTH_MAINTAINER: ${{ vars.MAINTAINER }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Check that the tag matches the version
        if: github.ref_type == 'tag'
        run: grep -qxF "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml

      - name: Run all tests
        if: runner.os == 'Linux'
        run: |
          sudo .ci/install-packages rpm xvfb xauth libgtk-3-0t64 libxtst6 libxxf86vm1 openssh-client
          mvn -B -ntp verify
      - name: Run the platform tests
        if: runner.os != 'Linux'
        run: mvn -B -ntp verify -Pplatform

      - name: Use the pinned checksums
        uses: actions/download-artifact@v8
        with:
          name: releases
          path: resources
      - name: Import the macOS certificate
        if: env.SIGN_MAC == 'true'
        env:
          CERTIFICATE: ${{ secrets.MAC_CERTIFICATE }}
          PASSWORD: ${{ secrets.MAC_CERTIFICATE_PASSWORD }}
          IDENTITY: ${{ secrets.MAC_SIGNING_IDENTITY }}
        run: |
          keychain=$RUNNER_TEMP/signing.keychain-db
          keychain_password=$(uuidgen)
          base64 --decode <<<"$CERTIFICATE" >"$RUNNER_TEMP/certificate.p12"
          security create-keychain -p "$keychain_password" "$keychain"
          security set-keychain-settings -t 7200 "$keychain"
          security unlock-keychain -p "$keychain_password" "$keychain"
          security import "$RUNNER_TEMP/certificate.p12" -k "$keychain" -P "$PASSWORD" -T /usr/bin/codesign
          security set-key-partition-list -S apple-tool:,apple: -k "$keychain_password" "$keychain" >/dev/null
          security list-keychains -d user -s "$keychain"
          rm "$RUNNER_TEMP/certificate.p12"
          echo "HEARTH_MAC_SIGNING_IDENTITY=$IDENTITY" >>"$GITHUB_ENV"
      - name: Set up Azure Artifact Signing
        if: env.SIGN_WINDOWS == 'true'
        shell: pwsh
        env:
          ENDPOINT: ${{ vars.AZURE_SIGNING_ENDPOINT }}
          ACCOUNT: ${{ vars.AZURE_SIGNING_ACCOUNT }}
          CERTIFICATE_PROFILE: ${{ vars.AZURE_SIGNING_PROFILE }}
        run: |
          nuget install Microsoft.ArtifactSigning.Client -Version 1.0.128 -ExcludeVersion -OutputDirectory $env:RUNNER_TEMP
          $library = Get-Item "$env:RUNNER_TEMP\Microsoft.ArtifactSigning.Client\bin\x64\Azure.CodeSigning.Dlib.dll"
          $metadata = Join-Path $env:RUNNER_TEMP signing.json
          @{ Endpoint = $env:ENDPOINT; CodeSigningAccountName = $env:ACCOUNT; CertificateProfileName = $env:CERTIFICATE_PROFILE } |
            ConvertTo-Json | Set-Content $metadata
          "HEARTH_WINDOWS_SIGNING_DLIB=$($library.FullName)" >> $env:GITHUB_ENV
          "HEARTH_WINDOWS_SIGNING_METADATA=$metadata" >> $env:GITHUB_ENV
          (Get-Item "${env:ProgramFiles(x86)}\Windows Kits\10\bin\*\x64\signtool.exe")[-1].DirectoryName >> $env:GITHUB_PATH

      - name: Build the packages
        env:
          AZURE_TENANT_ID: ${{ runner.os == 'Windows' && secrets.AZURE_TENANT_ID || '' }}
          AZURE_CLIENT_ID: ${{ runner.os == 'Windows' && secrets.AZURE_CLIENT_ID || '' }}
          AZURE_CLIENT_SECRET: ${{ runner.os == 'Windows' && secrets.AZURE_CLIENT_SECRET || '' }}
        run: mvn -B -ntp package -Ppackages
      - name: Notarize the .dmg
        if: env.SIGN_MAC == 'true'
        env:
          APPLE_ID: ${{ secrets.APPLE_ID }}
          PASSWORD: ${{ secrets.APPLE_APP_PASSWORD }}
          TEAM: ${{ secrets.APPLE_TEAM_ID }}
        run: |
          xcrun notarytool submit target/packages/*.dmg --apple-id "$APPLE_ID" --password "$PASSWORD" --team-id "$TEAM" --wait
          xcrun stapler staple target/packages/*.dmg

      - name: Install and self-check the .deb
        if: runner.os == 'Linux'
        run: |
          sudo apt-get -qy install ./target/packages/*.deb
          hearth --self-check
      - name: Mount and self-check the .dmg
        if: runner.os == 'macOS'
        run: |
          hdiutil attach target/packages/*.dmg -nobrowse -mountpoint "$RUNNER_TEMP/dmg"
          plutil -extract NSLocalNetworkUsageDescription raw "$RUNNER_TEMP/dmg/Hearth.app/Contents/Info.plist"
          "$RUNNER_TEMP/dmg/Hearth.app/Contents/MacOS/Hearth" --self-check
      - name: Install and self-check the .msi
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          $msi = (Get-Item target\packages\*.msi).FullName
          $installer = Start-Process msiexec -ArgumentList "/i `"$msi`" /qn" -Wait -PassThru
          if ($installer.ExitCode -ne 0) { throw "msiexec exited with code $($installer.ExitCode)" }
          Get-Item "$env:ProgramData\Microsoft\Windows\Start Menu\Programs\Hearth\Hearth.lnk"
          $env:PATH = [Environment]::GetEnvironmentVariable('PATH', 'Machine')
          hearth --self-check

      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.runner }}
          path: target/packages/hearth[-_]*
          if-no-files-found: error

  publish:
    if: github.ref_type == 'tag'
    needs: [build, end-to-end]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          merge-multiple: true
      - name: Publish the packages with their checksums
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum hearth* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes hearth* SHA256SUMS
