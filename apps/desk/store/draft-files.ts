/**
 * Keeps the logo, the pictures and the documents of a draft in `files/` beside it. Each file is named by its
 * hash, and only the prepared copy of a picture is stored.
 */
import { extname, join, resolve } from 'node:path'
import { present } from '../../../core/base/present.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import { makePrivateDirectory, readInput, replaceFile } from '../../office/base/files/read-write.ts'
import { PICTURE_FILE_BYTES_MAX } from '../../office/importing/drafts/appearance/limits.ts'
import { type DraftFiles, loadDraftFiles } from '../../office/importing/drafts/appearance/load.ts'
import { answersOf, type DraftAnswer, type DraftContent, type DraftOrganiser, withAnswers } from './draft.ts'

export const FILES = 'files'

/** Stores a file, and returns its path from `directory`. */
export async function storeFile(directory: string, bytes: Uint8Array, ending: string): Promise<string> {
  const path = `${FILES}/${sha256Hex(bytes).slice(0, 24)}${ending}`
  await makePrivateDirectory(join(directory, FILES))
  await replaceFile(join(directory, path), bytes, 0o600)
  return path
}

/** Loads files for a form. Returns none if one is lost, so that the clerk can still replace it. */
export function loadFormFiles(draft: Partial<DraftContent>, directory: string): Promise<DraftFiles> {
  return loadDraftFiles(draft, directory).catch(() => new Map())
}

/** The directories between which files are copied. */
interface Route {
  readonly from: string
  readonly to: string
}

async function carryFile(path: string, { from, to }: Route): Promise<string> {
  return storeFile(to, await readInput(resolve(from, path), PICTURE_FILE_BYTES_MAX), extname(path))
}

/** Copies the logo, and returns the organiser with its new path. */
export async function carryOrganiser(
  organiser: DraftOrganiser | undefined,
  route: Route,
): Promise<DraftOrganiser | undefined> {
  return organiser?.logo === undefined
    ? organiser
    : { ...organiser, logo: await carryFile(organiser.logo, route) }
}

/** Copies all files of a draft, and returns the draft with their new paths. */
export async function carryFiles(draft: DraftContent, route: Route): Promise<DraftContent> {
  const questions = await Array.fromAsync(draft.questions, async (question) => {
    const { document } = question
    const copy = withAnswers(question, await carryPictures(answersOf(question), route))
    return document
      ? { ...copy, document: { ...document, file: await carryFile(document.file, route) } }
      : copy
  })
  return { ...draft, questions, organiser: await carryOrganiser(draft.organiser, route) }
}

function carryPictures(answers: readonly DraftAnswer[], route: Route): Promise<readonly DraftAnswer[]> {
  return Array.fromAsync(answers, async (answer) => {
    if (typeof answer === 'string') return answer
    const picture = answer.picture && (await carryFile(answer.picture, route))
    const candidates = answer.candidates && (await carryPictures(answer.candidates, route))
    return { ...answer, ...present({ picture, candidates }) }
  })
}
