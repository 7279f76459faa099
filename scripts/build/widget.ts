/** Generates the modules of `<psephos-result>`: a loader, and the texts of each language. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'esbuild'
import { LANGUAGES } from '../../apps/locales/languages.ts'
import { compileMessages } from './messages.ts'
import { ROOT } from './settings.ts'

const TAGS = Object.keys(LANGUAGES)
/** The parts of `WidgetTexts`. */
const PARTS = ['acts', 'causes', 'changes', 'counting', 'custody', 'results', 'rules', 'verdict']

/**
 * Leaves out the parts that only the observers' page loads: its drawer, its texts and the kernels. esbuild would keep
 * all that they use, although the calls that load them are dead code here.
 */
export const WITHOUT_DEAD_PARTS: Plugin = {
  name: 'without-dead-parts',
  setup: ({ onResolve, onEnd }) => {
    onResolve({ filter: /\/(?:drawer\.ts|[a-z]{2,3}\.ts|select-build\.ts|secrets\.json)$/ }, ({ kind }) =>
      kind === 'dynamic-import' ? { path: 'dead:part', external: true } : undefined,
    )
    onEnd(({ outputFiles = [] }) => {
      const isLoaded = outputFiles.some(({ text }) => text.includes('dead:part'))
      return { errors: isLoaded ? [{ text: 'the widget loads a part that this plugin leaves out' }] : [] }
    })
  },
}

/** Returns the plugin that resolves `widget:loader`. It leaves out each text whose key the code never names. */
export function widgetModules(main: string, code: string): Plugin {
  const words = new Set(code.match(/\w+/g))
  const readPart = (tag: string, part: string): object => {
    const all = JSON.parse(readFileSync(join(ROOT, 'apps/locales', tag, `${part}.json`), 'utf8'))
    return { ...Object.fromEntries(Object.entries(all).filter(([key]) => words.has(key))), tag }
  }
  const files = TAGS.map((tag) => {
    const json = Object.fromEntries(PARTS.map((part) => [part, readPart(tag, part)]))
    return [tag, [{ path: tag, json }]]
  })

  // A page names the loader at two nodes. The second one loads the code only if the first one fails to.
  const loader = `
const texts = { ${TAGS.map((tag) => `${tag}: () => import('widget:${tag}')`)} }
const load = () => import('./${main}').then(({ defineElement }) => defineElement(texts))
globalThis.psephosResult = globalThis.psephosResult?.catch(load) ?? load()`
  const modules: Record<string, string> = { ...compileMessages(Object.fromEntries(files)).code, loader }
  return {
    name: 'widget-modules',
    setup: ({ onResolve, onLoad }) => {
      onResolve({ filter: /^\.\/widget-/ }, () => ({ external: true }))
      onResolve({ filter: /^widget:/ }, ({ path }) => ({ path: path.slice(7), namespace: 'widget' }))
      onLoad({ filter: /./, namespace: 'widget' }, ({ path }) => ({ contents: modules[path]!, loader: 'ts' }))
    },
  }
}
