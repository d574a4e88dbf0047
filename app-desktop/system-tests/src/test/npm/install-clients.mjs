// Installs the npm clients and the Python SDK that the tests use, unless they are current. Maven and ./verify run it.
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { python } from "../promises/python.mjs";

const lock = new URL("package-lock.json", import.meta.url);
const installed = new URL("node_modules/installed.json", import.meta.url);

if (!existsSync(installed) || !readFileSync(installed).equals(readFileSync(lock))) {
  // On Windows npm is a batch file, which needs a shell.
  const npm = spawnSync("npm ci --ignore-scripts --no-audit --no-fund --loglevel=error", {
    cwd: new URL(".", import.meta.url),
    shell: true,
    stdio: "inherit",
  });
  if (npm.status !== 0) process.exit(1);
  copyFileSync(lock, installed);
}

// Without the Python SDK, its tests are skipped.
const { reason } = python();
if (reason) console.error(reason);
