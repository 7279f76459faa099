/**
 * Carries the voters of a cancelled election over to its corrected copy. Each keeps the code that was valid
 * last. Other registrars can check the people, but only the holder of the codes knows which codes they have.
 * A voter can test the old code with `credentials check`. If a copy ends without an accepted roll, the next
 * copy corrects the same original, so letters that were printed for the first copy do not lead to it.
 *
 * The copy of a copy, or of a single ballot paper, makes no codes for people who are new on the list.
 */

import { type Client, readOriginals } from '../../../../../client/index.ts'
import { toHex, unique, without } from '../../../../../core/base/index.ts'
import {
  companionOf,
  type ElectionRecord,
  isCorrectedElectionCopy,
  provisionsOf,
} from '../../../../../core/ledger/index.ts'
import { say, warn } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../../base/error.ts'
import { type ListedPerson, personKey } from '../../../importing/voters/directory.ts'
import { requiredScale, rescale, scaleOf } from '../../../importing/voters/scale.ts'
import type { ListedVoter } from '../../../importing/voters/voter-list.ts'
import type { VotersFile } from '../../../importing/voters/voters-file.ts'
import { finderOf, labelOf } from '../compare.ts'
import {
  type CredentialsOptions,
  issueWithProgress,
  linksFor,
  tableOf,
  writeCodeSet,
} from '../credentials.ts'
import { loadAllCodes } from '../credentials-file.ts'
import { codesByCredential, pointsFor } from '../issue.ts'
import { readRegisterFile, readSealedUuid } from '../register.ts'
import { fittingSpares, newSpares, spareLine } from '../spare-lines.ts'
import { loadVoterRegister, type VoterRegister } from '../voter-register.ts'
import { lookalikesIn, singleRegister, warnOfUnseen } from './added.ts'
import { type OtherRegisters, withLaterRevocations } from './later-changes.ts'

/** The registrar's files of the election that a copy corrects. */
export interface OldFiles extends OtherRegisters {
  readonly oldRegister: string
}

/** Loads the register of the election that `copy` corrects, with the later revocations of its series. */
export async function loadOriginalRegister(
  client: Client,
  copy: ElectionRecord,
  files: OldFiles,
): Promise<VoterRegister> {
  const former = await loadEndedRegister(client, copy, files)
  const record = await withLaterRevocations(client, former, files)
  return record === former.elections[0]!.record
    ? former
    : loadVoterRegister(singleRegister(record, files.oldRegister))
}

/** Loads the register of the election that `copy` corrects, as it was when that election ended. */
export async function loadEndedRegister(
  client: Client,
  copy: ElectionRecord,
  { oldRegister }: OldFiles,
): Promise<VoterRegister> {
  const record = (await readOriginals(client, copy)).at(-1)?.record
  if (record === undefined)
    throw new Refusal('usage', `${copy.draft.uuid} is no corrected copy`, 'draft-copy')

  const corrects = record.draft.uuid
  const former = await loadVoterRegister(singleRegister(record, oldRegister))
  const [first] = former.people
  // Letters can be printed for a draft that never accepts their roll. Then only the seal names the election.
  const fits = record.roll
    ? first && (await client.voter(corrects, first.credentialOf())).isOnRoll
    : (await readSealedUuid(oldRegister)) === corrects
  if (fits) return former
  throw new OfficeError(
    'register-unfit',
    `${oldRegister} is not the register of the roll of ${corrects}; give that one`,
  )
}

/** Returns the voters whose revoked code is valid again by a copy's register, because its codes are too old. */
export async function findRevivedVoters(
  client: Client,
  copy: ElectionRecord,
  files: OldFiles & { readonly register: string },
): Promise<readonly ListedPerson[]> {
  const former = await loadOriginalRegister(client, copy, files)
  const { people, spares } = await readRegisterFile(copy.draft.uuid, files.register)
  const find = finderOf(people)
  // A copy that keeps the letters has as spares only those that were unused when its codes were made.
  const unused = spares
    .filter(({ secret }) => secret === former.spares[0]?.secret)
    .map(({ number }) => number)

  const revived = former.changes.flatMap(({ kind, person, spare = 0, state }) => {
    const isMissed = kind === 'remove' || (kind !== 'add' && unused.includes(spare))
    return isMissed && state !== 'waiting' && person !== undefined && find(person) ? [person] : []
  })
  return unique(revived)
}

/** Finds who each voter of a list was before. Among namesakes, an equal line wins, and then a valid code. */
function matchFormerPeople(
  list: readonly ListedVoter[],
  former: VoterRegister,
): ReadonlyMap<ListedVoter, ListedPerson> {
  const find = finderOf(list)
  const people = new Map<ListedVoter, ListedPerson>()
  for (const person of former.people) {
    const voter = find(person)
    if (voter === undefined) continue
    const rank = (candidate: ListedPerson): number =>
      personKey(candidate) === personKey(voter) ? 2 : Number(former.currentCode(candidate) !== undefined)
    if (!people.has(voter) || rank(person) > rank(people.get(voter)!)) people.set(voter, person)
  }
  return people
}

/** Returns a list without the removed voters, and with the added ones, who keep their own scale. */
export function correctList(
  list: readonly ListedVoter[],
  former: VoterRegister,
  reporter: Reporter,
): readonly ListedVoter[] {
  const original = former.elections[0]!
  // The list may have voters of other ballot papers, or voters who were removed before an earlier copy.
  const isClosed =
    companionOf(original.record).series !== undefined || isCorrectedElectionCopy(original.record)

  const before = matchFormerPeople(list, former)
  const listed = new Set(before.values())
  const remaining = list.filter((voter) =>
    before.has(voter) ? former.currentCode(before.get(voter)!) : !isClosed,
  )
  const isUnlisted = (person: ListedPerson) => former.currentCode(person) && !listed.has(person)
  const added = former.added.filter(isUnlisted)
  const newcomers = without(remaining, before)
  requireOnce(added, newcomers)

  const lost = former.people.slice(0, former.people.length - former.added.length).filter(isUnlisted)
  if (lost.length > 0)
    warn(reporter, say.spares.leftOut({ count: lost.length, names: lost.map(labelOf).join(', ') }))
  warnOfUnseen(added, reporter)

  return [
    ...remaining,
    ...added.map(({ name, id = '', weight, weightScale }) => ({ name, id, weight, weightScale })),
  ]
}

/** Fails if a list now has an added voter in another spelling. That voter would get a second code. */
function requireOnce(added: readonly ListedPerson[], newcomers: readonly ListedVoter[]): void {
  const lookalikeOf = lookalikesIn(newcomers)
  for (const person of added) {
    const listed = lookalikeOf(person)
    if (listed === undefined) continue
    throw new Refusal(
      'voter-added-twice',
      say.register.addedTwice({ name: labelOf(listed), added: labelOf(person) }),
    )
  }
}

export interface CopyOptions extends CredentialsOptions, OldFiles {
  /** The directory of the old codes. Without it, or with return codes, all voters get new codes. */
  readonly oldCodes?: string
}

export interface CopiedCodes {
  readonly roll: string
  readonly register: string
  readonly voters: number
  /** The voters who had no code before. */
  readonly newLetters: readonly string[]
  /** Set if no old letter is valid in the copy. */
  readonly areAllNew?: true
}

/**
 * Whether a copy may keep the codes of its original. With return codes it may not: a page that has seen a
 * voter's check numbers could show them again for another choice.
 */
export function keepsCodes(original: ElectionRecord, copy: Parameters<typeof provisionsOf>[0]): boolean {
  return !provisionsOf(original).returnCodes && !provisionsOf(copy).returnCodes
}

/** Writes the codes, register and roll of a corrected copy. Unused spare letters stay spares. */
export async function copyCodes(
  client: Client,
  list: VotersFile,
  options: CopyOptions,
  reporter: Reporter,
): Promise<CopiedCodes> {
  const { election, out } = options
  const { record } = await client.election(election)
  const former = await loadOriginalRegister(client, record, options)
  const original = former.elections[0]!
  const oldCodes = keepsCodes(original.record, record) ? options.oldCodes : undefined

  const table = tableOf(list)
  const scale = requiredScale(record) ?? scaleOf([...table.voters, ...former.spares])
  const voters = rescale(correctList(table.voters, former, reporter), scale)

  const codes = codesByCredential(
    original.record.draft.uuid,
    oldCodes === undefined ? [] : await loadAllCodes(oldCodes),
  )
  const { spares: most = 0, returnCodes } = provisionsOf(record)
  const keepsSpares = oldCodes !== undefined && former.spares.length > 0
  const unused = keepsSpares
    ? fittingSpares(voters, rescale(former.unusedSpares, scale).map(spareLine)).slice(0, most)
    : []

  const current = new Map<ListedVoter, Uint8Array | undefined>()
  for (const [voter, person] of matchFormerPeople(voters, former))
    current.set(voter, former.currentCode(person))
  for (const spare of unused) current.set(spare, spare.credentialOf())
  const codeOf = (line: ListedVoter): string | undefined =>
    codes.get(toHex(current.get(line) ?? new Uint8Array()))

  const lines = [...voters, ...(keepsSpares ? unused : newSpares(voters, most))]
  const codeless = lines.filter((line) => !codeOf(line))
  const fresh = [...(await issueWithProgress(election, codeless, reporter)).credentials]
  const made = pointsFor(
    election,
    lines.map((line) => codeOf(line) ?? fresh.pop()!),
  )

  const headings = { ...(voters.some(({ id }) => id) && { id: 'number' }), ...table.headings }
  const isWeighted = table.isWeighted || lines.some(({ weight }) => weight !== 1n)
  const { roll, register } = await writeCodeSet(
    out,
    { ...table, headings, isWeighted, voters: lines },
    made,
    { ...options, returnCodes, linkOf: linksFor(options) },
  )
  return {
    roll,
    register,
    voters: voters.length,
    newLetters: voters.filter((voter) => !codeOf(voter)).map(labelOf),
    ...(oldCodes === undefined && { areAllNew: true }),
  }
}
