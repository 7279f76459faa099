/** Reads the project's own files, for tests that check them. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { type SourceText, sourceText } from './source-text.ts'

/** The directory of the checkout. */
export const ROOT: string = join(import.meta.dirname, '../../..')

/** The folders of the product. */
export const SOURCE_FOLDERS = [
  'core/base',
  'core/crypto',
  'core/election',
  'core/ledger',
  'consensus',
  'storage',
  'network',
  'client',
  'node',
  'apps/locales',
  'apps/pages',
  'apps/office',
  'apps/enrolment',
  'apps/desk',
  'apps/cli',
] as const

/** A folder of the product. */
export type SourceFolder = (typeof SOURCE_FOLDERS)[number]

/** A file. Its path is relative to the checkout, with slashes. */
export interface SourceFile extends SourceText {
  readonly path: string
}

/** Creates a source file for a test. */
export function aSourceFile(path: string, text: string): SourceFile {
  return { path, ...sourceText(text) }
}

/** Whether a file is AssemblyScript, which looks like TypeScript, or a compiled translation. */
function isCompiledApart(path: string): boolean {
  return /^(?:core\/crypto\/kernel\/assembly|apps\/locales\/compiled|client\/compiled)\//.test(path)
}

/** Files that this process has read. */
const known = new Map<string, SourceFile>()

/** Returns the TypeScript files in some folders, in order. */
export function sourceFiles(folders: readonly string[]): readonly SourceFile[] {
  return folders
    .flatMap((folder) => filesBelow(folder))
    .filter((path) => path.endsWith('.ts') && !isCompiledApart(path))
    .map((path) => {
      const file = known.get(path) ?? aSourceFile(path, readFileSync(join(ROOT, path), 'utf8'))
      known.set(path, file)
      return file
    })
}

/** Returns the paths of all files in a folder; none if the folder does not exist. */
export function filesBelow(folder: string): readonly string[] {
  try {
    return readdirSync(join(ROOT, folder), { withFileTypes: true, recursive: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)).split(sep).join('/'))
      .sort()
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return []
    throw error
  }
}
