# shellcheck shell=sh
# macOS in installers/build. Signed with the identity STATIONMASTER_SIGN of the keychain, or else ad hoc; notarised
# where APPLE_ID, APPLE_TEAM and APPLE_PASSWORD are set too.

image=$images/Stationmaster.app
app=$image/Contents/app
runtime=$image/Contents/runtime/Contents/Home
kinds=dmg

lay_out() {
  # jpackage refuses a version that begins with 0; build_dmg writes the true one.
  native_launchers --name Stationmaster --app-version 1 --icon installers/macos/icon.icns \
    --mac-package-identifier dev.stationmaster.console --mac-app-category developer-tools
  install jpackage/stationmaster "$image/Contents/Resources/stationmaster"
  thin_postgres
}

# PostgreSQL comes for both processors, and with copies of its libraries in place of links.
thin_postgres() {
  for library in "$work"/app/postgres-bin/lib/*.dylib; do
    name=${library##*/}
    for twin in "${library%/*}/${name%%.*}".*dylib; do
      if [ "$twin" != "$library" ] && [ ! -h "$library" ] && cmp -s "$library" "$twin"; then ln -sf "$name" "$twin"; fi
    done
  done
  machine_code "$work/app/postgres-bin" | while read -r code; do
    case $(lipo -archs "$code") in *' '?*) lipo "$code" -thin "$(uname -m)" -output "$code" ;; esac
    sign "$code"
  done
}

# Lists the Mach-O files under the folder $1.
machine_code() {
  find "$1" -type f | while read -r candidate; do
    case $(file -b "$candidate") in *Mach-O*) echo "$candidate" ;; esac
  done
}

sign() {
  codesign --force --options runtime --entitlements "$home/installers/macos/entitlements.plist" \
    --sign "${STATIONMASTER_SIGN:--}" ${STATIONMASTER_SIGN:+--timestamp} "$1"
}

# The notary looks into JARs. This comes before linking and the rehearsal, after which no JAR may change.
sign_inside_jars() (
  fresh "$work/signing"
  cd "$work/signing" || exit
  for jar in "$work"/app/*.jar "$work"/javafx/*.jar; do
    unzip -Z1 "$jar" | grep -E '\.(dylib|jnilib)$' | while read -r entry; do
      unzip -qo "$jar" "$entry"
      sign "$entry"
      zip -q "$jar" "$entry"
    done
  done
)

build_dmg() {
  for key in CFBundleVersion CFBundleShortVersionString; do
    plutil -replace $key -string "$version" "$image/Contents/Info.plist"
  done
  plutil -replace LSMinimumSystemVersion -string 13.0 "$image/Contents/Info.plist"
  # macOS 15 shows this when it asks for the Local Network permission.
  plutil -replace NSLocalNetworkUsageDescription \
    -string "Stationmaster connects to the clusters, databases and webhooks that you configure on your local network." \
    "$image/Contents/Info.plist"
  # From the inside out: a bundle's signature seals those in it.
  xattr -crs "$image"
  machine_code "$runtime" | while read -r code; do sign "$code"; done
  sign "$image/Contents/runtime"
  sign "$image"
  codesign --verify --deep --strict "$image"

  fresh "$work/volume"
  ditto "$image" "$work/volume/Stationmaster.app"
  ln -s /Applications "$work/volume/Applications"
  hdiutil create -volname Stationmaster -srcfolder "$work/volume" -fs HFS+ -format ULFO "$1"
  [ -n "${STATIONMASTER_SIGN:-}" ] || return 0
  codesign --sign "$STATIONMASTER_SIGN" --timestamp "$1"
  [ -n "${APPLE_ID:-}" ] || return 0
  xcrun notarytool submit "$1" --wait --apple-id "$APPLE_ID" --team-id "$APPLE_TEAM" --password "$APPLE_PASSWORD"
  xcrun stapler staple "$1"
}
