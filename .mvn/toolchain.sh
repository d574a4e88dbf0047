# shellcheck shell=sh
# Shared by ./stationmaster, ./verify and installers/: sourced, never run. Callers set `home` to the checkout.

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
  text="JDK 25 or newer is needed and none was found (JAVA_HOME, PATH and the usual folders): install Temurin 25 from https://adoptium.net, or set JAVA_HOME"
  for word in "$@"; do
    [ "$word" = --json ] && printf '{"event":"error","code":"SM-JDK-MISSING","message":"%s"}\n' "$text"
  done
  echo "$text" >&2
}

# Sets maven to `mvn` of the PATH when it is 3.8.7 or newer, else to the wrapper.
find_maven() {
  maven=$home/mvnw
  found=$(mvn -version 2>/dev/null) || found=
  found=${found#*Apache Maven }
  found=${found%%[!0-9.]*}
  major=${found%%.*}
  rest=${found#*.}
  minor=${rest%%.*}
  patch=${rest#*.}
  [ -n "$found" ] && [ "$((${major:-0} * 1000000 + ${minor:-0} * 1000 + ${patch:-0}))" -ge 3008007 ] && maven=mvn
  # Maven's own libraries make JDK 25 print warnings of no use to anybody.
  MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
  export MAVEN_OPTS
}

# True when a source, a resource or a pom (or a folder: something was deleted) is newer than the last build.
build_is_stale() {
  [ -s "$home/target/run.args" ] || return 0
  [ -n "$(find "$home/pom.xml" "$home"/*/pom.xml "$home"/*/src/main -newer "$home/target/run.args" -print 2>/dev/null | head -n 1)" ]
}

# Writes target/run.args.new, the class path $1 with our classes in JARs: a JVM keeps no archive of classes in folders. A
# JAR is replaced, not written over: a program may be running from it.
write_arguments() {
  mkdir -p "$home/target/run"
  rm -f "$home/target/run/"*.aot
  : >"$home/target/run/java.args"
  path=
  old_ifs=$IFS
  IFS=:
  for entry in $1; do
    if [ -d "$entry" ]; then
      module=${entry%/target/classes}
      jar=$home/target/run/${module##*/}.jar
      "$JAVA_HOME/bin/jar" --create --file "$jar.new" -C "$entry" . || return 1
      mv "$jar.new" "$jar"
      entry=$jar
    fi
    path=$path:$entry
  done
  IFS=$old_ifs
  printf -- '-cp\n"%s"\n' "${path#:}" >"$home/target/run.args.new"
}

# Runs a cluster of three for a moment, with messages, and keeps what its JVMs loaded and learnt in the folder $2: node.aot,
# gateway.aot and, for the console and short commands, stationmaster.aot. Programs that start with them are ready in half
# the time. $1 is the folder of the Java runtime, $3 the class path, $4 the modules with native access: those of the
# rehearsal must be those of the program. $5, if given, names the one function below that is to run.
rehearse() {
  stage=$home/target/rehearsal
  rm -rf "$stage" && mkdir -p "$stage"
  archives=$2
  all_jars=$3
  parts=${5:-rehearse_all}
  # An archive gets no machine code: that would be for this processor, and a package runs on others.
  set -- "$1/bin/java" -XX:+UseSerialGC "--enable-native-access=$4" --sun-misc-unsafe-memory-access=allow \
    -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -Dio.netty.jfr.enabled=false -Xlog:disable -cp "$3"
  "$@" dev.stationmaster.desktop.boot.Launcher \
    up --nodes 3 --ports auto --data "$stage/data" --json >"$stage/cluster" 2>"$stage/cluster.log" </dev/null &
  cluster=$!
  # In the background it does not hear Ctrl-C.
  trap 'kill $cluster 2>/dev/null; exit 130' INT TERM
  rehearsed=1
  await_ready "$stage/cluster" $cluster && "$parts" "$@" && mv "$stage"/*.aot "$archives" && rehearsed=0
  # On Windows a signal would end the supervisor alone.
  "$@" dev.stationmaster.desktop.boot.Launcher down --data "$stage/data" >>"$stage/load" 2>&1 || true
  kill $cluster 2>/dev/null || true
  wait $cluster || true
  trap - INT TERM
  rm -rf "$stage/data"
  return $rehearsed
}

rehearse_all() {
  # To copy these takes a new cluster a moment, to unpack them seconds.
  rm -rf "$archives/postgres-unpacked" && cp -RP "$stage/data/postgres-bin" "$archives/postgres-unpacked"
  rehearse_node "$@" && rehearse_gateway "$@" && rehearse_console "$@"
}

# Waits until the program with the pid $2 has said in the file $1 that it is ready.
await_ready() {
  tries=0
  until grep -q '"ready"' "$1" 2>/dev/null; do
    tries=$((tries + 1))
    [ $tries -le 3000 ] && kill -0 "$2" 2>/dev/null || return 1
    sleep 0.1
  done
}

# The first node is stopped and runs once more by itself, under load: its JVM writes the archive when it ends, which takes
# longer than the cluster waits for a node. It ends when nobody holds its standard input. It goes without the second
# compiler: a node would do all of that work again at once, while it starts.
rehearse_node() {
  "$@" dev.stationmaster.desktop.boot.Launcher node stop 1 --data "$stage/data" >"$stage/load" 2>&1 || return 1
  : >"$stage/hold"
  hold | "$@" -XX:TieredStopAtLevel=3 -XX:AOTCacheOutput="$stage/node.aot" \
    dev.stationmaster.engine.boot.NodeMain --config "$stage/data/run/node-1.json" \
    >"$stage/node" 2>"$stage/node.log" &
  node=$!
  if await_ready "$stage/node" $node; then
    client=$(sed -n 's/.*"id":1,[^}]*"client":"\([^"]*\)".*/\1/p' "$stage/cluster")
    "$@" -XX:TieredStopAtLevel=1 dev.stationmaster.desktop.boot.NodeRehearsal "nats://root:memphis@$client" \
      >>"$stage/load" 2>&1 || true
  fi
  rm "$stage/hold"
  wait $node || true
  [ -s "$stage/node.aot" ]
}

# Lasts as long as the file `hold` and this script. A named pipe would not reach a JVM on Windows.
hold() {
  while [ -e "$stage/hold" ] && kill -0 $$ 2>/dev/null; do sleep 0.2; done
}

# A second gateway of the cluster, on ports of its own; it runs until it has had a first look at brokers and database.
# It goes without the libraries of window, replication and certificates, whose indexes would take 4 MB of its heap.
rehearse_gateway() {
  printf '%s\n' "$all_jars" | tr : '\n' |
    grep -Ev '/(javafx|jfx|controlsfx|atlantafx|ikonli|ratis|bcprov)-[^/]*$' >"$archives/gateway.jars"
  sed -e 's/"rest" *: *[0-9]*/"rest": 0/' -e 's/"api" *: *[0-9]*/"api": 0/' -e 's/"exporter" *: *[0-9]*/"exporter": 0/' \
    "$stage/data/run/gateway.json" >"$stage/gateway.json"
  : >"$stage/hold"
  hold | "$@" -XX:-AOTRecordTraining -XX:AOTCacheOutput="$stage/gateway.aot" -cp "$(paste -s -d : "$archives/gateway.jars")" \
    dev.stationmaster.gateway.boot.GatewayMain --config "$stage/gateway.json" >"$stage/gateway" 2>"$stage/gateway.log" &
  gateway=$!
  await_ready "$stage/gateway" $gateway && sleep 3
  rm "$stage/hold"
  wait $gateway || true
  [ -s "$stage/gateway.aot" ]
}

# Draws without a display, and far from the settings of whoever builds.
rehearse_console() {
  api=$(sed -n 's/.*"api":"\([^"]*\)".*/\1/p' "$stage/cluster")
  env -u XDG_CONFIG_HOME -u XDG_DATA_HOME "$@" -XX:TieredStopAtLevel=1 -XX:AOTCacheOutput="$stage/stationmaster.aot" \
    -Duser.home="$stage" -Dglass.platform=Headless -Dprism.order=sw dev.stationmaster.desktop.boot.Rehearsal \
    "$api" "$stage/store" >"$stage/console.log" 2>&1
  rm -rf "$stage/store"
  [ -s "$stage/stationmaster.aot" ]
}

# Compiles what is stale and writes target/run.args, the class path as an argument file. All output goes to stderr.
build_if_stale() {
  build_is_stale || return 0
  mkdir -p "$home/target"
  until mkdir "$home/target/building" 2>/dev/null; do
    kill -0 "$(cat "$home/target/building/pid" 2>/dev/null || echo $$)" 2>/dev/null || rm -rf "$home/target/building"
    sleep 1
  done
  echo $$ >"$home/target/building/pid"
  trap 'rm -rf "$home/target/building"' EXIT
  if build_is_stale; then
    echo "building Stationmaster (first time: a few minutes, it fetches its libraries)" >&2
    find_maven
    touch "$home/target/started"
    (cd "$home" && "$maven" -q -B -DskipTests compile \
      org.apache.maven.plugins:maven-dependency-plugin:build-classpath \
      -DincludeScope=runtime -Dmdep.outputFile=target/classpath) >&2 || return 1
    write_arguments "$home/app-desktop/target/classes:$(cat "$home/app-desktop/target/classpath")" || return 1
    # A source that was saved while the build ran is newer than this and is built next time.
    touch -r "$home/target/started" "$home/target/run.args.new"
    mv "$home/target/run.args.new" "$home/target/run.args"
    if rehearse "$JAVA_HOME" "$home/target/run" "$(sed -n '2s/"//gp' "$home/target/run.args")" ALL-UNNAMED; then
      printf '"-XX:AOTCache=%s"\n' "$home/target/run/stationmaster.aot" >"$home/target/run/java.args"
    else
      echo "the rehearsal failed, so that programs start slower: see target/rehearsal" >&2
    fi
  fi
  rm -rf "$home/target/building"
  trap - EXIT
}
