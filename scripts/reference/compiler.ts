/** Asks TypeScript for types and their comments. Its API may change, so package.json pins the version. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { API, type Checker, type Symbol as Name, type Type } from 'typescript/sync'
import { ROOT } from '../build/settings.ts'

/** The product without its tests, which would take as long again to read. */
const PROJECT = join(ROOT, 'scripts/reference/tsconfig.json')

export interface TypeCompiler {
  readonly checker: Checker
  /** Lists the exports of a source file, whose path is relative to the checkout. */
  exportsOf(file: string): readonly Name[]
  /** Returns a type that a source file declares and exports. */
  typeOf(file: string, name: string): Type
}

/** Runs the compiler's process until `use` returns. */
export function withCompiler<T>(use: (compiler: TypeCompiler) => T): T {
  const api = new API({ cwd: ROOT })
  try {
    const [project] = api.createSnapshot({ openProjects: [PROJECT] }).getProjects()
    const { program, checker } = project ?? assert.fail('tsconfig.json cannot be read')
    const exportsOf = (file: string): readonly Name[] => {
      const source = program.getSourceFile(join(ROOT, file)) ?? assert.fail(`there is no ${file}`)
      return checker.getExportsOfModule(checker.getSymbolAtLocation(source)!)
    }
    const typeOf = (file: string, name: string): Type =>
      checker.getDeclaredTypeOfSymbol(
        exportsOf(file).find((one) => one.name === name) ?? assert.fail(`${file} exports no ${name}`),
      )
    return use({ checker, exportsOf, typeOf })
  } finally {
    api.close()
  }
}
