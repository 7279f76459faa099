/**
 * Makes the modules that a process loads in place of the product's, so that it runs with a planted bug. The
 * checkout is never written to.
 *
 * Loading the product takes longer than most convictions. So bugs in the code of agreement share a process:
 * it loads each edited file beside the original, and swaps their exported functions and classes.
 */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'esbuild'
import { ROOT } from '../../../support/source/source-files.ts'
import { editedFiles, readSource } from './copy.ts'
import type { PlantedBug } from './types.ts'

/** JavaScript by URL. */
export type Modules = ReadonlyMap<string, string>

/**
 * Code that can be swapped between two runs. Other modules only call it during a run, and no result of it is
 * kept for the next run.
 */
const SWAPPABLE = /^(consensus\/|node\/(?:consensus|chain\/validators)\/|storage\/last-signed\.ts)/

/** Whether a bug can share a process with other bugs. */
export function isSwappable({ edits }: PlantedBug): boolean {
  return edits.every(({ file }) => SWAPPABLE.test(file))
}

/** Returns the modules of a process that has this bug from its start. */
export function modulesWith(bug: PlantedBug): Modules {
  return new Map([...editedFiles(bug)].map(([file, text]) => [urlOf(file), compile(text)]))
}

/** Returns the modules of a process in which `swapIn` can plant each of these bugs. */
export function swappableModules(bugs: readonly PlantedBug[]): Modules {
  const modules = new Map<string, string>()
  for (const bug of bugs) {
    for (const [file, text] of editedFiles(bug)) {
      modules.set(urlOf(file, bug), compile(text))
      if (!modules.has(urlOf(file))) modules.set(urlOf(file), compile(withSwap(readSource(file))))
    }
  }
  return modules
}

/** Plants a bug in this process, which must have loaded `swappableModules`. Returns a function that undoes it. */
export async function swapIn(bug: PlantedBug): Promise<() => void> {
  const undoes: (() => void)[] = []
  for (const file of new Set(bug.edits.map(({ file }) => file))) {
    const { $swap } = await import(urlOf(file))
    const original = $swap(await import(urlOf(file, bug)))
    undoes.push(() => $swap(original))
  }
  return () => {
    for (const undo of undoes) undo()
  }
}

/** Adds an export that replaces the module's functions and classes, and returns the former ones. */
function withSwap(text: string): string {
  const names = [...text.matchAll(/^export (?:async )?(?:function|class) (\w+)/gm)].map(([, name]) => name)
  const all = `{ ${names.join(', ')} }`
  return `${text}\nexport function $swap(next) { const former = ${all}; (${all} = next); return former }`
}

function urlOf(file: string, bug?: PlantedBug): string {
  return `${pathToFileURL(join(ROOT, file))}${bug === undefined ? '' : `?${bug.name}`}`
}

function compile(text: string): string {
  return transformSync(text, { loader: 'ts', target: 'node26' }).code
}
