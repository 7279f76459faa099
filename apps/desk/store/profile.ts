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

/** Returns the name, logo and colour that the desk gives to new drafts. */
export async function loadOwnOrganiser(desk: DeskFolder): Promise<DraftContent['organiser']> {
  return (await organiserFile(desk).read()).organiser
}

/** Returns how voters reach the office, for the letters of a draft. */
export async function contactOf(desk: DeskFolder, draft: DraftContent): Promise<string> {
  const settings = await desk.settings.read()
  const telephone = draft.telephone ?? settings.telephone
  const organiser = draft.organiser ?? (await loadOwnOrganiser(desk))
  return telephone ? [organiser?.name, telephone].filter(Boolean).join(', ') : settings.contact
}
