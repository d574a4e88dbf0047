# shellcheck shell=sh
# Shared by ./stationmaster, ./verify and installers/: sourced, never run. Callers set `home` to the checkout.

jvm_conf=$home/app-desktop/supervisor/src/main/resources/dev/stationmaster/desktop/cluster/jvm.conf

# The version of the JDK in folder $1 (25, 17, …), read from its release file: no JVM is started for it.
jdk_major() {
  [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 1
  while IFS='=' read -r key value; do
    if [ "$key" = JAVA_VERSION ]; then
      value=${value#\"}
      value=${value%%[!0-9]*}
      echo "${value:-0}"
      return 0
    fi
  done <"$1/release"
  return 1
}

# Sets and exports JAVA_HOME to the first JDK of 25 or newer; returns 1 when there is none.
find_jdk() {
  on_path=$(command -v java 2>/dev/null) && on_path=$(readlink -f "$on_path" 2>/dev/null) || on_path=
  for jdk in "${JAVA_HOME:-}" "${on_path%/bin/java}" \
    /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /usr/local/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-/nowhere}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    "${SDKMAN_DIR:-${HOME:-/nowhere}/.sdkman}"/candidates/java/* "${HOME:-/nowhere}"/.jdks/* /opt/* /opt/*/*; do
    [ -n "$jdk" ] && major=$(jdk_major "$jdk") || continue
    if [ "$major" -ge 25 ]; then
      JAVA_HOME=$jdk
      export JAVA_HOME
      return 0
    fi
  done
  return 1
}

# One line for a person, and one JSON line where the caller asked for JSON. Arguments: those of the command.
say_no_jdk() {
  text="JDK 25 or newer not found in JAVA_HOME, PATH or the standard locations. Install Temurin 25 from https://adoptium.net, or set JAVA_HOME"
  for word in "$@"; do
    [ "$word" = --json ] && printf '{"event":"error","code":"SM-JDK-MISSING","message":"%s"}\n' "$text"
  done
  echo "$text" >&2
}

# Sets maven to `mvn` of the PATH when it is 3.10 or newer, else to the wrapper.
find_maven() {
  maven=$home/mvnw
  found=$(mvn -version 2>/dev/null) || found=
  found=${found#*Apache Maven }
  found=${found%%[!0-9.]*}
  major=${found%%.*}
  rest=${found#*.}
  minor=${rest%%.*}
  [ -n "$found" ] && [ "$((${major:-0} * 1000 + ${minor:-0}))" -ge 3010 ] && maven=mvn
  # A build is too short for C2 to pay off. Maven's own libraries would make JDK 25 print warnings.
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
  export MAVEN_OPTS
}

# Creates the startup caches beside the product's JARs, unless they are current. $1 is the directory of the Java runtime,
# and the other arguments give the class path.
train() (
  java=$1/bin/java
  shift
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  # shellcheck source=/dev/null
  . "$jvm_conf"
  # shellcheck disable=SC2086,SC2154 # the options of jvm.conf are words
  exec "$java" "@$home/jpackage/options.txt" $jit_short -Xmx256m "$@" dev.stationmaster.desktop.cluster.TrainingMain
)

# shellcheck source=.mvn/build.sh
. "$home/.mvn/build.sh"
