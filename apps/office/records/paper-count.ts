/**
 * Reads and publishes the totals of the paper ballots. Registrars report these totals after the election has
 * closed.
 */

import * as z from 'zod'
import type { CertifiedGenesis } from '../../../client/index.ts'
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { choiceNames, isNumbers } from '../../../core/election/index.ts'
import {
  agreedTotals,
  type ElectionRecord,
  type PaperTotals,
  signTransaction,
} from '../../../core/ledger/index.ts'
import { OfficeError, orFail } from '../error.ts'
import { readBytesAs } from '../files.ts'
import { PAPER_COUNT_BYTES_MAX } from '../limits.ts'
import { warn } from '../message.ts'
import { nameOf } from '../names.ts'
import { type OfficeOptions, withOffice } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { readStructured } from '../reading/structured.ts'
import { oneLine } from '../text.ts'
import { sendAndWait } from '../transact.ts'
import { areSameTotals, type Fate, fateOf, lastTotals, revealsVotes } from './paper-standing.ts'

const COUNT = z
  .int({ error: ({ input }) => `${JSON.stringify(input)} is not a whole number, written with digits only` })
  .min(0)
const FILE = z.strictObject({ ballots: COUNT, result: z.array(z.array(COUNT)) })

/** Parses the totals in a file; an error says what is wrong. */
export function readPaperCount(bytes: Uint8Array): Result<PaperTotals, Refusal<'totals-invalid'>> {
  const invalid = (detail: string): ReturnType<typeof readPaperCount> =>
    refuse('totals-invalid', `${detail}; write it like {"ballots": 312, "result": [[200, 100]]}`)
  const json = readStructured(bytes)
  if (!json.ok) return invalid(json.error.detail)
  const parsed = FILE.safeParse(json.value)
  if (!parsed.success) {
    const [issue] = parsed.error.issues
    return invalid(`${issue?.path.join('.') || 'the file'}: ${issue?.message ?? 'wrong'}`)
  }
  const { ballots, result } = parsed.data
  return ok({ ballots, counts: result.map((row) => row.map(BigInt)) })
}

export interface StatedCount {
  readonly totals: PaperTotals
  /** The registrar's name. */
  readonly by: string
  readonly record: ElectionRecord
  readonly genesis: CertifiedGenesis
  readonly fate: Fate
}

/** Reads totals from a file, and publishes them with {@link statePaperTotals}. */
export async function statePaperCount(
  uuid: string,
  file: string,
  options: OfficeOptions,
  prompter: Prompter,
): Promise<StatedCount> {
  const totals = await readBytesAs(file, PAPER_COUNT_BYTES_MAX, readPaperCount)
  return statePaperTotals(uuid, totals, options, prompter)
}

/**
 * Publishes a registrar's totals of the paper ballots. Does nothing if the registrar has already published
 * the same totals, unless the registrars have since agreed on different ones.
 */
export function statePaperTotals(
  uuid: string,
  totals: PaperTotals,
  options: OfficeOptions,
  prompter: Prompter,
): Promise<StatedCount> {
  return withOffice(
    'registrar',
    options,
    prompter,
    async (connection, { publicKey, privateKey }, genesis) => {
      const by = nameOf(genesis, 'registrar', publicKey)
      const { record } = orFail(await connection.client.election(uuid))
      const last = lastTotals(record, publicKey)
      const outcome = (now: ElectionRecord): StatedCount => {
        return { totals, by, record: now, genesis, fate: fateOf(now, lastTotals(now, publicKey)!) }
      }
      const isSame = last !== undefined && areSameTotals(last.totals, totals)
      if (isSame && fateOf(record, last) !== 'overruled') return outcome(record)
      const agreed = agreedTotals(record)
      const understood = [
        `${totals.ballots} paper ballots of the election "${oneLine(record.draft.name)}":`,
        ...countLines(record, totals),
        ...(last === undefined || isSame
          ? []
          : [
              `This replaces your earlier count of ${last.totals.ballots} ballots:`,
              ...countLines(record, last.totals),
            ]),
        ...(agreed === undefined || areSameTotals(agreed, totals)
          ? []
          : [
              `The registrars have agreed on another count, of ${agreed.ballots} ballots:`,
              ...countLines(record, agreed),
            ]),
      ]
      if (revealsVotes(totals)) warn(prompter, (t) => t.revealingTotals)
      if (!(await prompter.confirms(understood)))
        throw new OfficeError(
          'not-confirmed',
          'no count was stated; correct the totals, then state them again',
        )
      const number = (last?.number ?? 0) + 1
      const body = { kind: 'paperTotals', uuid, registrar: publicKey, number, totals } as const
      const transaction = signTransaction(connection.trust.networkId, body, privateKey)
      const isStated = (read: ElectionRecord): boolean => (lastTotals(read, publicKey)?.number ?? 0) >= number
      const after = await sendAndWait(connection, uuid, [transaction], isStated, options.timeout)
      if (!areSameTotals(lastTotals(after.record, publicKey)!.totals, totals))
        throw new OfficeError(
          'stale-totals',
          'an earlier count of yours became final first; state these totals again',
        )
      return outcome(after.record)
    },
  )
}

function countLines({ draft }: ElectionRecord, { counts }: PaperTotals): readonly string[] {
  return draft.questions.flatMap((question, i) => [
    `  ${oneLine(question.question)}`,
    ...choiceNames(question, '(blank)').map(
      (answer, k) => `    ${oneLine(answer)}: ${counts[i]?.[k] ?? 'missing'}`,
    ),
    ...(isNumbers(question)
      ? ['    not part of this count: rankings and grades on paper are counted by hand']
      : []),
  ])
}
