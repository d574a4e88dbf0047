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
  text="JDK 25 or newer not found in JAVA_HOME, PATH or the standard locations. Install Temurin 25 from https://adoptium.net, or set JAVA_HOME"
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
  # A build is too short for C2 to pay off. Maven's own libraries would make JDK 25 print warnings.
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
  export MAVEN_OPTS
}

# Runs a cluster of three for a moment, with messages, and keeps what its JVMs loaded and learnt in the folder $2: node.aot,
# gateway.aot, supervisor.aot, cli.aot and the console's stationmaster.aot. Programs that start with them are ready in half
# the time. $1 is the folder of the Java runtime, $3 the class path, $4 the modules with native access: those of the
# rehearsal must be those of the program. $5, if given, names the one function below that is to run.
rehearse() {
  stage=$home/target/rehearsal
  rm -rf "$stage" && mkdir -p "$stage"
  archives=$2
  parts=${5:-rehearse_all}
  # An archive gets no machine code: that would be for this processor, and a package runs on others.
  set -- "$1/bin/java" -XX:+UseSerialGC "--enable-native-access=$4" --sun-misc-unsafe-memory-access=allow \
    -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -Dio.netty.jfr.enabled=false -Xlog:disable -cp "$3"
  supervisor_cache=
  [ "$parts" != rehearse_all ] || supervisor_cache=$stage/supervisor.aot
  STATIONMASTER_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 "$@" -XX:TieredStopAtLevel=1 \
    ${supervisor_cache:+-XX:-AOTRecordTraining "-XX:AOTCacheOutput=$supervisor_cache"} dev.stationmaster.desktop.boot.Launcher \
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
  # The supervisor writes its cache when it exits.
  if [ $rehearsed = 0 ] && [ -n "$supervisor_cache" ]; then mv "$supervisor_cache" "$archives" || rehearsed=1; fi
  rm -rf "$stage/data"
  return $rehearsed
}

rehearse_all() {
  # To copy these takes a new cluster a moment, to unpack them seconds.
  rm -rf "$archives/postgres-unpacked" && cp -RP "$stage/data/postgres-bin" "$archives/postgres-unpacked"
  rehearse_commands "$@" && rehearse_node "$@" && rehearse_gateway "$@" && rehearse_console "$@"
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

rehearse_commands() {
  "$@" -XX:TieredStopAtLevel=1 -XX:-AOTRecordTraining -XX:AOTCacheOutput="$stage/cli.aot" \
    dev.stationmaster.desktop.boot.CommandTrainingMain "$stage/data" >"$stage/commands.log" 2>&1 </dev/null &&
    [ -s "$stage/cli.aot" ]
}

# The first node is stopped and runs once more by itself, under load: its JVM writes the archive when it ends, which takes
# longer than the cluster waits for a node. It ends when nobody holds its standard input. It goes without the second
# compiler: a node would do all of that work again at once, while it starts.
rehearse_node() {
  "$@" dev.stationmaster.desktop.boot.Launcher node stop 1 --data "$stage/data" >"$stage/load" 2>&1 || return 1
  : >"$stage/hold"
  hold | STATIONMASTER_LOGIN_TIMEOUT_MS=30000 "$@" -XX:TieredStopAtLevel=3 -XX:AOTCacheOutput="$stage/node.aot" \
    dev.stationmaster.desktop.boot.NodeTrainingMain "$stage/data/run/node-1.json" "$stage/data/bare" \
    >"$stage/node" 2>"$stage/node.log" &
  node=$!
  if await_ready "$stage/node" $node; then
    client=$(sed -n 's/.*"id":1,[^}]*"client":"\([^"]*\)".*/\1/p' "$stage/cluster")
    "$@" -XX:TieredStopAtLevel=1 dev.stationmaster.desktop.boot.NodeRehearsal "nats://root:memphis@$client" \
      >>"$stage/load" 2>&1 ||
      echo "The training load failed, so brokers will warm up more slowly; see target/rehearsal/load" >&2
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
rehearse_gateway() {
  sed -e 's/"rest" *: *[0-9]*/"rest": 0/' -e 's/"api" *: *[0-9]*/"api": 0/' -e 's/"exporter" *: *[0-9]*/"exporter": 0/' \
    "$stage/data/run/gateway.json" >"$stage/gateway.json"
  : >"$stage/hold"
  hold | "$@" -XX:-AOTRecordTraining -XX:AOTCacheOutput="$stage/gateway.aot" \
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
  env -u XDG_CONFIG_HOME -u XDG_DATA_HOME -u XDG_STATE_HOME "$@" -XX:TieredStopAtLevel=1 -XX:AOTCacheOutput="$stage/stationmaster.aot" \
    -Duser.home="$stage" -Dglass.platform=Headless -Dprism.order=sw dev.stationmaster.desktop.boot.Rehearsal \
    "$api" "$stage/store" >"$stage/console.log" 2>&1
  rm -rf "$stage/store"
  [ -s "$stage/stationmaster.aot" ]
}

# shellcheck source=.mvn/build.sh
. "$home/.mvn/build.sh"
