/**
 * Makes the letters for an election with exchanges. Each voter's letter has a ticket for one exchange, whose
 * weight must equal the voter's number of votes. If several exchanges have that weight, each serves its own
 * group of voters, and one is chosen at random. The ledger derives a ticket's group from its hash
 * (`groupOf`), so tickets are generated until one belongs to the chosen exchange's group. The same letter is
 * also valid for the reserve exchange.
 *
 * Each exchange gets a directory named after its uuid. The directory has the files that `generateCredentials`
 * writes, plus `exchange.json`, which is used to print the letters. A reserve exchange's directory has only
 * the roll. The reserve exchange's register is `reserve-register.csv` in the first exchange's directory.
 */

import { randomInt } from 'node:crypto'
import { join } from 'node:path'
import * as z from 'zod'
import { votesText } from '../../../../client/format/votes.ts'
import { jsonOf } from '../../../../core/base/bytes.ts'
import { countDistinct } from '../../../../core/base/lists.ts'
import { jsonFileText, listText } from '../../../../core/base/text.ts'
import { exchangeQuestion, isReserveOf } from '../../../../core/election/exchange/exchange.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { interrupted, OfficeError, usageError } from '../../base/error.ts'
import { readText, writeNewFile } from '../../base/files/read-write.ts'
import { DRAFT_BYTES_MAX } from '../../base/limits.ts'
import { rescaleList } from '../../importing/voters/scale.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'
import {
  type CredentialsOptions,
  type IssuedFiles,
  issueWithProgress,
  linksFor,
  tableOf,
  writeIssued,
  writeRoll,
} from '../codes/credentials.ts'
import { type NewCredentials, pointAt, pointsFor } from '../codes/issue.ts'
import { weightsWithoutExchange } from './exchange/weights.ts'

export type TicketsOptions = Omit<CredentialsOptions, 'election' | 'reserve' | 'listOnly'> & {
  /** The uuids of exchanges that are full. No letters are made for their groups. */
  readonly skip?: readonly string[]
}

const LISTED = z.object({
  uuid: z.string().refine(isUuid),
  weight: z.int().min(1).transform(BigInt),
  group: z.int(),
  groups: z.int().min(1),
  isReserve: z.boolean(),
  opensAt: z.string(),
  closesAt: z.string(),
})
const FILE = z.object({
  election: z.string().refine(isUuid),
  name: z.string(),
  timeZone: z.string().optional(),
  organiser: z.unknown().optional(),
  weightScale: z.int().min(1).default(1),
  exchanges: z.array(LISTED).min(1),
})

type Listed = z.infer<typeof LISTED>

/** The files written for one exchange: its roll, and the files from which its letters are printed. */
export interface ExchangeLetters extends IssuedFiles {
  /** The id (UUID) of the exchange. */
  readonly election: string
  readonly voters: number
  readonly roll: string
  /** The path of the file that describes the exchange for `psephos credentials letters`. */
  readonly draft: string
  readonly reserve?: { readonly election: string; readonly roll: string }
}

/**
 * Makes a ticket for each voter, and a roll for each exchange that has voters. `file` contains the output of
 * `election show --json`.
 */
export async function generateTickets(
  file: string,
  list: VoterList,
  options: TicketsOptions,
  reporter: Reporter,
): Promise<{ readonly election: string; readonly exchanges: readonly ExchangeLetters[] }> {
  const { out } = options
  const shown = FILE.safeParse(jsonOf(await readText(file, DRAFT_BYTES_MAX))).data
  if (shown === undefined)
    throw new OfficeError('election-invalid', `${file} names no exchanges`).withRemedy('save-election-json')
  const { election, exchanges } = shown
  const table = tableOf(rescaleList(list, shown.weightScale))

  const left = weightsWithoutExchange(exchanges, table.voters)
  if (left.length > 0)
    throw new OfficeError(
      'voters-invalid',
      `${options.voters}: the election has no exchange for voters with ` +
        `${listText(left.map((weight) => `weight ${votesText(weight, shown.weightScale)}`))}, so they could not vote`,
    ).withRemedy('draft-with-voters')
  requireAllGroups(exchanges.filter(({ isReserve }) => !isReserve))

  const made: ExchangeLetters[] = []
  const open = withRoom(exchanges, options.skip ?? [])
  const dealt = table.voters.map(({ weight }) => {
    // Each voter gets a random exchange among those with the voter's weight.
    const alike = open.filter((candidate) => candidate.weight === weight)
    if (alike.length === 0) throw usageError(`no exchange is left for voters with weight ${weight}`)
    return alike[randomInt(alike.length)]!
  })
  for (const exchange of open) {
    const voters = table.voters.filter((_, i) => dealt[i] === exchange)
    if (voters.length === 0) continue

    const reserve = exchanges.find((candidate) => isReserveOf({ ...candidate, election }, exchange))
    const { uuid: first, group, groups, opensAt, closesAt } = exchange
    // A ticket must belong to the exchange's group, and to the same group in the reserve.
    const among = groups > 1 ? { group, groups, reserve: reserve?.uuid } : undefined
    const issued = await issueWithProgress(first, voters, reporter, { kind: 'tickets', among }).catch(
      interrupted,
    )
    const directory = join(out, first)
    const linkOf = linksFor({ ...options, election: first })
    const inReserve = reserve && pointsFor(reserve.uuid, issued.credentials)
    const files = await writeIssued(directory, { ...table, voters }, issued, {
      ...options,
      election: first,
      reserve: reserve?.uuid,
      linkOf,
      inReserve,
    })

    const writeTicketRoll = (uuid: string, tickets: NewCredentials): Promise<string> => {
      // Tickets have weight 1. The exchange's weight is applied later, to the credentials that voters hand in.
      const entries = tickets.credentials.map((_, i) => ({
        credential: pointAt(tickets.points, i),
        weight: 1n,
      }))
      return writeRoll(join(out, uuid), entries, false, BigInt(shown.weightScale))
    }
    const draft = join(directory, 'exchange.json')
    // The file carries the election's name, because voters do not know that of the exchange.
    const { name, timeZone, organiser } = shown
    const questions = [exchangeQuestion({ ...exchange, election })]
    const text = jsonFileText({ uuid: first, name, questions, opensAt, closesAt, timeZone, organiser })
    await writeNewFile(draft, text, 0o644)
    made.push({
      election: first,
      voters: voters.length,
      ...files,
      draft,
      roll: await writeTicketRoll(first, issued),
      ...(reserve && {
        reserve: { election: reserve.uuid, roll: await writeTicketRoll(reserve.uuid, inReserve!) },
      }),
    })
  }

  return { election, exchanges: made }
}

/**
 * Returns the exchanges for which letters can be made: each group's first (not reserve) exchange. A group is
 * left out if `skip` names its first exchange or its reserve exchange.
 */
function withRoom(exchanges: readonly Listed[], skip: readonly string[]): readonly Listed[] {
  const full = skip.map((uuid) => {
    const exchange = exchanges.find((candidate) => candidate.uuid === uuid)
    if (exchange === undefined)
      throw usageError(`the election has no exchange ${uuid}`).withRemedy('correct-setting', {
        setting: 'skip',
      })
    return exchange
  })
  return exchanges.filter(
    ({ isReserve, weight, group }) =>
      !isReserve && !full.some((candidate) => candidate.weight === weight && candidate.group === group),
  )
}

/**
 * Fails if a group has no exchange. Voters are spread over all groups, so the voters in that group would get
 * no letter.
 */
function requireAllGroups(exchanges: readonly Listed[]): void {
  for (const { weight, groups } of exchanges) {
    const alike = exchanges.filter((candidate) => candidate.weight === weight && candidate.groups === groups)
    const held = countDistinct(alike, ({ group }) => group)
    if (held < groups)
      throw new OfficeError(
        'voters-invalid',
        `the election has exchanges for only ${held} of the ${groups} groups of weight ${weight}, ` +
          'so some voters would get no letter; ask the administrator to draft the election again',
      )
  }
}
