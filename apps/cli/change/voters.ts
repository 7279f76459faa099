/** Implements `psephos change replace`, `proxy`, `add`, `remove` and `voters`. */
import type { Client } from '../../../client/index.ts'
import { optionArgs, shell } from '../../../core/base/index.ts'
import { isRoster, isSeriesId, seriesIdIn } from '../../../core/ledger/index.ts'
import { textOf, warn } from '../../office/diagnostics/message.ts'
import { OfficeError, usageError } from '../../office/error.ts'
import { oneLine } from '../../office/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { entryText, mayHidePaperBallot } from '../../office/output/text/code-change.ts'
import {
  missedPapers,
  planVoterChange,
  unseenProblems,
  type VoterDecision,
} from '../../office/plans/voters/code-change.ts'
import { checkRegisters } from '../../office/plans/voters/strike.ts'
import { type ListedPerson, PersonDirectory, personKey } from '../../office/reading/voters/directory.ts'
import { cleanName, nameKey, voterNameError } from '../../office/reading/voters/names.ts'
import { weightIn } from '../../office/reading/voters/weights.ts'
import { notePerson } from '../../office/register/codes/changes/added.ts'
import { labelOf } from '../../office/register/codes/compare.ts'
import {
  loadVoterRegister,
  type VoterChangeRow,
  type VoterRegister,
} from '../../office/register/codes/voter-register.ts'
import { type PapersRegisters, withPapersRegisters } from '../../office/register/rolls/series/people.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmAndSign } from './signing.ts'

interface Options extends OfficeKeyOptions {
  readonly register: readonly string[]
  readonly reason?: string
  readonly number?: string
  readonly weight?: string
  readonly paper?: readonly string[]
}

type Run = (id: string, voter: string, options: Options, context: CommandContext) => Promise<void>

function weightOf({ weightScale }: VoterRegister, { weight: typed = '1' }: Options): bigint {
  const weight = weightIn(typed, weightScale)
  if (weight) return BigInt(weight)
  throw usageError(`--weight: no spare code has ${typed} votes; give a number as on the list of voters`)
}

const changing =
  (kind: VoterDecision['kind']): Run =>
  (id, voter, options, context) =>
    withOffice('registrar', options, context, async (session) => {
      const { client, key } = session
      const doubts = new Set<string>()
      const typed = kind === 'add' ? newVoter(voter, options) : undefined
      const voters = await withRegistersOf(client, id, options, async (registers) => {
        for (const { read, register } of [...registers.papers, ...(registers.cancelled ?? [])]) {
          const own = { key: options.key, register: [register] }
          const advice = 'so nothing was signed. Give that one'
          for (const doubt of await checkRegisters(session, read, key, own, advice)) doubts.add(doubt)
        }
        if (typed !== undefined) await notePerson(registers, typed)
        return loadVoterRegister(registers)
      })
      const person = typed ?? voterIn(voters, voter)
      requireNameless(options.reason, person)
      const decision = {
        kind,
        person,
        reason: options.reason,
        ...(typed && { weight: weightOf(voters, options), papers: papersOf(voters, options) }),
      }
      const plan = await planVoterChange(client, voters, decision, key)
      const notes = plan.summary.map((line) => textOf(line))
      if (mayHidePaperBallot(plan)) notes.push(textOf((t) => t.ending.paperFirst))
      if (plan.hasReturnCodes) notes.push(textOf((t) => t.returnCodes.handOut))
      const reported = await confirmAndSign(session, plan, [...notes, ...doubts], context)
      const entries = (await withRegistersOf(client, id, options, loadVoterRegister)).changes
      const own = entries.filter((one) => one.person && personKey(one.person) === personKey(person))
      say(own, context)
      const hasLetter =
        reported.made && own.every(({ spare, state }) => spare !== plan.spare || state === 'made')
      if (!reported.made)
        context.say(
          shell`To see when the change is made: psephos change voters ${id} ${context.given.network}`,
        )
      context.end({ ...reported, voter: labelOf(person), ...(hasLetter && { letter: plan.spare }) })
    })

export const runReplace: Run = changing('replace')
export const runProxy: Run = changing('proxy')
export const runAdd: Run = changing('add')
export const runRemove: Run = changing('remove')

export function runVoters(
  id: string,
  options: ConnectionOptions & Pick<Options, 'register'>,
  context: CommandContext,
): Promise<void> {
  return withNetwork(options, context, async ({ client }) => {
    const voters = await withRegistersOf(client, id, options, loadVoterRegister)
    const [entries, unused] = [voters.changes, voters.lettersLeft]
    for (const { message } of unseenProblems(voters)) warn(context, message)
    say(entries, context)
    for (const missed of await missedPapers(client, voters)) warn(context, missed)
    context.say(`Unused spare codes: ${unused}`)
    const changes = entries.map(({ person, spare, requests: _, ...entry }) => ({
      ...entry,
      voter: person && labelOf(person),
      ...(entry.state === 'made' && { letter: spare }),
    }))
    context.end({ ok: true, election: id, unused, changes })
  })
}

async function withRegistersOf<T>(
  client: Client,
  id: string,
  { register: files }: Pick<Options, 'register'>,
  use: (registers: PapersRegisters) => Promise<T>,
): Promise<T> {
  if (isSeriesId(id)) return withPapersRegisters(client, id, files, use)
  const read = await client.election(id)
  if (seriesIdIn(id) !== undefined && !isRoster(read.record))
    throw usageError(`other elections have the same codes; give the id of all, ${seriesIdIn(id)}`)
  if (files.length > 1) throw usageError('give only the register that was made with the codes')
  return use({ all: files[0]!, papers: [{ read, register: files[0]! }] })
}

function newVoter(typed: string, { number = '' }: Options): ListedPerson {
  const [name, id] = [cleanName(typed), cleanName(number)]
  const fault = voterNameError(name) ?? (id === '' ? undefined : voterNameError(id))
  if (fault !== undefined) throw usageError(`correct the name or number of the new voter: ${fault}`)
  return { name, id }
}

function voterIn({ people }: VoterRegister, name: string): ListedPerson {
  const found = new PersonDirectory(people).find({ name })
  if (typeof found === 'object') return found
  const who = found === undefined ? 'no voter in the register is' : 'several voters are'
  throw new OfficeError(
    'voters-unknown',
    `${who} "${oneLine(name)}"; give the voter's number or e-mail address`,
  )
}

/** Fails if a public reason has all parts of a voter's name. */
export function requireNameless(reason: string | undefined, { name }: ListedPerson): void {
  const words = (text = ''): readonly string[] =>
    text
      .split(/[^\p{L}\p{M}\p{N}]+/u)
      .filter(Boolean)
      .map(nameKey)
  if (reason !== undefined && words(name).every((word) => words(reason).includes(word)))
    throw usageError("the reason stays public for ever; leave the voter's name out of it")
}

function papersOf({ elections }: VoterRegister, { paper = [] }: Options): readonly string[] {
  const drafts = elections.map(({ record }) => record.draft)
  if (drafts.length === 1 && paper.length === 0) return [drafts[0]!.uuid]
  const chosen = drafts.filter(({ name }) => paper.includes(name))
  if (chosen.length > 0 && chosen.length === paper.length) return chosen.map(({ uuid }) => uuid)
  const names = drafts.map(({ name }) => name)
  const option = shell`"${optionArgs('--paper', names)}"`
  throw usageError(`name the voter's ballot papers; for all of them, add ${option}`)
}

function say(entries: readonly VoterChangeRow[], context: CommandContext): void {
  context.say(...entries.map((entry) => oneLine(textOf(entryText(entry), 'en'))))
}
