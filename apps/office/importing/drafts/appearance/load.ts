/** Loads and prepares the files that a draft file names. */

import { resolve } from 'node:path'
import { isObject } from '../../../../../core/base/index.ts'
import { type Reporter, throttleProgress } from '../../../base/diagnostics/reporter.ts'
import { ofFile } from '../../../base/error.ts'
import { readInput } from '../../../base/files/read-write.ts'
import { PICTURE_FILE_BYTES_MAX } from './limits.ts'
import { type FileRole, fitsFrame, prepareFile } from './prepare.ts'

/** The prepared files of a draft, by their role and their path as the draft file writes it. */
export type DraftFiles = ReadonlyMap<`${FileRole} ${string}`, Uint8Array>

/** The fields of a draft file below which a file can be named. */
const PARENTS: readonly string[] = ['organiser', 'papers', 'questions', 'answers', 'lists', 'candidates']

/**
 * Matches the paths under which psephos itself saves pictures: the desk's uploads, and the files of a copied
 * election. Encoding them again would lose quality, and a copy could not share its original's pieces.
 */
const SAVED: readonly RegExp[] = [
  /^files\/[\da-f]{24}\.\w+$/,
  /(?:^files\/\d+|\.files)\/(?:logo|question-\d+-answer-\d+)\.\w+$/,
]

/** Loads the files of an election, poll, series or meeting. Paths count from `directory`. */
export async function loadDraftFiles(
  json: unknown,
  directory: string,
  reporter?: Pick<Reporter, 'progress'>,
): Promise<DraftFiles> {
  const files = new Map<`${FileRole} ${string}`, Uint8Array>()
  const named = listNamedFiles(json)
  const tell = reporter && throttleProgress(reporter)
  for (const [i, [role, path]] of named.entries()) {
    if (files.has(`${role} ${path}`)) continue
    tell?.(() => `preparing file ${i + 1} of ${named.length}`, i / named.length)
    const bytes = await readInput(resolve(directory, path), PICTURE_FILE_BYTES_MAX)
    const isPrepared = SAVED.some((saved) => saved.test(path)) && fitsFrame(role, bytes)
    files.set(`${role} ${path}`, isPrepared ? bytes : ofFile(path, await prepareFile(role, bytes)).bytes)
  }
  return files
}

function listNamedFiles(json: unknown): readonly (readonly [FileRole, string])[] {
  if (Array.isArray(json)) return json.flatMap(listNamedFiles)
  if (!isObject(json)) return []
  return Object.entries(json as object).flatMap(([key, value]) => {
    if (key !== 'picture' && key !== 'logo' && key !== 'document')
      return PARENTS.includes(key) ? listNamedFiles(value) : []
    const path: unknown = value?.file ?? value
    return typeof path === 'string' ? [[key, path] as const] : []
  })
}
