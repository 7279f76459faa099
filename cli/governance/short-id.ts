/**
 * Approvals by the first digits of an id. A validator can make two motions whose ids begin alike, let the
 * others read the harmless one, and replace it when it has expired. The state forgets expired motions, so no
 * certified read shows the swap. So a person confirms the measure, and a home notes what it has listed.
 */
import { appendFile, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../base/index.ts'
import type { OpenMotion } from '../../ledger/index.ts'
import { OfficeError } from '../../office/error.ts'
import type { Context } from '../context.ts'
import { type Council, proposalLines } from './decisions.ts'

/** One id on each line. */
const LISTED = 'listed-motions.txt'

async function listedIn(home: string): Promise<readonly string[]> {
  const text = await readFile(join(home, LISTED), 'utf8').catch(() => '')
  return text.match(/[0-9a-f]{64}/g) ?? []
}

/** Notes the motions that a person or a script is about to read. A home that is read-only notes nothing. */
export async function noteListed(home: string, motions: readonly OpenMotion[]): Promise<void> {
  const listed = await listedIn(home)
  const lines = motions.map(({ id }) => toHex(id)).flatMap((id) => (listed.includes(id) ? [] : [`${id}\n`]))
  if (lines.length > 0) await appendFile(join(home, LISTED), lines.join('')).catch(() => undefined)
}

/** Fails if a short id may mean another motion than this one. */
export async function requireMeant(
  digits: string,
  motion: OpenMotion,
  home: string,
  council: Council,
  context: Context,
): Promise<void> {
  const id = toHex(motion.id)
  if ((await listedIn(home)).some((other) => other !== id && other.startsWith(digits)))
    throw new OfficeError(
      'unknown-motion',
      `this home has listed another motion whose id begins with ${digits}, so a validator ` +
        `may be cheating; read psephos governance list again, and give the whole id`,
    )
  const text = [`Motion ${id}:`, ...proposalLines(motion, council)].join('\n')
  if (context.terminal === undefined || context.isJson) {
    context.progress(text)
    context.warn('a validator can make two motions whose ids begin alike; next time, give the whole id')
  } else if (!(await context.agrees(text))) {
    throw new OfficeError('interrupted', 'nothing was approved')
  }
}
