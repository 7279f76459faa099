/** Declares `unsent.json`, which has the controls that the clerk has changed in forms that are not sent yet. */

import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { utf8 } from '../../../core/base/bytes.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { inTurn } from '../../office/base/files/change-file.ts'
import { replaceFile } from '../../office/base/files/read-write.ts'
import { UNSENT_BYTES_MAX, UNSENT_MS } from '../limits.ts'
import { fileSchema, JsonFile, OPTIONAL_STRING } from './json-file.ts'

const CONTROL = z.object({
  form: z.string(),
  name: z.string(),
  election: z.string(),
  until: z.number(),
  /** The JSON of the drawn and the typed value, or its encryption. */
  edit: z.string(),
  /** The public key for which `edit` is encrypted. Empty if the desk had no key, and has not stored the edit. */
  key: OPTIONAL_STRING,
})
export type UnsentControl = z.infer<typeof CONTROL>

const UNSENT = fileSchema({ controls: z.array(CONTROL).default([]) })

const pathIn = (desk: string): string => join(desk, 'unsent.json')

async function read(desk: string): Promise<readonly UnsentControl[]> {
  // Each page reads this file, so its damage must not stop the desk.
  const file = await new JsonFile(pathIn(desk), UNSENT, undefined, UNSENT_BYTES_MAX).read().catch(ignoreError)
  return file?.controls ?? []
}

/** Reads the controls, after the changes that have begun. `desk` is the path of the desk's folder. */
export async function loadUnsent(desk: string): Promise<readonly UnsentControl[]> {
  return (await inTurn(pathIn(desk), () => read(desk))).filter(({ until }) => until > Date.now())
}

/** Drops the controls that are expired or `isGone`, and adds others. */
export function changeUnsent(
  desk: string,
  isGone: (control: UnsentControl) => boolean,
  makeNew: () => Promise<readonly Omit<UnsentControl, 'until'>[]> = async () => [],
): Promise<void> {
  const path = pathIn(desk)
  return inTurn(path, async () => {
    const [before, added, now] = [await read(desk), await makeNew(), Date.now()]
    const kept = before.filter((control) => control.until > now && !isGone(control))
    const controls = [...kept, ...added.map((control) => ({ ...control, until: now + UNSENT_MS }))]
    if (controls.length === 0) return rm(path, { force: true })
    if (added.length === 0 && kept.length === before.length) return

    const bytes = utf8(JSON.stringify({ version: 1, controls }))
    if (bytes.length > UNSENT_BYTES_MAX)
      throw new Refusal('file-too-large', say.files.full({ path, bytes: `${UNSENT_BYTES_MAX}` }))
    await replaceFile(path, bytes, 0o600)
  })
}

/** Drops the personal data of an election, and that of forms whose election has no folder. */
export function deleteUnsent(folder: { readonly path: string; readonly uuid: string }): Promise<void> {
  return changeUnsent(
    join(folder.path, '../..'),
    ({ election, key }) =>
      key !== undefined &&
      (election === folder.uuid || !existsSync(join(folder.path, '..', election || '-'))),
  )
}
