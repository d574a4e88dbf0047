# Stops the clusters and closes the consoles that run from this installation: Windows replaces no file that is in use.
$folder = Split-Path $PSScriptRoot
$ours = Get-CimInstance Win32_Process |
    Where-Object { $_.ExecutablePath -and $_.ExecutablePath.StartsWith("$folder\", 'OrdinalIgnoreCase') }

# Nodes and gateways name their data directory.
$ours | ForEach-Object { if ($_.CommandLine -match '--config "?(.+)\\run\\[^\\]+\.json') { $Matches[1] } } |
    Sort-Object -Unique |
    ForEach-Object { & "$folder\stationmaster.exe" down --data $_ }

$left = $ours | ForEach-Object { Get-Process -Id $_.ProcessId -ErrorAction SilentlyContinue }
if ($left) {
    # A console in the tray has no window to close, and an open window would ask a question.
    & "$folder\stationmaster.exe" --quit
    $left | Wait-Process -Timeout 30 -ErrorAction SilentlyContinue
}
