// The last result of each part of the long run. The file is tracked, so that it is shared with the code that it describes.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { classesNaming, classOfFile, declaresTests, git, HOME, readModules, readTestSources } from "./checkout.mjs";
import { PARTS, PARTS_BY_PATH, partsOf } from "./parts.mjs";

/**
 * @typedef {import("./parts.mjs").Part} Part
 * @typedef {object} Result
 * @property {boolean} passed
 * @property {string} commit ends in "+" if the part's inputs had uncommitted changes
 * @property {string} time the end of the run in UTC, to the minute
 * @property {number} minutes
 * @typedef {Map<string, Result>} Results by the name of the part
 */

const RESULTS_PATH = ".ci/long-results.txt";
const HEADER = "# The last result of each part of the long run, written by ./verify. A + marks inputs with uncommitted changes.";
const LINE = /^(\S+) +(passed|FAILED) +(\S+) +(\S+) +([\d.]+) min$/;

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

/** @param {string} name of a part @returns {string | undefined} the commit of its last result, if that commit itself passed */
export function lastPass(name, results = readResults()) {
  const result = results.get(name);
  return result?.passed && !result.commit.endsWith("+") ? result.commit : undefined;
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

/** @param {Part} part @returns {string} the commit for a result of the working tree as it is now */
export function currentCommit({ inputs }) {
  const commit = git("rev-parse", "--short=8", "HEAD")?.trim() ?? "unknown";
  return git("status", "--porcelain", "--", ...inputs) === "" ? commit : `${commit}+`;
}

/** Whether nothing that affects a part has changed since a result's commit. @param {string} commit @param {Part} part */
function isCurrent(commit, part) {
  if ([commit, currentCommit(part)].some((name) => name.endsWith("+"))) return false;
  const changed = git("diff", "--name-only", "--no-renames", commit, "--", ...part.inputs);
  return changed !== undefined && !changed.split("\n").some((file) => file !== "" && affects(file, part));
}

/**
 * A test class affects only the parts that run it or a class that names it. A part's commands may use any test class.
 * @param {string} file one of the part's inputs @param {Part} part
 */
export function affects(file, part) {
  const onlyUsers = PARTS_BY_PATH.find(([path]) => file.startsWith(path))?.[1];
  if (onlyUsers) return onlyUsers.includes(part.name);
  if (part.commands) return true;
  if (!/\/src\/test\/java\/.*Test\.java$/.test(file)) return true;
  const sources = readModules().flatMap(readTestSources);
  const changed = sources.find(({ name }) => name === classOfFile(file));
  if (!changed || !declaresTests(changed)) return true;
  const users = classesNaming(sources, [changed.name]).add(changed.name);
  return sources.some((test) => users.has(test.name) && partsOf(test).includes(part));
}

/**
 * The parts that have not passed on this code: first those that failed, then those without a result, then the oldest.
 * @param {Results} results @param {(commit: string, part: Part) => boolean} [isThisCode] @returns {Part[]}
 */
export function dueParts(results, isThisCode = isCurrent) {
  /** @param {Part} part */
  const order = ({ name }) => {
    const result = results.get(name);
    return result ? `${result.passed ? 3 : 1} ${result.time}` : "2";
  };
  return PARTS.filter((part) => {
    const result = results.get(part.name);
    return !(result?.passed && isThisCode(result.commit, part));
  }).sort((a, b) => order(a).localeCompare(order(b)));
}

/**
 * Whether a part may start. Only a pass tells how long it takes; without one, it starts while any time is left.
 * @param {Result | undefined} last @param {number} minutesLeft
 */
export const fitsInto = (last, minutesLeft) => minutesLeft > (last?.passed ? last.minutes : 0);
