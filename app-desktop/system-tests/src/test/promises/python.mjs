// `node python.mjs` installs the Python SDK if necessary, and prints {"program": PATH} or {"reason": TEXT}.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const here = dirname(fileURLToPath(import.meta.url));
const module = join(here, "../../..");

/// The Python that has the SDK, installed once into the build's folder; or the reason why there is none.
export function python() {
  const wanted = join(here, "requirements.txt");
  const version = createHash("sha256").update(readFileSync(wanted)).digest("hex").slice(0, 12);
  const target = join(module, "target");
  const folder = join(target, `python-sdk-${version}`);
  const programIn = (venv) => join(venv, process.platform === "win32" ? "Scripts/python.exe" : "bin/python");
  if (existsSync(programIn(folder))) return { program: programIn(folder) };
  // Test JVMs run side by side, so the environment gets its name only when it is complete.
  mkdirSync(target, { recursive: true });
  const staging = mkdtempSync(`${folder}-`);
  try {
    const steps = [
      ["python3", ["-m", "venv", staging]],
      [programIn(staging), ["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "-r", wanted]],
    ];
    for (const [file, words] of steps) {
      const { status, error, stdout, stderr } = spawnSync(file, words, { encoding: "utf8", timeout: 240000 });
      if (status !== 0) {
        const output = (error?.message ?? stdout + stderr).trim();
        const last = output.split("\n").findLast((line) => /error/i.test(line)) ?? output;
        return { reason: `the Python SDK cannot be installed: ${last.slice(0, 200)}` };
      }
    }
    if (!existsSync(programIn(folder))) {
      rmSync(folder, { recursive: true, force: true }); // its interpreter was uninstalled
      renameSync(staging, folder);
    }
    return { program: programIn(folder) };
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) console.log(JSON.stringify(python()));
