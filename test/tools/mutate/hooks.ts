/** Node.js' hooks that load some modules from memory, so that no mutant is ever written to the checkout. */
import module, { type InitializeHook, type LoadHook } from 'node:module'

let modules: ReadonlyMap<string, string>

/** Takes the JavaScript of the modules, by URL. */
export const initialize: InitializeHook<ReadonlyMap<string, string>> = (given) => {
  modules = given
}

export const load: LoadHook = (url, context, next) => {
  const source = modules.get(url)
  return source === undefined ? next(url, context) : { format: 'module', source, shortCircuit: true }
}

/** Makes later imports load these modules. The hook must run before that of `scripts/loader.js`. */
export function replaceModules(given: ReadonlyMap<string, string>): void {
  modules = given
  const { registerHooks } = module as { registerHooks?: (hooks: { load: LoadHook }) => void }
  if (registerHooks === undefined) module.register(import.meta.url, { data: given })
  else registerHooks({ load })
}
