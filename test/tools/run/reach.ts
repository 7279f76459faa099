/** Finds the files that a change can reach. */
import { posix } from 'node:path'
import { importsOf, resolveImport } from '../../support/source/architecture-rules.ts'
import { SOURCE_FOLDERS, type SourceFile } from '../../support/source/source-files.ts'

/** Every test depends on these, and on the helpers that they import. */
const SETTINGS = /^(?:package(?:-lock)?\.json|\.mocharc\.json|scripts\/loader.*|test\/support\/[^/]+)$/
/** The tests of the repository's rules read every file. */
const REPOSITORY = 'test/unit/repository/'

/** Returns these paths, and each file that imports one of them, directly or through others. */
export function findImporters(files: readonly SourceFile[], paths: readonly string[]): ReadonlySet<string> {
  const edges = files.flatMap((file) =>
    importsOf(file).map(({ specifier }) => ({ from: file.path, to: resolveImport(file.path, specifier) })),
  )
  // The source imports a language's texts from files that the build writes.
  const importers = Map.groupBy(edges, ({ to }) => (to?.includes('/compiled/') ? 'texts' : to))
  const reached = new Set(paths.map((path) => (/^apps\/locales\/.*\.json$/.test(path) ? 'texts' : path)))
  for (const path of reached) for (const { from } of importers.get(path) ?? []) reached.add(from)
  return reached
}

/**
 * Returns the files that can behave differently after a change of these paths. A file is reached by an import, by
 * the name of a changed file or of its folder, or because it uses the build of a changed product.
 */
export function findReached(files: readonly SourceFile[], changed: readonly string[]): ReadonlySet<string> {
  if (changed.length === 0) return new Set()
  const inTests = changed.filter((path) => !SOURCE_FOLDERS.some((folder) => path.startsWith(`${folder}/`)))
  const isEverything = [...findImporters(files, inTests)].some((path) => SETTINGS.test(path))
  if (isEverything) return new Set(files.map(({ path }) => path))

  const isBuilt = (path: string): boolean =>
    !path.endsWith('.md') && [...SOURCE_FOLDERS, 'scripts'].some((folder) => path.startsWith(`${folder}/`))
  const names = changed.flatMap((path) => {
    const [name, folder] = [posix.basename(path), posix.basename(posix.dirname(path))]
    if (path.endsWith('.ts')) return [`${folder}/${name}`]
    // A test can compute a file's name, and then names only the folder.
    return folder === '.' ? [name] : [name, `${folder}'`, `${folder}/$`, `${folder}/'`]
  })
  if (changed.some(isBuilt)) names.push('dist/', "'dist'")

  const readers = files.filter(
    ({ path, text }) =>
      path.startsWith(REPOSITORY) || (path.startsWith('test/') && names.some((name) => text.includes(name))),
  )
  return findImporters(files, [...changed, ...readers.map(({ path }) => path)])
}
