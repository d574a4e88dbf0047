# Converts the `sh` blocks of docs/tutorial.md into a script for `sh -e` that fails unless each block prints the lines of the `text`
# block after it. So that speed does not matter, a query is repeated, and `consume --count` waits longer.
BEGIN {
  print "shows() {"
  print "  for _ in $(seq 60); do"
  print "    ! grep -qF -e \"$1\" block.out || return 0"
  print "    $is_query || break"
  print "    sleep 1 && { block >block.out 2>&1 || true; }"
  print "  done"
  print "  echo \"The tutorial shows '$1', but the output is: $(cat block.out)\" >&2 && return 1"
  print "}"
}
/^```(sh|text)$/ { language = substr($0, 4); is_query = "false"; if (language == "sh") print "block() {"; next }
/^```$/ {
  if (language == "sh") print "true; }\nis_query=" is_query "\nblock >block.out 2>&1 || $is_query || { cat block.out >&2; exit 1; }"
  language = ""
}
language == "sh" {
  if (/^stationmaster (group info|dls ls) /) is_query = "true"
  print "{ " $0 (/ consume .*--count / ? " --wait 1m" : "") "; } &&"
}
language == "text" { print "shows '" $0 "'" }
