/**
 * Creates the pictures of the README and the guides from the real pages. Each file in `scripts/pictures/`,
 * except `studio.ts`, is a scene that runs when it is imported.
 *
 * Run it with `npm run build && node scripts/pictures.ts [SCENE...]`. It needs Chromium.
 */
import { readdir } from 'node:fs/promises'
import { basename } from 'node:path'

const files = await readdir(new URL('pictures', import.meta.url))
const scenes = files.map((file) => basename(file, '.ts')).filter((name) => name !== 'studio')
const wanted = process.argv.slice(2)

const unknown = wanted.find((name) => !scenes.includes(name))
if (unknown !== undefined) throw new Error(`there is no scene "${unknown}"; choose from ${scenes.join(', ')}`)

for (const name of wanted.length > 0 ? wanted : scenes) await import(`./pictures/${name}.ts`)
