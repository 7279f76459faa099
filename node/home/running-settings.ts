/** Notes which settings a running node uses, so that commands can tell if it needs a restart. */

import { stat } from 'node:fs/promises'
import { resolve } from 'node:path'
import { sha256Hex } from '../../core/base/sha256.ts'
import { readSettings } from './home.ts'
import { type HomeNotes, loadHomeNote } from './notes.ts'
import { type NodeSettings, SETTING_NAMES } from './settings.ts'

/** Returns a hash of each setting. The token counts by the time of its file, so that the note holds no secret. */
export async function hashSettings(directory: string, settings: NodeSettings): Promise<HomeNotes['running']> {
  const { httpTokenFile: file } = settings
  const token = file === undefined ? undefined : await stat(resolve(directory, file)).catch(() => undefined)
  const values = { ...settings, httpTokenFile: [file, token?.mtimeMs] }
  return Object.fromEntries(SETTING_NAMES.map((name) => [name, sha256Hex(JSON.stringify([values[name]]))]))
}

/** Names the settings that have changed since the home's node took them. Never rejects. */
export async function listOutdatedSettings(directory: string): Promise<readonly string[]> {
  const running = await loadHomeNote(directory, 'running')
  const settings = running && (await readSettings(directory).catch(() => undefined))
  if (running === undefined || settings === undefined) return []
  const wanted = await hashSettings(directory, settings)
  return SETTING_NAMES.filter((name) => name in running && running[name] !== wanted[name])
}
