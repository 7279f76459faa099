/**
 * Turns a registrar's decision about one person into a change for each of that person's elections. All of
 * them give out the same spare letter. If an earlier attempt reached only some, the plan completes it.
 */
import type { Client } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import {
  hasFinalTally,
  isBeforeClosing,
  isSameChange,
  isVoid,
  madeChanges,
  provisionsOf,
  type VoterChange,
} from '../../../core/ledger/index.ts'
import { type ProposedChange, registrarIndex } from '../changes/requests.ts'
import { waitingRequests } from '../changes/standing.ts'
import { OfficeError } from '../error.ts'
import { type Message, textOf } from '../message.ts'
import type { SigningKey } from '../offices.ts'
import { exclusivePapers } from '../series/allot.ts'
import { fetchPapers, paperOf } from '../series/papers.ts'
import { oneLine } from '../text.ts'
import { labelOf } from '../voters/compare.ts'
import { type Person, personKey } from '../voters/directory.ts'
import {
  type ElectionCodes,
  isLive,
  isUnusedOn,
  numberOn,
  type VoterRegister,
} from '../voters/voter-register.ts'
import { lookalikesIn, tagOf } from './added.ts'

export interface Decision {
  readonly kind: VoterChange['kind']
  readonly person: Person
  /** The weight of a new voter. */
  readonly weight?: bigint
  /** The uuids of a new voter's ballot papers. Default: all. */
  readonly papers?: readonly string[]
}

export interface Plan {
  /** Empty if the person is added already. */
  readonly wishes: readonly ProposedChange[]
  readonly spare: number | undefined
  /** Whether the old code has a ballot that counts. */
  readonly hasBallot: boolean
  /** The number of the spare letter that the person has now. */
  readonly held: number | undefined
  /** The names of the papers for which the person needs a further spare letter. */
  readonly ownLetters?: readonly string[]
  /** The warnings of {@link missedPapers}. */
  readonly missed?: readonly Message[]
  /** Whether the old letter has check numbers, which a cheating page may have seen. */
  readonly hasReturnCodes?: boolean
}

/** Thrown if a person's change is impossible. The desk shows `words` in the clerk's language. */
export class Impossible extends OfficeError {
  readonly words: Message
  constructor(words: Message) {
    super('change-invalid', textOf(words, 'en'))
    this.words = words
  }
}

type Signer = Pick<SigningKey, 'publicKey'>

/** Plans a change. A new voter must be noted (`notePerson`) before the register is loaded. */
export async function planChange(
  client: Pick<Client, 'voter' | 'election'>,
  register: VoterRegister,
  decision: Decision,
  signer: Signer,
): Promise<Plan> {
  const { kind, person, papers } = decision
  const name = labelOf(person)
  const noted = register.added.some((one) => personKey(one) === personKey(person))
  const live = register.elections.filter(isLive)
  if (kind === 'add' && noted && live.length === 0)
    return { wishes: [], spare: undefined, hasBallot: false, held: undefined }
  if (!live.some(({ record }) => record.roll && provisionsOf(record).spares && isBeforeClosing(record)))
    throw new Impossible((t) => t.spares.fixed)
  await requireAllPapers(client, register)
  const missed = await missedPapers(client, register)
  const own = live.filter((codes) => register.currentCode(person, codes))
  if (kind === 'add') requireNew(register, person, own.length > 0)
  else if (own.length === 0)
    throw new Impossible((t) => [t.spares.noCode({ name }), ...missed.map((one) => one(t))].join(' '))
  const numbers = own.flatMap((codes) => numberOn(codes, register.currentCode(person, codes)) ?? [])
  const isChosen = (codes: ElectionCodes): boolean =>
    !codes.firsts.has(personKey(person)) && (papers?.includes(codes.record.draft.uuid) ?? true)
  const all = kind === 'add' ? live.filter(isChosen) : own
  const begun =
    kind === 'remove' ? undefined : numbers.find((number) => all.some((codes) => isUnusedOn(codes, number)))
  const elections = all.filter((codes) => begun === undefined || isUnusedOn(codes, begun))
  const [held] = numbers
  if (elections.length === 0) return { wishes: [], spare: held, hasBallot: false, held }
  if (kind === 'add') {
    requireSamePapers(register, elections, person, signer)
    await requireCompatible(client, register, elections, person)
  }
  let { weight = 1n } = decision
  let hasBallot = false
  for (const codes of kind === 'add' ? [] : elections) {
    const standing = await client.voter(codes.record.draft.uuid, register.currentCode(person, codes)!)
    if (!standing.isOnRoll) throw new Impossible((t) => t.spares.noCode({ name }))
    if (standing.isStruckOff) throw new Impossible((t) => t.spares.onPaper({ name }))
    weight = standing.weight
    hasBallot ||= standing.tracker !== undefined
  }
  const wishesWith = (number = 0): readonly ProposedChange[] =>
    elections.map((codes) => ({ record: codes.record, change: changeOn(register, codes, decision, number) }))
  if (kind === 'remove') return { wishes: wishesWith(), spare: undefined, hasBallot, held, missed }
  const fitting = register.unusedSpares.filter(
    (one) => one.weight === weight && elections.every((codes) => isUnusedOn(codes, one.number)),
  )
  const spare =
    begun ??
    bestSpare(
      register,
      fitting.map(({ number }) => number),
      person,
      signer,
    )
  // The register is another registrar's word, so the roll must confirm the weight.
  for (const { record, spares } of elections) {
    const entry = spare === undefined ? undefined : await client.voter(record.draft.uuid, spares.get(spare)!)
    if (!entry?.isOnRoll || entry.weight !== weight)
      throw new Impossible((t) => t.spares.usedUp({ weight: `${weight}` }))
  }
  const ownLetters = elections
    .filter((one) => one.hasOwnLetters)
    .map(({ record }) => oneLine(record.draft.name))
  const hasReturnCodes = kind !== 'add' && elections.some(({ record }) => provisionsOf(record).returnCodes)
  return { wishes: wishesWith(spare), spare, hasBallot, held, ownLetters, missed, hasReturnCodes }
}

/**
 * Returns a warning for each ballot paper that has ended and can still get a corrected copy. That copy takes
 * over the paper's codes as they were when it ended.
 */
export async function missedPapers(
  client: Pick<Client, 'election'>,
  { elections }: VoterRegister,
): Promise<readonly Message[]> {
  const member = await paperOf(elections[0]?.record, client.election)
  if (member === undefined) return []
  const { papers } = await fetchPapers(client, member.id)
  const warnings: Message[] = []
  for (const { record } of papers)
    if (isVoid(record) && !hasFinalTally(record))
      warnings.push((t) => t.spares.missed({ paper: oneLine(record.draft.name) }))
  return warnings
}

/** Fails for one ballot paper alone, also for its copy. It cannot see which spares the others gave out. */
async function requireAllPapers(
  client: Pick<Client, 'election'>,
  { registers }: VoterRegister,
): Promise<void> {
  const record = registers.papers.find(({ register }) => register === registers.all)?.read.record
  const paper = await paperOf(record, client.election)
  if (paper !== undefined)
    throw new Impossible((t) => t.spares.ofSeries({ name: oneLine(paper.series.name), id: paper.id }))
}

/** Fails if a new voter's papers, held or chosen, exclude each other, like those of two wards. */
async function requireCompatible(
  client: Pick<Client, 'election'>,
  { registers, spares }: VoterRegister,
  chosen: readonly ElectionCodes[],
  person: Person,
): Promise<void> {
  const tag = toHex(tagOf(spares, person))
  // A cancelled paper counts, because its copy takes over its voters.
  const held = [...registers.papers, ...(registers.cancelled ?? [])]
    .map(({ read }) => read)
    .filter(({ record }) =>
      madeChanges(record).some(
        ({ request: { change } }) => change.kind === 'add' && toHex(change.person) === tag,
      ),
    )
  const places = await Promise.all([...held, ...chosen].map(({ record }) => paperOf(record, client.election)))
  const numbers = places.flatMap((place) => place?.number ?? [])
  const names = places[0] ? exclusivePapers(places[0].series, numbers) : []
  if (names.length > 0) throw new Impossible((t) => t.spares.exclusive({ papers: oneLine(names.join(', ')) }))
}

/**
 * Fails if requests wait to add the person to other papers than the chosen ones: only the papers that both
 * have in common would get the voter. A registrar may complete its own interrupted attempt.
 */
function requireSamePapers(
  register: VoterRegister,
  chosen: readonly ElectionCodes[],
  person: Person,
  signer: Signer,
): void {
  const tag = toHex(tagOf(register.spares, person))
  const requests = register.elections
    .filter((codes) => !codes.firsts.has(personKey(person)))
    .flatMap((codes) =>
      waitingRequests([codes.record])
        .filter(({ request: { change } }) => change.kind === 'add' && toHex(change.person) === tag)
        .map(({ signers }) => ({ codes, isOwn: signers.includes(registrarIndex(codes.record, signer)) })),
    )
  const asked = [...new Set(requests.map(({ codes }) => codes))]
  const coversAll = asked.every((codes) => chosen.includes(codes))
  if (coversAll && (asked.length === chosen.length || requests.every(({ isOwn }) => isOwn))) return
  const papers = asked.map(({ record }) => oneLine(record.draft.name)).join(', ')
  throw new Impossible((t) => t.spares.otherPapers({ name: labelOf(person), papers }))
}

function changeOn(
  register: VoterRegister,
  codes: ElectionCodes,
  { kind, person }: Decision,
  number: number,
): VoterChange {
  const [credential, spare] = [register.currentCode(person, codes)!, codes.spares.get(number)!]
  if (kind === 'add') return { kind, spare, person: tagOf(register.spares, person) }
  return kind === 'remove' ? { kind, credential } : { kind, credential, spare }
}

/**
 * Prefers a spare that is requested for this person, then a free one. Never signs one for two people. With
 * several papers, any request for another person bars a spare, because it could still be made on its paper.
 */
function bestSpare(
  register: VoterRegister,
  numbers: readonly number[],
  person: Person,
  signer: Signer,
): number | undefined {
  const claims = register.elections.flatMap((codes) =>
    waitingRequests([codes.record]).flatMap(({ request: { change }, signers }) => {
      if (!('spare' in change)) return []
      const other = register.personIn(codes, change)
      const isSame = other !== undefined && personKey(other) === personKey(person)
      return [
        {
          number: numberOn(codes, change.spare),
          isSame,
          bars: register.elections.length > 1 || signers.includes(registrarIndex(codes.record, signer)),
        },
      ]
    }),
  )
  const on = (number: number): typeof claims => claims.filter((claim) => claim.number === number)
  const allowed = numbers.filter((number) => on(number).every(({ isSame, bars }) => isSame || !bars))
  return (
    allowed.find((number) => on(number).some(({ isSame }) => isSame)) ??
    allowed.find((number) => on(number).length === 0) ??
    allowed[0]
  )
}

/** Fails if the person may be a voter, or was one. A removed voter may have voted on paper before. */
function requireNew({ people, added, spares }: VoterRegister, person: Person, hasCode: boolean): void {
  const tag = toHex(tagOf(spares, person))
  if (hasCode && added.some((one) => toHex(tagOf(spares, one)) === tag)) return
  const known = lookalikesIn(people)(person)
  if (known !== undefined) throw new Impossible((t) => t.spares.onList({ name: labelOf(known) }))
}

/** Returns the reason of a waiting request for one of these wishes. */
export function waitingReason(wishes: readonly ProposedChange[]): string | undefined {
  return wishes.flatMap(({ record, change }) =>
    waitingRequests([record]).filter(({ request }) => isSameChange(request.change, change)),
  )[0]?.request.reason
}

/** Returns what a registrar must know before signing a plan. */
export function planNotes(
  { kind, person, weight = 1n }: Decision,
  { hasBallot, held, ownLetters = [], missed = [], hasReturnCodes = false }: Plan,
): readonly Message[] {
  const notes: (Message | false)[] = [
    (t) => t.spares.acts[kind]({ name: labelOf(person) }),
    kind === 'add' && ((t) => t.spares.weight({ weight: `${weight}` })),
    hasBallot && ((t) => t.spares.hasBallot),
    held !== undefined && ((t) => t.spares.held({ number: held })),
    hasReturnCodes && ((t) => t.returnCodes.handOut),
  ]
  for (const paper of ownLetters) notes.push((t) => t.spares.ownLetters({ paper }))
  return [...notes.filter((note) => note !== false), ...missed]
}
