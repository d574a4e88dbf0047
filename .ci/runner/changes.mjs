// Selects the tests of ./verify --changed.
import { git, hasName } from "./checkout.mjs";
import { UsageError } from "./options.mjs";

/** @typedef {import("./checkout.mjs").TestClass} TestClass */

const MANUAL_FILE = /^(docs\/|[^/]+\.md$)/;

/**
 * The committed, uncommitted and untracked changes. A moved file is listed under both names.
 * @param {string} [since] by default the upstream branch, or HEAD if there is none
 * @returns {string[]}
 */
export function changedFiles(since) {
  const reference = since ?? (git("rev-parse", "@{upstream}") ? "@{upstream}" : "HEAD");
  const base = git("merge-base", "HEAD", reference)?.trim();
  const tracked = base && git("diff", "--name-only", "--no-renames", "-z", base);
  if (tracked === undefined) throw new UsageError(`Cannot compare with '${reference}': it is not a commit of this checkout`);
  return (tracked + git("ls-files", "--others", "--exclude-standard", "-z")).split("\0").filter(Boolean);
}

/** @param {TestClass[]} all @param {string[]} files @param {import("./checkout.mjs").Dependencies} dependencies */
export function affectedClasses(all, files, dependencies) {
  const changes = files.map((file) => ({ file, owner: [...dependencies.keys()].find((module) => file.startsWith(`${module}/`)) }));
  // The root POM and the scripts can affect anything.
  if (changes.some(({ file, owner }) => !owner && !MANUAL_FILE.test(file))) return all;
  return all.filter((test) => {
    const uses = dependencies.get(test.module);
    const paths = pathsReadBy(test);
    return changes.some(({ file, owner }) => {
      if (paths.some((path) => file.startsWith(path))) return true;
      if (!owner) return /\b(ManualPage|GeneratedPage)\b/.test(test.source);
      return (file.startsWith(`${owner}/src/test/`) ? uses.test : uses.main).includes(owner);
    });
  });
}

/** @param {TestClass} test @returns {string[]} prefixes of the files that a test reads by path */
function pathsReadBy(test) {
  if (hasName(test, "ManualReferencesTest")) return [""];
  if (hasName(test, "ThreeNodeTest")) return ["docs/reference/nats-permissions.md"]; // through permissions.mjs
  return [...test.source.matchAll(/"((?:docs|metadata|gateway|broker-engine|app-desktop)\/[^"]*)"|mainSources\("([^"]+)"/g)].map(
    (match) => match[1] ?? match[2],
  );
}
