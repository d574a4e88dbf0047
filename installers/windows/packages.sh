# shellcheck shell=sh
# Windows in installers/build, in the shell of Git for Windows. The .msi needs WiX 3, whose installer sets WIX.
# The packages are unsigned unless one of these is set:
#   STATIONMASTER_AZURE_TOKEN   access token for Azure Artifact Signing; also set STATIONMASTER_AZURE_ENDPOINT (such as
#                               weu.codesigning.azure.net) and STATIONMASTER_AZURE_PROFILE (ACCOUNT/PROFILE)
#   STATIONMASTER_SIGN          thumbprint of a certificate in the user's store, with its key on a token or in an HSM

# Windows would not tell Stationmaster.exe from stationmaster.exe.
image="$images/Stationmaster Console"
app=$image/app
runtime=$image/runtime
kinds=zip
if [ -n "${WIX:-}" ]; then kinds="$kinds msi"; else echo "Skipping the .msi package: WiX 3 is not installed" >&2; fi

lay_out() {
  native_launchers --name "Stationmaster Console" --app-version "$version" --icon installers/windows/icon.ico \
    --add-launcher stationmaster=installers/windows/stationmaster.properties
  cp installers/windows/stop.ps1 "$app"
  copy_visual_cpp "$work/app/postgres-bin/bin" "$runtime/bin" \
    /c/Program\ Files*/Microsoft\ Visual\ Studio/*/*/VC/Redist/MSVC/*/x64/Microsoft.VC*.CRT /c/Windows/System32
  chmod u+w "$image"/*.exe
  sign "$image"/*.exe "$work"/app/postgres-bin/bin/*.exe
}

# PostgreSQL needs the libraries of Visual C++, which a new Windows lacks. They must be at least as new as the tools that
# linked it, and the JDK's may be older. Copies them into its folder $1, from the first further folder that qualifies.
copy_visual_cpp() (
  target=$1
  shift
  # The PE header's offset is at 60, and the linker's minor version 27 bytes into it.
  needed=$(read_number "$target/postgres.exe" $(($(read_number "$target/postgres.exe" 60 4) + 27)) 1)
  for source; do
    if [ -f "$source/vcruntime140.dll" ] && [ "$(minor_file_version "$source/vcruntime140.dll")" -ge "$needed" ]; then
      cp -f "$source/vcruntime140.dll" "$source/vcruntime140_1.dll" "$source/msvcp140.dll" "$target"
      return
    fi
  done
  fail "PostgreSQL needs the Visual C++ Redistributable 14.$needed or newer; install it and build again"
)

# It is 8 bytes after the signature of VS_FIXEDFILEINFO in the file $1.
minor_file_version() {
  offset=$(LC_ALL=C grep -obUaF "$(printf '\275\004\357\376')" "$1" | LC_ALL=C sed -n '$s/:.*//p')
  read_number "$1" $((offset + 8)) 2
}

# Prints the unsigned number of $3 bytes at the offset $2 of the file $1.
read_number() {
  od -An -j "$2" -N "$3" -t "u$3" "$1" | tr -d ' '
}

sign() {
  if [ -n "${STATIONMASTER_AZURE_TOKEN:-}" ]; then
    sign_with_azure "$@"
  elif [ -n "${STATIONMASTER_SIGN:-}" ]; then
    sign_with_certificate_store "$@"
  fi
}

sign_with_azure() {
  [ -n "${STATIONMASTER_AZURE_ENDPOINT:-}" ] && [ -n "${STATIONMASTER_AZURE_PROFILE:-}" ] ||
    fail "STATIONMASTER_AZURE_TOKEN requires STATIONMASTER_AZURE_ENDPOINT and STATIONMASTER_AZURE_PROFILE"
  jsign_version=7.5
  find_maven
  (cd "$home" && "$maven" -q -B -ntp -N org.apache.maven.plugins:maven-dependency-plugin:copy \
    "-Dartifact=net.jsign:jsign:$jsign_version" "-DoutputDirectory=$work/jsign")
  # Jsign adds a timestamp by itself for this store type.
  "$JAVA_HOME/bin/java" -jar "$work/jsign/jsign-$jsign_version.jar" --storetype TRUSTEDSIGNING \
    --keystore "$STATIONMASTER_AZURE_ENDPOINT" --alias "$STATIONMASTER_AZURE_PROFILE" \
    --storepass env:STATIONMASTER_AZURE_TOKEN "$@"
}

sign_with_certificate_store() {
  # The last is the newest.
  for signtool in "/c/Program Files (x86)/Windows Kits/10/bin"/10.*/x64/signtool.exe; do :; done
  "$signtool" sign -sha1 "$STATIONMASTER_SIGN" -fd sha256 -td sha256 -tr http://timestamp.digicert.com "$@"
}

build_zip() {
  fresh "$work/zip"
  cp -pR "$image" "$work/zip/stationmaster"
  "$JAVA_HOME/bin/jar" --create --no-manifest --file "$1" -C "$work/zip" stationmaster
}

build_msi() (
  wix=$(cygpath -u "$WIX")/bin
  fresh "$work/msi"
  cd "$work/msi" || exit
  cp "$home/installers/windows/stationmaster.wxs" "$home/installers/windows/icon.ico" .
  files=$(cygpath -w "$image")
  "$wix/heat" dir "$files" -nologo -gg -srd -sreg -scom -sfrag -cg Files -dr INSTALLDIR -var var.Image -out files.wxs
  "$wix/candle" -nologo -arch x64 "-dImage=$files" "-dVersion=$version" stationmaster.wxs files.wxs
  # Three checks are for packages that serve several users or roaming folders; ICE61 is against reinstalling a version.
  "$wix/light" -nologo -spdb -ext WixUtilExtension -sice:ICE38 -sice:ICE64 -sice:ICE91 -sice:ICE61 \
    -out "$(cygpath -w "$1")" stationmaster.wixobj files.wixobj
  sign "$1"
)
