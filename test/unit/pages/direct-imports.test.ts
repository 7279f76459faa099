import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { directImports } from '../../../scripts/build/direct-imports.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

const MODULES = {
  'index.ts': "export * from './a.ts'\nexport { b as c, type T } from './b.ts'\nexport const own = 1",
  'effect.ts': "import './b.ts'\nexport { a } from './a.ts'",
  'a.ts': 'export function a() {}\nexport const own = 2',
  'b.ts': 'export class b {}',
}

const rewritten = (source: string): Promise<string> =>
  inTemporaryDirectory(async (directory) => {
    for (const [name, text] of Object.entries(MODULES)) writeFileSync(join(directory, name), text)
    return directImports()(join(directory, 'main.ts'), source)
  })

describe("the imports of the voters' page", () => {
  it('name the module that defines each value', async () => {
    assert.equal(
      await rewritten("import {\n  a,\n  c as d,\n  own,\n  type T,\n} from './index.ts'"),
      "import { a as a } from './a.ts';import { b as d } from './b.ts';import { own as own } from './index.ts';",
    )
  })

  it('skip no module that imports another for its effect', async () => {
    assert.equal(await rewritten("import { a } from './effect.ts'"), "import { a as a } from './effect.ts';")
  })
})
