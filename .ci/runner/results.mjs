// The last result of each part of the long run. The file is tracked, so that it is shared with the code that it describes.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { git, HOME } from "./checkout.mjs";
import { PARTS } from "./parts.mjs";

/**
 * @typedef {import("./parts.mjs").Part} Part
 * @typedef {object} Result
 * @property {boolean} passed
 * @property {string} commit ends in "+" if the checkout had uncommitted changes
 * @property {string} time the end of the run in UTC, to the minute
 * @property {number} minutes
 * @typedef {Map<string, Result>} Results by the name of the part
 */

const RESULTS_PATH = ".ci/long-results.txt";
const HEADER = "# The last result of each part of the long run, written by ./verify. A + marks a checkout with uncommitted changes.";
const LINE = /^(\S+) +(passed|FAILED) +(\S+) +(\S+) +([\d.]+) min$/;
const OTHER_FILES = ["--", ".", `:!${RESULTS_PATH}`];

/** @param {string} [file] @returns {Results} */
export function readResults(file = join(HOME, RESULTS_PATH)) {
  const lines = existsSync(file) ? readFileSync(file, "utf8").split(/\r?\n/) : [];
  return new Map(
    lines
      .map((line) => LINE.exec(line))
      .filter((match) => match !== null)
      .map(([, name, result, commit, time, minutes]) => [name, { passed: result === "passed", commit, time, minutes: Number(minutes) }]),
  );
}

/** Replaces the line of one part. @param {Part} part @param {Result} result @param {string} [file] */
export function writeResult(part, result, file = join(HOME, RESULTS_PATH)) {
  const results = readResults(file).set(part.name, result);
  writeFileSync(file, [HEADER, ...PARTS.map(({ name }) => formatResult(name, results.get(name))), ""].join("\n"));
}

/** @param {string} name @param {Result | undefined} result */
export function formatResult(name, result) {
  if (!result) return `${name.padEnd(16)} no result`;
  const { passed, commit, time, minutes } = result;
  return `${name.padEnd(16)} ${passed ? "passed" : "FAILED"}  ${commit.padEnd(9)}  ${time}  ${minutes.toFixed(1).padStart(5)} min`;
}

/** @returns {string} the commit for a result of the working tree as it is now */
export function currentCommit() {
  const commit = git("rev-parse", "--short=8", "HEAD")?.trim() ?? "unknown";
  return git("status", "--porcelain", ...OTHER_FILES) === "" ? commit : `${commit}+`;
}

/** Whether the working tree equals a result's commit, apart from the results. @param {string} commit */
const isCurrent = (commit) => ![commit, currentCommit()].some((name) => name.endsWith("+")) && git("diff", "--quiet", commit, ...OTHER_FILES) !== undefined;

/**
 * The parts that have not passed on this code: first those that failed, then those without a result, then the oldest.
 * @param {Results} results @param {(commit: string) => boolean} [isThisCode] @returns {Part[]}
 */
export function dueParts(results, isThisCode = isCurrent) {
  /** @param {Part} part */
  const order = ({ name }) => {
    const result = results.get(name);
    return result ? `${result.passed ? 3 : 1} ${result.time}` : "2";
  };
  return PARTS.filter(({ name }) => {
    const result = results.get(name);
    return !(result?.passed && isThisCode(result.commit));
  }).sort((a, b) => order(a).localeCompare(order(b)));
}

/**
 * Whether a part may start. Only a pass tells how long it takes; without one, it starts while any time is left.
 * @param {Result | undefined} last @param {number} minutesLeft
 */
export const fitsInto = (last, minutesLeft) => minutesLeft > (last?.passed ? last.minutes : 0);
