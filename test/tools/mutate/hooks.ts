/** Node.js' hooks that load some modules from memory, so that no mutant is ever written to the checkout. */
import type { InitializeHook, LoadHook } from 'node:module'

let modules: ReadonlyMap<string, string>

/** Takes the JavaScript of the modules, by URL. */
export const initialize: InitializeHook<ReadonlyMap<string, string>> = (given) => {
  modules = given
}

export const load: LoadHook = (url, context, next) => {
  const source = modules.get(url)
  return source === undefined ? next(url, context) : { format: 'module', source, shortCircuit: true }
}
