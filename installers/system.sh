# shellcheck shell=sh
# What the scripts of this folder know of the system and the version. Sourced; callers set `home` to the checkout.

fail() {
  echo "$0: $*" >&2
  exit 1
}

separator=:
case $(uname -s) in
  Linux) system=linux ;;
  Darwin) system=macos ;;
  MINGW* | MSYS*)
    system=windows separator=';'
    # C:/like/this is understood by the shell and by Windows' programs.
    home=$(cygpath -m "$home")
    [ -z "${JAVA_HOME:-}" ] || JAVA_HOME=$(cygpath -m "$JAVA_HOME")
    ;;
  *) fail "unsupported operating system: $(uname -s)" ;;
esac
case $(uname -m) in
  x86_64) processor=amd64 ;;
  aarch64 | arm64) processor=arm64 ;;
  *) fail "unsupported architecture: $(uname -m)" ;;
esac

version=$(sed -n '/<artifactId>stationmaster</{n;s/.*<version>\([0-9.]*\).*/\1/p;}' "$home/pom.xml")
next_version=${version%.*}.$((${version##*.} + 1))

pom_property() {
  sed -n "s,.*<$1>\(.*\)</$1>.*,\1,p" "$home/pom.xml"
}

# The name of the package of kind $1 and version $2.
package_name() {
  case $1 in
    deb) echo "stationmaster_$2_$processor.deb" ;;
    rpm) echo "stationmaster-$2-1.$(uname -m).rpm" ;;
    tar) echo "stationmaster-$2-$system-$processor.tar.gz" ;;
    *) echo "stationmaster-$2-$system-$processor.$1" ;;
  esac
}

# Makes the folder $1 anew, empty.
fresh() {
  rm -rf "$1"
  mkdir -p "$1"
}
