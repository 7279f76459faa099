/** `psephos support`: writes a home's support file and shows what it holds, or compares such files. */
import { constants } from 'node:fs'
import { access } from 'node:fs/promises'
import { dirname } from 'node:path'
import { shell } from '../../../core/base/shell.ts'
import { durationText } from '../../../core/base/text.ts'
import { dataPaths, pathExists, readPartialHome, settingsPath } from '../../../node/home/home.ts'
import { usageError } from '../../office/base/error.ts'
import { fileName, requireFree, unwritable, writeNewFile } from '../../office/base/files/read-write.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { CommandContext } from '../context.ts'
import type { OutputPassage } from '../layout/layout.ts'
import { type Collected, collectParts } from './collect.ts'
import { compareFiles, describeMainThread } from './compare.ts'
import { encodeSupportFile, NODE_STATES, PARTS } from './support-file.ts'

interface SupportOptions {
  readonly home?: string
  readonly out?: string
  readonly profile?: number
}

export async function runSupport(
  files: readonly string[],
  { home, out, profile }: SupportOptions,
  context: CommandContext,
): Promise<void> {
  if (files.length > 0 && (home ?? out ?? profile) === undefined) return compareFiles(files, context)
  if (files.length > 0 || home === undefined)
    throw usageError('give either --home to write a file, which --out names, or only files to compare')

  // A home with damaged files still gets its support file. A wrong path or user does not.
  const isReadable = (path: string): Promise<boolean> =>
    access(path, constants.R_OK).then(
      () => true,
      () => false,
    )
  const { data } = dataPaths(home)
  if (!(await isReadable(settingsPath(home))) && !(await isReadable(data))) await readPartialHome(home)
  if ((await pathExists(data)) && !(await isReadable(data)))
    throw usageError(`only the user of the node may read ${data}: run this command as that user, or as root`)
  if (out !== undefined) await requireFree(out)
  await access(dirname(out ?? '.'), constants.W_OK).catch(unwritable(out ?? process.cwd()))

  context.progress(profile ? `profiling the node for ${profile} s` : 'asking the node')
  const collected = await collectParts(home, profile ?? 0)
  const manifest = { ...collected.manifest, release: context.version }
  const time = new Date(manifest.writtenAt).toISOString().replace(/:|\.\d+/g, '')
  const file = out ?? `support-${fileName(manifest.name)}-${time}.zip`
  const zip = encodeSupportFile(manifest, collected.parts)
  await writeNewFile(file, zip, 0o644)

  context.say(
    ...describeContent(collected),
    '',
    `Wrote ${file} (${Math.ceil(zip.length / 1000)} kB). It has no key, passphrase, token or voter's address.`,
    shell`To compare it with your colleagues' files: psephos support ${file} FILE`,
  )
  context.end({ file, ...manifest, parts: Object.keys(collected.parts) })
}

function describeContent({ manifest, report }: Collected): readonly OutputPassage[] {
  const { name, state, missing, writtenAt } = manifest
  const rows = Object.entries(PARTS).map(([part, holds]) => [
    part,
    part in missing ? `missing: ${oneLine(missing[part]!)}` : holds,
  ])
  const age = report && durationText(Math.max(0, writtenAt - report.now))
  return [
    { rows: [['part', 'holds'], ...rows] },
    '',
    `The node ${oneLine(name)} ${NODE_STATES[state]}.`,
    state !== 'running' && age !== undefined && `Its status and history were saved ${age} ago.`,
    ...describeMainThread(oneLine(name), manifest),
  ]
}
