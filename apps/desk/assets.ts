/**
 * The static files that the desk's pages load: a stylesheet, a script and an icon. The stylesheet and script
 * of the voters' page are included too, so that a clerk can try out a draft. `scripts/build/desk.ts` builds
 * these files.
 */
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const TYPES: Readonly<Record<string, string>> = {
  'style.css': 'text/css; charset=utf-8',
  'script.js': 'text/javascript; charset=utf-8',
  'voters.css': 'text/css; charset=utf-8',
  'voters.js': 'text/javascript; charset=utf-8',
  'icon.svg': 'image/svg+xml',
}

export function isAsset(name: string): boolean {
  return Object.hasOwn(TYPES, name)
}

/** Reads an asset from the installed package or, when the desk runs from source, from `dist/desk`. */
export async function readAsset(name: string): Promise<{ readonly content: Buffer; readonly type: string }> {
  const folders = ['../desk', '../../dist/desk'].map((folder) =>
    fileURLToPath(new URL(folder, import.meta.url)),
  )
  const directory = folders.find((folder) => existsSync(join(folder, 'script.js')))
  if (directory === undefined)
    throw new Error(`there is no ${join(folders[0]!, name)}: run npm run build, or install psephos again`)
  return { content: await readFile(join(directory, name)), type: TYPES[name]! }
}
