// Reads the modules, test classes and class paths of this checkout.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { delimiter, join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";

export const HOME = resolve(fileURLToPath(import.meta.url), "../../..");

/**
 * @typedef {{ module: string, name: string, source: string }} TestClass
 * @typedef {Map<string, { main: string[], test: string[] }>} Dependencies for each module, the modules whose main and test
 *   classes its tests use, including itself
 */

/** @returns {string[]} the directories of the Maven modules */
export function readModules() {
  return [...readFileSync(join(HOME, "pom.xml"), "utf8").matchAll(/<module>(.*)<\/module>/g)].map((match) => match[1]);
}

/** The classes in a module's test sources, helpers included. @param {string} module @returns {TestClass[]} */
export function readTestSources(module) {
  const sources = join(HOME, module, "src", "test", "java");
  return (existsSync(sources) ? readdirSync(sources, { recursive: true, encoding: "utf8" }) : [])
    .filter((file) => file.endsWith(".java"))
    .map((file) => ({ module, name: file.slice(0, -".java".length).split(sep).join("."), source: readFileSync(join(sources, file), "utf8") }));
}

/**
 * The classes that declare tests, found in the sources so that a class without a result is noticed.
 * @param {string} module @returns {TestClass[]}
 */
export function readTestClasses(module) {
  return readTestSources(module).filter(
    ({ name, source }) => name.endsWith("Test") && /^\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory)\b|\bextends \w+Test\b/m.test(source),
  );
}

/** @param {TestClass} test @param {string} name a class name, with or without packages */
export const hasName = (test, name) => `.${test.name}`.endsWith(`.${name}`);

/** The test class path that Maven resolved in the last build. @param {string} module @returns {string[]} */
export function readClassPath(module) {
  const target = join(HOME, module, "target");
  const dependencies = readFileSync(join(target, "test-dependencies.classpath"), "utf8").trim().split(delimiter);
  return [join(target, "test-classes"), join(target, "classes"), ...dependencies];
}

/** @param {string[]} modules @returns {Dependencies} */
export function readDependencies(modules) {
  return new Map(
    modules.map((module) => {
      const classPath = readClassPath(module);
      const [main, test] = ["classes", "test-classes"].map((output) =>
        modules.filter((other) => classPath.includes(join(HOME, other, "target", output))),
      );
      return [module, { main, test }];
    }),
  );
}

/** @param {string[]} args @returns {string | undefined} the output, unless git failed */
export function git(...args) {
  const result = spawnSync("git", args, { cwd: HOME, encoding: "utf8", maxBuffer: Infinity });
  return result.status === 0 ? result.stdout : undefined;
}

/** The same commit always gets the same generated input; a source archive without history gets a fixed seed. */
export function seedOfCommit() {
  return String(parseInt((git("rev-parse", "HEAD") ?? "1").slice(0, 8), 16));
}
