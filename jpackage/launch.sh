# shellcheck shell=sh disable=SC2034
# Sourced by the launchers of a checkout and of a package: sets `memory` by the command's first word, `terminal`, and the environment.
case ${1:-} in
  broker | node) memory="-Xmx512m -XX:MaxDirectMemorySize=256m -XX:+ExitOnOutOfMemoryError" ;;
  # The supervisor stays as long as its cluster; a command ends at once.
  up) memory="-Xms12m -Xmx96m" ;;
  # Its own work must not be what it measures.
  bench) memory="-Xmx1g" ;;
  # Left to itself the heap begins with a share of the machine's memory, and all of its young part becomes resident.
  '' | --data* | --api* | --autostart) memory="-Xms128m -Xmx512m" ;;
  *) memory="-Xms12m -Xmx256m" ;;
esac
# A node gets G1 from four cores, unless the user's options name a collector. The supervisor's NodeCollector does the same.
case "${1:-} ${2:-}" in
  'broker '* | 'node run')
    cores=$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 1)
    # Neither program knows a container's CPU limit.
    if [ -r /sys/fs/cgroup/cpu.max ] && read -r quota period </sys/fs/cgroup/cpu.max && [ "$quota" != max ]; then
      [ $((quota / period)) -ge "$cores" ] || cores=$((quota / period))
    fi
    case "${STATIONMASTER_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-} " in
      *-XX:[+-]Use*GC[[:space:]]*) ;;
      *) [ "$cores" -lt 4 ] || memory="$memory -XX:-UseSerialGC -XX:+UseG1GC" ;;
    esac
    ;;
esac
# In a container with a memory limit, a node's heap is half of that. Without a limit, cgroup v1 reports 19 digits.
if [ "${1:-} ${2:-}" = 'node run' ]; then
  for file in /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do
    if [ -r $file ] && read -r limit <$file && [ "$limit" != max ] && [ ${#limit} -lt 16 ]; then
      memory="$memory -Xmx$((limit / 2097152))m"
    fi
  done
fi
# Without a supervisor, this JVM is the node or the gateway.
case "${1:-} ${2:-}" in
  'node run' | 'gateway run') memory="$memory -XX:+ExitOnOutOfMemoryError ${STATIONMASTER_JAVA_OPTIONS:-}" ;;
esac
# A temporary cluster ends with the parent, which may die before the JVM can look, and leaves no file when killed.
case " $* " in
  ' run '* | ' up'*' --temporary '*) memory="$memory -XX:-UsePerfData -Dstationmaster.parent.pid=$PPID" ;;
esac
# The command of `run` gets the caller's values back.
if [ "${1:-}" = run ]; then
  export STATIONMASTER_CALLER_LC_ALL="${LC_ALL:-}" STATIONMASTER_CALLER__JAVA_SR_SIGNUM="${_JAVA_SR_SIGNUM:-}"
fi
# In a locale without letters beyond ASCII, Java would damage what it is told and could not open some folders.
case $(locale charmap 2>/dev/null) in
  ANSI_X3.4-1968 | US-ASCII | 646) export LC_ALL=C.UTF-8 ;;
  # Minimal systems have no `locale` program.
  '') case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in C | POSIX) export LC_ALL=C.UTF-8 ;; esac ;;
esac
# Payloads are escaped on a terminal. Java detects one only when standard input is a terminal too.
terminal=
if [ -t 1 ]; then terminal=-Dstationmaster.stdout.terminal=true; fi
# SIGUSR2 sends a broker's clients elsewhere: the JVM gets another signal to stop its threads with.
export _JAVA_SR_SIGNUM=30
