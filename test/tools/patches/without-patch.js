/**
 * Switches off one patch to libp2p in a run of mocha: `--require` this file. PSEPHOS_WITHOUT has the patch's
 * file, its function, and the code with which that function then begins.
 */
import module from 'node:module'
import { isMainThread } from 'node:worker_threads'

if (module.registerHooks)
  module.registerHooks({ load: (url, context, next) => withoutPatch(url, next(url, context)) })
else if (isMainThread) module.register(import.meta.url)

export async function load(url, context, next) {
  return withoutPatch(url, await next(url, context))
}

function withoutPatch(url, loaded) {
  const { file, name, code } = JSON.parse(process.env.PSEPHOS_WITHOUT)
  if (!url.endsWith(`/network/patches/${file}`)) return loaded
  const head = new RegExp(`function ${name}\\(.*\\) \\{\\n`)
  if (!head.test(loaded.source)) throw new Error(`${file} has no function ${name}`)
  return { ...loaded, source: loaded.source.replace(head, (found) => `${found}${code};`) }
}
