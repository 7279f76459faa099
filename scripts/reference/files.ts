/** Generates the reference from the source. No file depends on the machine or on the version of Node.js. */
import { commandsPage } from './commands.ts'
import { withCompiler } from './compiler.ts'
import { draftSchema, draftsPage } from './drafts.ts'
import { httpPage } from './http.ts'
import { libraryPage } from './library.ts'
import { limitsPage } from './limits.ts'
import { metricsPage } from './metrics.ts'
import { openApi, withOpenEnums } from './openapi.ts'
import { rejectionsPage } from './rejections.ts'
import { nodeSchema, settingsPage } from './settings.ts'

/** Returns the text of each generated file, by its path in the checkout. */
export async function referenceFiles(): Promise<ReadonlyMap<string, string>> {
  const files = {
    'commands.md': commandsPage(),
    'settings.md': settingsPage(),
    'node.schema.json': json(nodeSchema()),
    'draft.schema.json': json(draftSchema()),
    'drafts.md': draftsPage(draftSchema()),
    'metrics.md': await metricsPage(),
    ...withCompiler((compiler) => {
      const api = openApi(compiler)
      return {
        'library.md': libraryPage(compiler),
        'openapi.json': json(withOpenEnums(api)),
        'http.md': httpPage(api),
      }
    }),
  }
  return new Map(Object.entries(files).map(([name, text]) => [`docs/reference/${name}`, text]))
    .set('docs/specification/limits.md', limitsPage())
    .set('docs/specification/refusals.md', rejectionsPage())
}

function json(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`
}
