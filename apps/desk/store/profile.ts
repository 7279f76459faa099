/** The name, logo and colour that the desk keeps in `organiser.json` for new drafts and meetings. */
import { join } from 'node:path'
import * as z from 'zod'
import { type DraftContent, ORGANISER } from './draft.ts'
import type { DeskFolder } from './folder.ts'
import { JsonFile } from './json-file.ts'

const FILE = z.object({ organiser: ORGANISER.optional() })

export function organiserFile({ path }: DeskFolder): JsonFile<Pick<DraftContent, 'organiser'>> {
  return new JsonFile(join(path, 'organiser.json'), FILE, {})
}
