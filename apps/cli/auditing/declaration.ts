/** Implements `psephos verify DECLARATION.html`. */

import { decide } from '../../../client/verdict/index.ts'
import { isoTime, shell } from '../../../core/base/index.ts'
import { hasResult } from '../../../core/ledger/index.ts'
import { OfficeError } from '../../office/error.ts'
import { readInput } from '../../office/files/read-write.ts'
import { oneLine } from '../../office/format/text.ts'
import { DECLARATION_BYTES_MAX } from '../../office/limits.ts'
import { type ConnectionOptions, trustOf } from '../../office/network/connection.ts'
import { verifyDeclaration } from '../../office/output/report/declaration.ts'
import { declaredFigures } from '../../office/output/report/declaration-layout.ts'
import { checkArchives } from '../../office/output/report/declared-archives.ts'
import { soundDecision } from '../../office/output/text/records-text.ts'
import { resultText } from '../../office/output/text/result-text.ts'
import type { CommandContext } from '../context.ts'

export interface DeclarationOptions extends ConnectionOptions {
  /** An archive, or the directory with the archives of a poll or series. */
  readonly archive?: string
}

/** Prints the results that a declaration proves. Fails with `declaration-differs` if its pages say otherwise. */
export async function runVerifyDeclaration(
  file: string,
  options: DeclarationOptions,
  context: CommandContext,
): Promise<void> {
  const trust = await trustOf(options)
  const text = new TextDecoder().decode(await readInput(file, DECLARATION_BYTES_MAX))
  const { id, results, difference } = await verifyDeclaration(text, trust)
  const records = results.flatMap(({ parts }) => parts.map(({ record }) => record)).filter(hasResult)
  const archives = options.archive === undefined ? [] : await checkArchives(options.archive, records)
  const views = results.map((result) => {
    const figures = declaredFigures(result)
    context.say(`${oneLine(result.name)} (${result.id})\n`, resultText(decide(figures)), '')
    const blocks = result.parts.map(({ record, block: { height, time, blockId, signers } }) => {
      return { election: record.draft.uuid, height, time: isoTime(time), id: blockId, signers }
    })
    return { id: result.id, name: result.name, ...soundDecision(figures), blocks }
  })
  context.say(
    `A quorum of the validators of "${oneLine(trust.genesis.network)}" certified the above as declared.`,
  )
  if (difference === undefined)
    context.say(
      `Every word and figure in ${file} follows from that. No network was needed.`,
      ...archives.map(
        ({ archive }) => `${archive} belongs to it. To recount it: ${shell`psephos audit ${archive}`}`,
      ),
      ...(archives.length === 0 ? ['No archive was checked; name one with --archive.'] : []),
    )
  context.end({ ok: difference === undefined, declaration: file, id, results: views, archives })
  if (difference === undefined) return
  throw new OfficeError(
    'declaration-differs',
    `${file} differs from its proof: ${difference}. Rely only on the result above`,
  )
}
