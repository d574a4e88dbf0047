# shellcheck shell=sh
# The steps of installers/build that are the same on all systems: from the sources to an image that runs.

main_class=dev.stationmaster.desktop.boot.Launcher
linked=$work/runtime$variant
if [ "$variant" = -headless ]; then
  modules=$(grep -E '^(java|jdk)\.' jpackage/modules.txt | paste -sd , -)
  native_access=ALL-UNNAMED
else
  modules=$(paste -sd , jpackage/modules.txt)
  native_access=ALL-UNNAMED,javafx.graphics
fi

# The JARs have no versions in their names, so that an upgrade replaces them. Libraries keep their group: two are
# called jackson-core.
build_jars() {
  find_maven
  rm -rf app-desktop/console/target/libraries
  "$maven" -q -B -ntp --projects :app-desktop,:stationmaster-junit --also-make -Dmaven.test.skip -DskipTests package dependency:copy-dependencies \
    -DincludeScope=runtime -DexcludeGroupIds=dev.stationmaster -DoutputDirectory=target/libraries \
    -Dmdep.stripVersion=true -Dmdep.prependGroupId=true \
    "-Drelease.commit=$(git rev-parse --short=8 HEAD 2>/dev/null)" "-Drelease.built=$(date -u +%Y-%m-%dT%H:%M:%SZ)"
  fresh "$work/app"
  fresh "$work/javafx"
  for module in $(product_modules); do
    artifact=$(sed -n 's/^artifactId=//p' "$module/target/maven-archiver/pom.properties" | tr -d '\r')
    built=$(sed -n 's/^version=//p' "$module/target/maven-archiver/pom.properties" | tr -d '\r')
    cp "$module/target/$artifact-$built.jar" "$work/app/$artifact.jar"
  done
  cp app-desktop/console/target/sbom.cdx.json "$work/app"
  for jar in "$home"/app-desktop/console/target/libraries/*.jar; do
    case ${jar##*/} in
      # JavaFX is linked into the runtime; each of its JARs has an empty twin.
      org.openjfx.*-linux*.jar | org.openjfx.*-mac*.jar | org.openjfx.*-win.jar) cp "$jar" "$work/javafx" ;;
      org.openjfx.*) ;;
      # The protobuf form of metrics, 2 MB: the exporter writes text.
      io.prometheus.prometheus-metrics-exposition-formats.jar) ;;
      io.zonky.*) unpack_postgres "$jar" "$work/app/postgres-bin" ;;
      *) cp "$jar" "$work/app" ;;
    esac
  done
  # BoringSSL for five systems, 6 MB: all TLS here is the JDK's. Git for Windows has no zip.
  if command -v zip >/dev/null; then
    zip -qd "$work/app/org.apache.ratis.ratis-thirdparty-misc.jar" 'META-INF/native/*tcnative*'
  fi
  list_shaded_libraries
  unseal "$work/app/org.tukaani.xz.jar"
  [ "$system" != macos ] || sign_inside_jars
}

list_shaded_libraries() {
  jackson=$(printf '%s\n' "$work"/app/*.jackson.core.*.jar | paste -sd "$separator" -)
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$jackson" installers/licenses/ShadedLibraries.java "$work/app"
}

# JDK 25 does not start if its AOT cache has a class of a sealed JAR, and that JAR is no longer at the path of the
# training run. That is so on every machine but the one that built the package.
unseal() {
  echo 'Sealed: false' >"$work/unsealed.mf"
  "$JAVA_HOME/bin/jar" --update --file "$1" --manifest "$work/unsealed.mf" 2>"$work/unseal.log" || fail "$(cat "$work/unseal.log")"
}

# Unpacks the JAR $1 into the folder $2, without what compilers need and the extensions that nothing here loads.
unpack_postgres() (
  mkdir "$2"
  cd "$2" || exit
  "$JAVA_HOME/bin/jar" --extract --file "$1"
  tar -xJof postgres-*.txz
  rm -rf postgres-*.txz META-INF lib/pkgconfig lib/postgresql/pgxs share/locale
  rm -f bin/wx*.dll lib/*.a lib/*.lib lib/libecpg* lib/libpgtypes* lib/libxslt* lib/libossp-uuid*
  rm -f bin/libecpg*.dll bin/libpgtypes.dll bin/libxslt.dll bin/libcurl.dll bin/testplug.dll
  # Windows has the extensions directly in lib, beside the conversions between encodings.
  find lib -name '*.dll' ! -name 'plpgsql*' ! -name 'dict_snowball*' ! -name '*_and_*' ! -name 'euc2004*' -exec rm {} +
  find . -type f \( -path './lib/postgresql/*' -o -path '*/extension/*' \) \
    ! -name 'plpgsql*' ! -name 'dict_snowball*' -exec rm {} +
)

build_runtime() {
  rm -rf "$linked"
  "$JAVA_HOME/bin/jlink" --module-path "$work/javafx" --add-modules "$modules" --output "$linked" \
    --strip-java-debug-attributes --no-header-files --no-man-pages --compress zip-6
}

build_image() {
  fresh "$images"
  lay_out
  cp -R "$work/app/." LICENSE NOTICE jpackage/launch.sh "$jvm_conf" app-desktop/console/src/main/resources/monitoring "$app"
  copy_examples
  jar_names >"$app/jars.txt"
  java_options >"$app/options.txt"
  list_third_parties
  # An archive of classes remembers the times of the JARs, and some packages keep only even seconds.
  touch -t "$(date +%Y%m%d%H%M)" "$app"/*.jar
  chmod -R u+w,go+rX,go-w "$image"
}

# Without what running an example in the checkout has left.
copy_examples() {
  cp -R docs/examples "$app"
  find "$app/examples" -type d \( -name target -o -name node_modules -o -name '.*' -o -name __pycache__ \) -prune -exec rm -rf {} +
  cp app-desktop/junit/target/stationmaster-junit.jar "$app/examples"
}

# The generator reads JSON with the image's Jackson.
list_third_parties() {
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$(class_path)" installers/licenses/ThirdPartyList.java \
    installers/licenses "$image" "$app" "$runtime" || fail "the list of third-party software is incomplete"
}

build_rehearsal() {
  train "$runtime" -cp "$(class_path)" || fail "the training run failed; see $app/training/training.log"
  [ "$variant" = -headless ] || [ -s "$app/stationmaster.aot" ] || fail "the console did not run; see $app/training/training.log"
  rm -r "$app/training"
  chmod 644 "$app"/*.aot "$app/postgres-template.zip"
  # Unlike the other packages, a .zip or .msi stores local times.
  [ "$system" != windows ] ||
    "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$(class_path)" dev.stationmaster.desktop.cluster.PackageTimes "$app"
}

jar_names() {
  for jar in "$work"/app/*.jar; do echo "${jar##*/}"; done | LC_ALL=C sort | picocli_first
}

class_path() {
  while read -r jar; do echo "$app/$jar"; done <"$app/jars.txt" | paste -sd "$separator" -
}

java_options() {
  grep -v '^#' jpackage/options.txt
  echo "--enable-native-access=$native_access"
}

# Has jpackage lay out native launchers and the runtime, with the further arguments given. What the launchers start is
# written here, so that they have the class path of the rehearsal.
# shellcheck disable=SC2016 # $APPDIR is for the launcher
native_launchers() {
  fresh "$work/input"
  cp "$work/app/app-desktop.jar" "$work/input"
  "$JAVA_HOME/bin/jpackage" --type app-image --dest "$images" --runtime-image "$linked" --input "$work/input" \
    --main-jar app-desktop.jar --main-class $main_class --vendor Stationmaster --description Stationmaster \
    --copyright "$(sed -n 2p NOTICE)" "$@"
  for launcher in "$app"/*.cfg; do
    {
      grep -v '^#' jpackage/launcher.cfg
      jar_names | sed 's,^,app.classpath=$APPDIR/,'
      printf '\n[JavaOptions]\n'
      java_options | sed 's/^/java-options=/'
      launcher_options "${launcher##*/}" | sed 's/^/java-options=/'
    } >"$launcher"
  done
}

# Unlike launch.sh, a native launcher cannot choose by the command. That of the command line gets the limits of a node,
# and the small initial heap of a command.
# shellcheck disable=SC2016 # $APPDIR is for the launcher
launcher_options() {
  case $1 in
    stationmaster.cfg) printf '%s\n' -Xms12m -Xmx512m -XX:MaxDirectMemorySize=256m -XX:+ExitOnOutOfMemoryError '-XX:AOTCache=$APPDIR/cli.aot' ;;
    *) printf '%s\n' -Xms128m -Xmx512m '-XX:AOTCache=$APPDIR/stationmaster.aot' ;;
  esac
}

copy_as_next_version() {
  version=$next_version
  rm -rf "$images"
  cp -pR "$home/target/image" "$images"
  release=dev/stationmaster/metadata/release.properties
  fresh "$work/next/${release%/*}"
  printf 'version=%s\ncommit=\nbuilt=\n' "$version" >"$work/next/$release"
  "$JAVA_HOME/bin/jar" --update --file "$app/metadata.jar" -C "$work/next" $release
  chmod 644 "$app/metadata.jar"
  # They are stale now, and would only make the package slower to build.
  rm "$app"/*.aot
  rm -f "$app/times.txt"
}
