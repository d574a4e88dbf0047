# shellcheck shell=sh disable=SC2154 # `home` and `maven` come from toolchain.sh
# Builds a checkout. Sourced by toolchain.sh; all output goes to stderr.
#
#   target/run.args        the product's class path as a java argument file; its time is that of the build
#   target/run/            the product's JARs and startup caches
#   target/tests.built     its time is that of the last compilation of all tests
#   target/test.classpath  the classes, test classes and libraries of all modules

# The directories of the Maven modules, relative to the checkout.
all_modules() {
  sed -n 's,.*<module>\(.*\)</module>.*,\1,p' "$home/pom.xml"
}

# The modules on the application's class path.
product_modules() {
  for module in $(all_modules); do
    case $module in .ci/tests | app-desktop/junit) continue ;; esac
    if [ -d "$home/$module/src/main" ]; then echo "$module"; fi
  done
}

# Compiles the product if a source changed.
build_if_stale() {
  build_is_stale || return 0
  with_build_lock build_product_if_stale
}

# Compiles the product and the tests if a source changed. $1, if given, limits that to a comma-separated list of modules
# and their dependencies.
build_tests_if_stale() {
  build_is_stale || tests_are_stale || return 0
  with_build_lock build_all_if_stale "${1:-}"
}

# Creates the startup caches of the current build, unless they exist.
ensure_aot_cache() {
  train "$JAVA_HOME" "@$home/target/run.args"
}

# Whether one of the paths after the first, or anything below them, is newer than the file $1. A directory is newer when
# a file in it was deleted.
changed_since() {
  stamp=$1
  shift
  [ ! -e "$stamp" ] || [ -n "$(find "$@" -newer "$stamp" -print 2>/dev/null | head -n 1)" ]
}

# The console includes the manual.
build_is_stale() (
  set -- "$home/pom.xml" "$home"/README.* "$home"/docs/*.md "$home"/docs/*/*.md
  for module in $(product_modules); do set -- "$@" "$home/$module/pom.xml" "$home/$module/src/main"; done
  changed_since "$home/target/run.args" "$@" || libraries_are_gone
)

# The local Maven repository may have been deleted since the build, as with a temporary home directory.
libraries_are_gone() {
  [ -r "$home/target/libraries.txt" ] && read -r library <"$home/target/libraries.txt" && [ ! -e "$library" ]
}

tests_are_stale() (
  set -- "$home/target/run.args" "$home/.ci/tests/src" "$home/app-desktop/junit/src"
  for module in $(all_modules); do
    set -- "$@" "$home/$module/pom.xml" "$home/$module/src/test/java" "$home/$module/src/test/resources"
  done
  changed_since "$home/target/tests.built" "$@"
)

# Runs a command while no other build runs in this checkout.
with_build_lock() {
  lock=$home/target/building
  mkdir -p "$home/target"
  announced=false
  until mkdir "$lock" 2>/dev/null; do
    kill -0 "$(cat "$lock/pid" 2>/dev/null || echo $$)" 2>/dev/null || rm -rf "$lock"
    $announced || echo "Waiting for another build in this checkout" >&2
    announced=true
    sleep 1
  done
  echo $$ >"$lock/pid"
  build_status=0
  "$@" || build_status=$?
  rm -rf "$lock"
  return $build_status
}

build_product_if_stale() {
  build_is_stale || return 0
  echo "Building Stationmaster; the first build downloads its libraries" >&2
  # Maven resolves the test JARs of other modules only from the phase test-compile on.
  run_maven --projects :app-desktop --also-make -Dmaven.test.skip test-compile dependency:build-classpath@runtime &&
    package_product
}

build_all_if_stale() {
  build_is_stale || tests_are_stale || return 0
  # The compiler plugin warns about a module without main classes.
  for module in $(all_modules); do mkdir -p "$home/$module/target/classes"; done
  if [ -n "$1" ]; then
    run_maven --projects "$1" --also-make test-compile dependency:build-classpath@test
    return
  fi
  run_maven test-compile dependency:build-classpath@runtime dependency:build-classpath@test || return 1
  if build_is_stale; then package_product || return 1; fi
  for module in $(all_modules); do
    built=$home/$module/target
    printf '%s\n' "$built/test-classes" "$built/classes" "$(tr : '\n' <"$built/test-dependencies.classpath")"
  done | awk '!seen[$0]++' | paste -s -d : - >"$home/target/test.classpath"
  touch -r "$home/target/started" "$home/target/tests.built"
}

# Runs Maven and prints its progress, warnings and errors. The whole output is in target/build.log.
run_maven() {
  find_maven
  touch "$home/target/started"
  rm -f "$home/target/build.succeeded"
  (cd "$home" && "$maven" -B "$@" 2>&1 && touch target/build.succeeded) | tee "$home/target/build.log" |
    print_progress >&2
  [ -e "$home/target/build.succeeded" ]
}

print_progress() {
  downloads=0
  while IFS= read -r line; do
    case $line in
      *'Downloaded from '*)
        downloads=$((downloads + 1))
        [ $((downloads % 100)) -ne 0 ] || echo "    $downloads files downloaded"
        ;;
      '[INFO] Building Stationmaster '[a-z]*']') echo "  [${line##*\[} $(echo "$line" | sed 's/.*Stationmaster //; s/ *[0-9].*//')" ;;
      '[INFO] Compiling '*) echo "    $(echo "$line" | sed 's/.*Compiling/compiling/; s/ with javac.* to / to /')" ;;
      *'[INFO]'*) ;;
      *[a-z][a-z]*) printf '%s\n' "$line" ;;
    esac
  done
}

# Packs our classes into JARs, since the JVM caches no classes from directories, and writes target/run.args.
#
# A running supervisor of an earlier release starts this build on its own class path, and keeps copies of only those JARs.
# So each top-level directory stays one JAR, and the manifest of the first lists the current class path, which the JVM
# searches before the outdated libraries.
package_product() (
  run=$home/target/run
  mkdir -p "$run" && cd "$home" || exit
  rm -f "$run/"*.aot
  tr : '\n' <app-desktop/console/target/classpath | grep '\.jar$' | picocli_first >target/libraries.txt || exit
  { printf '%s.jar\n' gateway broker-engine metadata && cat target/libraries.txt; } | class_path_manifest >target/manifest.txt
  write_jar app-desktop --manifest target/manifest.txt && write_jar gateway && write_jar broker-engine && write_jar metadata || exit
  path=$run/app-desktop.jar:$run/gateway.jar:$run/broker-engine.jar:$run/metadata.jar:$(paste -s -d : target/libraries.txt)
  printf -- '-cp\n"%s"\n' "$path" >target/run.args.new
  # A source that was saved during the build is newer than this, and is compiled next time.
  touch -r target/started target/run.args.new
  mv target/run.args.new target/run.args
)

# Orders JARs, one on each line. No AOT cache holds picocli's classes, so each command opens every JAR that precedes them.
picocli_first() {
  awk '/picocli[^\/]*$/ { print; next } { rest = rest $0 "\n" } END { printf "%s", rest }'
}

# Packs the modules below the directory $1; further arguments are options of jar. The file is replaced, not overwritten:
# a program may be running from it.
write_jar() {
  name=$1
  shift
  for module in $(product_modules); do
    case $module/ in "$name"/*) set -- "$@" -C "$module/target/classes" . ;; esac
  done
  "$JAVA_HOME/bin/jar" --create --no-compress --file "target/run/$name.jar.new" "$@" &&
    mv "target/run/$name.jar.new" "target/run/$name.jar"
}

# Converts paths, one on each line, to a Class-Path attribute: percent-encoded URLs in lines of at most 72 bytes.
class_path_manifest() {
  LC_ALL=C awk '
    BEGIN { text = "Class-Path:"; for (i = 1; i < 256; i++) code[sprintf("%c", i)] = i }
    {
      text = text " "
      for (i = 1; i <= length($0); i++) {
        c = substr($0, i, 1)
        text = text (c ~ "[A-Za-z0-9/._-]" ? c : sprintf("%%%02X", code[c]))
      }
    }
    END { for (i = 1; i <= length(text); i += 70) print (i > 1 ? " " : "") substr(text, i, 70) }'
}
