import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const here = dirname(fileURLToPath(import.meta.url));
const module = join(here, "../../..");

/// The Python that has the SDK, installed once into the build's folder; or the reason why there is none.
export function python() {
  const wanted = join(here, "requirements.txt");
  const version = createHash("sha256").update(readFileSync(wanted)).digest("hex").slice(0, 12);
  const folder = join(module, "target", `python-${version}`);
  const program = join(folder, process.platform === "win32" ? "Scripts/python.exe" : "bin/python");
  if (existsSync(join(folder, "complete"))) return { program };
  const steps = [
    ["python3", ["-m", "venv", "--clear", folder]],
    [program, ["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "-r", wanted]],
  ];
  for (const [file, words] of steps) {
    const { status, error, stderr } = spawnSync(file, words, { encoding: "utf8", timeout: 240000 });
    if (status !== 0) {
      const last = (error?.message ?? stderr).trim().split("\n").findLast((line) => /error/i.test(line)) ?? error?.message ?? stderr.trim();
      return { reason: `the Python SDK cannot be installed: ${last.slice(0, 200)}` };
    }
  }
  writeFileSync(join(folder, "complete"), "");
  return { program };
}
