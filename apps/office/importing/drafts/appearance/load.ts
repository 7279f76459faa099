/** Loads and prepares the files that a draft file names. */

import { resolve } from 'node:path'
import { utf8 } from '../../../../../core/base/bytes.ts'
import { sumOf } from '../../../../../core/base/collections.ts'
import { isObject } from '../../../../../core/base/unknown.ts'
import { MAX_BOOKLET_BYTES } from '../../../../../core/election/rules/limits.ts'
import { type Reporter, throttleProgress } from '../../../base/diagnostics/reporter.ts'
import { ofFile } from '../../../base/error.ts'
import { readInput } from '../../../base/files/read-write.ts'
import {
  FRAMES,
  PICTURE_FILE_BYTES_MAX,
  type PictureFrame,
  PROJECT_BYTES_MIN,
  PROJECT_FRAME,
} from './limits.ts'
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
  const named = listNamedFiles(json, Object(json).translations)
  const tell = reporter && throttleProgress(reporter)
  for (const [i, { role, path, frame }] of named.entries()) {
    const key = `${role} ${path}` as const
    if (files.has(key)) continue
    tell?.(() => `preparing file ${i + 1} of ${named.length}`, i / named.length)
    const bytes = await readInput(resolve(directory, path), PICTURE_FILE_BYTES_MAX)
    const isPrepared =
      SAVED.some((saved) => saved.test(path)) && fitsFrame(role, bytes, frame && PROJECT_FRAME)
    files.set(key, isPrepared ? bytes : ofFile(path, await prepareFile(role, bytes, frame)).bytes)
  }
  return files
}

/** Returns the frame in which the pictures of all projects among these written questions fit into one booklet. */
export function findProjectFrame(questions: readonly unknown[], translations: unknown): PictureFrame {
  const projects = sumOf(questions.filter(isBudget), (budget) => Object(budget).answers?.length ?? 0)
  const others = listNamedFiles(questions.filter((question) => !isBudget(question))).length
  const texts = utf8(JSON.stringify([questions, translations])).length
  const room = MAX_BOOKLET_BYTES - texts - others * FRAMES.picture.bytes
  const bytes = Math.max(PROJECT_BYTES_MIN, Math.floor(room / projects / 100) * 100)
  return { ...PROJECT_FRAME, bytes: Math.min(bytes, PROJECT_FRAME.bytes) }
}

function isBudget(question: unknown): boolean {
  return isObject(question) && 'budget' in question
}

interface NamedFile {
  readonly role: FileRole
  readonly path: string
  /** Set for the picture of a project. */
  readonly frame?: PictureFrame
}

function listNamedFiles(json: unknown, translations?: unknown): readonly NamedFile[] {
  if (Array.isArray(json))
    return json.flatMap((part) => {
      const frame = isBudget(part) && findProjectFrame(json, translations)
      return listNamedFiles(part, translations).map((file) => (frame ? { ...file, frame } : file))
    })
  if (!isObject(json)) return []
  return Object.entries(json as object).flatMap(([key, value]) => {
    if (key !== 'picture' && key !== 'logo' && key !== 'document')
      return PARENTS.includes(key) ? listNamedFiles(value, translations) : []
    const path: unknown = value?.file ?? value
    return typeof path === 'string' ? [{ role: key, path }] : []
  })
}
