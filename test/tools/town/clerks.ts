/** Lets the town's two honest registrars act through the office's plans, as the commands and the desk do. */

import { strict as assert } from 'node:assert'
import { mkdtemp } from 'node:fs/promises'
import { join } from 'node:path'
import type { TaskId } from '../../../apps/desk/model/tasks/task.ts'
import { planVoterChange } from '../../../apps/office/acts/code-change/code-change.ts'
import { withConsequences } from '../../../apps/office/acts/consequences/consequences.ts'
import { fetchWeightFacts } from '../../../apps/office/acts/consequences/public-figures.ts'
import { contestsOf } from '../../../apps/office/acts/declaration/contests.ts'
import { planDeclaration } from '../../../apps/office/acts/declaration/declaration.ts'
import { joinTotals, planTotals, TOTALS } from '../../../apps/office/acts/paper/paper-count.ts'
import { planCountedTotals } from '../../../apps/office/acts/paper/totals-file.ts'
import type { JointTotalsPlan } from '../../../apps/office/acts/paper/totals-plan.ts'
import { type ActPlan, type ApprovedPlan, approve, hashOfPlan } from '../../../apps/office/acts/plan.ts'
import { planRelease } from '../../../apps/office/acts/release/release.ts'
import { planChange } from '../../../apps/office/acts/requests/changes.ts'
import { acceptDisclosure } from '../../../apps/office/acts/requests/disclosure.ts'
import { type AnyPlan, signChange } from '../../../apps/office/acts/requests/plan.ts'
import { planRolls, signRolls } from '../../../apps/office/acts/roll/roll-signing.ts'
import { fetchCarriedStrikes } from '../../../apps/office/acts/strike/carried-strikes.ts'
import { sendStrikes } from '../../../apps/office/acts/strike/send.ts'
import { planStrikes, signStrikes } from '../../../apps/office/acts/strike/strike.ts'
import { planUnstrike } from '../../../apps/office/acts/strike/unstrike.ts'
import { planSuccession, readDecisions } from '../../../apps/office/acts/succession.ts'
import { isFailure } from '../../../apps/office/base/error.ts'
import { withReadTotals } from '../../../apps/office/network/queries/hidden-totals.ts'
import { openSession, type SigningSession } from '../../../apps/office/network/session.ts'
import { singleRegister } from '../../../apps/office/register/codes/changes/added.ts'
import { copyCodes } from '../../../apps/office/register/codes/changes/copy.ts'
import type { VoterAnswers } from '../../../apps/office/register/codes/changes/identity.ts'
import { loadVoterRegister } from '../../../apps/office/register/codes/voter-register.ts'
import { memberFor, memberOf } from '../../../client/group/member.ts'
import { readOriginals } from '../../../client/queries/group.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { isCountHeld, mayHoldCount } from '../../../core/ledger/trustee/held-count.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { aGroup } from '../../support/groups.ts'
import { aChange, changeOffices } from '../../support/ledger/governance-builders.ts'
import { keyOf, privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import type { ReadTasks } from './desks.ts'
import { MIN_ONLINE_BALLOTS, type Townsperson } from './people.ts'
import { findStatement, totalsOf } from './totals.ts'
import {
  type CodeFiles,
  credentialOf,
  type DraftingContext,
  listOf,
  type TownWard,
  type TypedTotals,
} from './ward.ts'
import type { ClerkSignature, WarningChecker } from './warnings.ts'

export interface TownOffice extends DraftingContext {
  readonly wards: readonly TownWard[]
  /** Writes a line into the story of the seed. */
  readonly tell: (line: string) => void
  /** Runs before each signature, so that others can interfere. */
  readonly meanwhile: () => void
  /** Undefined if the run leaves the desks out. */
  readonly tasksOf: ReadTasks | undefined
  readonly warnings: WarningChecker
}

interface ActOptions {
  /** The clerks who sign, if not both. */
  readonly names?: readonly string[]
  /** Lists the wards in which the act would now take online ballots out of the count. */
  readonly listLosingWards?: () => readonly TownWard[]
  /** Runs after each signature. */
  readonly onSigned?: (signature: ClerkSignature) => void
}

/** `refused` leaves no signature. `refused late` follows the first clerk's. */
export type Refusal = 'refused' | 'refused late'

const REASON = 'The board has decided so'
const REPORTER = { progress: () => {}, warn: () => {}, signal: () => new AbortController().signal }

/**
 * The tasks that can lead to each act, by its first word. A clerk thinks of an act that is not `isDue`
 * without the desk, so only the second signature needs a task. The desk asks for totals and strikes before a
 * release.
 */
const TASKS: Readonly<Record<string, { readonly ids: readonly TaskId[]; readonly isDue?: true }>> = {
  strike: { ids: ['paper'] },
  open: { ids: ['provisional', 'declare', 'release', 'requests'], isDue: true },
  accept: { ids: ['compare', 'signatures', 'correction'] },
  take: { ids: ['requests'] },
  replace: { ids: ['requests'] },
  remove: { ids: ['requests'] },
  cancel: { ids: ['correction', 'requests'] },
  sign: { ids: ['correction'], isDue: true },
  carry: { ids: ['paper'], isDue: true },
  state: { ids: ['totals'], isDue: true },
  restate: { ids: ['totals'] },
  release: { ids: ['release', 'totals', 'paper'], isDue: true },
  declare: { ids: ['declare', 'lot'], isDue: true },
  seat: { ids: ['successor'], isDue: true },
}

/** Each act returns whether psephos took the signatures. */
export class TownClerks {
  readonly #office: TownOffice
  readonly #sessions = new Map<string, SigningSession>()
  /** The last plan that a clerk has seen. */
  #shown: ActPlan | undefined
  /** Set while the clerks accept disclosures. It collects the elections in which a signature has done so. */
  #accepted: Set<string> | undefined
  /** Set if psephos has refused the last act, because it would reveal a vote. */
  #refusal: Refusal | undefined
  #names: readonly string[] = ['registrar 1', 'registrar 2']

  constructor(office: TownOffice) {
    this.#office = office
  }

  async #session(name: string): Promise<SigningSession> {
    const key = { office: 'registrar', privateKey: privateKeyOf(name), path: name } as const
    const session =
      this.#sessions.get(name) ??
      (await openSession(this.#office.connection, key, { timeoutS: 0, reporter: REPORTER }))
    this.#sessions.set(name, session)
    return session
  }

  /** Shows a plan with its consequences, as desk and terminal do. */
  async #show<P extends ActPlan>(plan: P, { client, key }: SigningSession): Promise<P> {
    const checked = await withConsequences(client, plan)
    const shown =
      this.#office.setting.fault === 'small-subtotals'
        ? { ...checked, disclosure: undefined }
        : acceptDisclosure(checked, { acceptDisclosure: this.#accepted !== undefined, reason: REASON }, key)
    this.#shown = shown
    return shown
  }

  async #approve<P extends ActPlan>(plan: P, session: SigningSession): Promise<ApprovedPlan<P>> {
    const shown = await this.#show(plan, session)
    return approve(shown, hashOfPlan(shown))
  }

  async #each(
    act: string,
    sign: (session: SigningSession, index: number) => Promise<unknown>,
    { names = this.#names, listLosingWards, onSigned }: ActOptions = {},
  ): Promise<boolean> {
    const { tell, meanwhile, network, tasksOf, warnings } = this.#office
    let refusal: Refusal = 'refused'
    this.#refusal = undefined
    const { ids = [], isDue } = TASKS[act.split(' ')[0]!] ?? {}
    try {
      for (const [index, name] of names.entries()) {
        meanwhile()
        const [tasks, before] = [await tasksOf?.(name), network.time]
        const [sent, losing] = [network.overheard.length, listLosingWards?.() ?? []]
        try {
          await sign(await this.#session(name), index)
        } finally {
          // A refused signature counts, too, because the cheat can send it again.
          if (network.overheard.length > sent) {
            const plan = this.#shown!
            const signature = { act, problems: plan.problems, transactions: network.overheard.slice(sent) }
            this.#noteAcceptance(plan)
            refusal = 'refused late'
            const discardsBallots = losing.some(({ uuid }) => plan.elections.includes(uuid))
            warnings.note(signature, discardsBallots)
            onSigned?.(signature)
          }
        }
        if (tasks && network.time > before && (isDue || index > 0))
          assert.ok(
            ids.some((id) => tasks.includes(id)),
            `no task: ${name} can ${act}, but has only [${tasks}]`,
          )
      }
      tell(`The clerks ${act}.`)
      return true
    } catch (error) {
      if (!isFailure(error)) throw error
      if (error.code === 'reveals-votes') this.#refusal = refusal
      tell(`The clerks cannot ${act}: ${error.message}`)
      return false
    }
  }

  #noteAcceptance({ disclosure }: ActPlan): void {
    if (disclosure?.reason === undefined) return
    const { wards, warnings, tell } = this.#office
    tell('  accepted a disclosure')
    for (const ward of wards.filter(({ uuid }) => disclosure.elections.includes(uuid))) {
      this.#accepted!.add(ward.uuid)
      if (disclosure.act === 'totals') warnings.accept(ward, 'paper')
      if (disclosure.act === 'release') warnings.accept(ward, 'paper', 'online')
    }
  }

  /** Runs an act in which both clerks accept any disclosure by name. Returns the elections that had one. */
  async accepting(act: () => Promise<unknown>): Promise<ReadonlySet<string>> {
    const accepted = new Set<string>()
    this.#accepted = accepted
    await act().finally(() => {
      this.#accepted = undefined
    })
    return accepted
  }

  #request(
    act: string,
    plan: (session: SigningSession) => AnyPlan | Promise<AnyPlan>,
    options?: ActOptions,
  ): Promise<boolean> {
    const sign = async (session: SigningSession): Promise<unknown> =>
      signChange(await this.#approve(await plan(session), session), session)
    return this.#each(act, sign, options)
  }

  #hasBallots(ward: TownWard, people?: readonly Townsperson[]): boolean {
    const credentials = people?.map((person) => credentialOf(ward, person))
    return this.#office.network.countBallots(ward.uuid, credentials) > 0
  }

  #records(wards: readonly TownWard[]): readonly ElectionRecord[] {
    return wards.map(({ uuid }) => this.#office.network.record(uuid))
  }

  async strike(ward: TownWard, people: readonly Townsperson[]): Promise<void> {
    if (people.length === 0) return
    const sign = async (session: SigningSession): Promise<void> => {
      const boxes = [{ read: await session.client.election(ward.uuid) }]
      const plan = await planStrikes(session.client, boxes, linesOf(ward, people))
      await signStrikes(await this.#approve(plan, session), session)
    }
    const listLosingWards = (): readonly TownWard[] => (this.#hasBallots(ward, people) ? [ward] : [])
    const isSigned = await this.#each(`strike off ${namesOf(ward, people)}`, sign, { listLosingWards })
    if (isSigned) for (const person of people) ward.struck.add(person)
  }

  async takeBack(ward: TownWard, people: readonly Townsperson[]): Promise<void> {
    if (people.length === 0) return
    const isSigned = await this.#request(
      `take back the strikes of ${namesOf(ward, people)}`,
      async (session) => {
        const boxes = [{ read: await session.client.election(ward.uuid) }]
        return planUnstrike(session, boxes, linesOf(ward, people), session.key, { reason: REASON })
      },
    )
    if (isSigned) for (const person of people) ward.struck.delete(person)
  }

  /** Replaces or removes a code. `signers` are the places of the clerks who sign now. */
  async revoke(
    ward: TownWard,
    person: Townsperson,
    kind: 'replace' | 'remove',
    signers = [0, 1],
  ): Promise<boolean> {
    let spare: number | undefined
    const plan = async ({ client, key }: SigningSession): Promise<AnyPlan> => {
      const register = await loadVoterRegister(singleRegister(this.#records([ward])[0]!, ward.codes.register))
      const planned = await planVoterChange(client, register, { kind, person, reason: REASON }, key)
      spare = planned.spare
      return planned
    }
    const names = signers.map((index) => this.#names[index]!)
    const isSigned = await this.#request(`${kind} the code of ${namesOf(ward, [person])}`, plan, {
      names,
      listLosingWards: () => (this.#hasBallots(ward, [person]) ? [ward] : []),
    })
    if (isSigned && spare !== undefined && signers.includes(1)) ward.letters.set(person, spare)
    return isSigned
  }

  /** Signs paper totals. With `isAlone`, only the first clerk does. */
  async stateTotals(ward: TownWard, typed: TypedTotals, isAlone = false): Promise<Refusal | undefined> {
    const { network, setting, warnings } = this.#office
    const { votes, slip } = typed
    const act = `${ward.typed ? 'restate' : 'state'} ${votes.length} paper ballots in ${ward.uuid}`
    if (setting.fault === 'refused-recount' && ward.counted?.length === votes.length) return undefined

    const sign = async (session: SigningSession): Promise<unknown> =>
      TOTALS.sign(await this.#approve(await this.#planTotals(ward, typed, session), session), session)
    const isSigned = await this.#each(slip ? `${act}, with ${slip}` : act, sign, {
      names: this.#names.slice(0, isAlone ? 1 : 2),
      onSigned: (signature) => warnings.readTotals(signature, ward, typed),
    })
    if (!isSigned || isAlone) return this.#refusal

    const agreed = agreedTotals(network.record(ward.uuid))
    assert.equal(
      agreed && agreed.ballots + (agreed.sealed?.ballots ?? 0),
      votes.length,
      'totals are not agreed',
    )
    const counted = agreed!.sealed ? findStatement(setting.contest, ward, agreed!)!.votes : votes
    Object.assign(ward, { stated: votes, counted, isHeldBack: false })
    return undefined
  }

  /** The clerks' count file states no invalid ballots. Rankings would need a further file. */
  async #planTotals(
    { uuid }: TownWard,
    typed: TypedTotals,
    session: SigningSession,
  ): Promise<JointTotalsPlan> {
    const { network, setting } = this.#office
    const { key } = session
    const totals = totalsOf(setting.contest, typed)
    if (setting.contest === 'ranking')
      return joinTotals([
        planTotals(withReadTotals(network.record(uuid), key), key.publicKey, totals, network.time),
      ])

    const [weight, row] = [Number(totals.details!.weight), totals.counts[0]!.map(Number)]
    const file = {
      ballots: totals.ballots,
      result: [row],
      weight: setting.weights === 'equal' ? undefined : weight,
      invalid: setting.fault === 'inferred-invalid' ? [weight - sumOf(row)] : undefined,
    }
    return planCountedTotals(session, uuid, 'count.json', utf8(JSON.stringify(file)))
  }

  async #planRelease(wards: readonly TownWard[], { client, key }: SigningSession): Promise<AnyPlan> {
    const records = this.#records(wards)
    const reads = await Promise.all(records.map((record) => readOriginals(client, record)))
    const originals = reads.flat().map(memberOf)
    // The clerks of a town carry over every strike that still holds, but keep no notes beside their keys.
    return planRelease(records.map(memberFor), key, {
      originals,
      earlierPaper: 'struck',
      acceptDisclosure: this.#accepted !== undefined,
    })
  }

  /** Looks at the plan of the release, and says whether it shows a problem. */
  async doubtRelease(wards: readonly TownWard[]): Promise<boolean> {
    let problems: readonly unknown[] = []
    const look = async (session: SigningSession): Promise<void> => {
      problems = (await this.#show(await this.#planRelease(wards, session), session)).problems
    }
    await this.#each('look at the release', look, { names: this.#names.slice(0, 1) })
    return problems.length > 0
  }

  /** Whether the trustee waits for its operator, by the rule of the real one. */
  async isHeld({ uuid }: TownWard): Promise<boolean> {
    const { setting, network, connection } = this.#office
    const record = network.record(uuid)
    if (setting.fault === 'small-subtotals' || record.phase !== 'decrypting' || !mayHoldCount(record))
      return false
    return isCountHeld(record, await fetchWeightFacts(connection.client, record))
  }

  async release(wards: readonly TownWard[]): Promise<Refusal | undefined> {
    const { network, setting } = this.#office
    // Only version 6 seals ballots for ever.
    const isLost = (record: ElectionRecord): boolean =>
      setting.version === 6 &&
      !setting.countsEveryBallot &&
      statusOf(record) === 'closed' &&
      record.voted > 0 &&
      record.voted < MIN_ONLINE_BALLOTS
    await this.#request('release the count', (session) => this.#planRelease(wards, session), {
      listLosingWards: () => wards.filter(({ uuid }) => isLost(network.record(uuid))),
    })
    return this.#refusal
  }

  openSealed(wards: readonly TownWard[]): Promise<boolean> {
    return this.#request('open the sealed ballots', (session) => this.#planRelease(wards, session))
  }

  /** Cancels elections, or voids their result. */
  cancel(wards: readonly TownWard[], reason: string = REASON): Promise<boolean> {
    return this.#request(
      `cancel ${wards.map(({ uuid }) => uuid).join(', ')}`,
      ({ key }) => planChange(this.#records(wards).map(memberFor), { kind: 'cancel' }, reason, key),
      { listLosingWards: () => wards.filter((ward) => this.#hasBallots(ward)) },
    )
  }

  /** Fails unless the administrator's desk asks for the copy of a cancelled election. */
  async expectCorrection(): Promise<void> {
    const tasks = await this.#office.tasksOf?.(this.#names[0]!)
    assert.ok(tasks?.includes('correction') ?? true, 'no task: the administrator can publish a copy')
  }

  /** Makes new codes for a copy from the town's list. If psephos asks, the clerks say who the new names were. */
  async copyCodes(
    election: string,
    { people, codes }: TownWard,
    formerNames: Readonly<Record<string, string>>,
  ): Promise<CodeFiles> {
    const { connection, folder, setting } = this.#office
    const out = await mkdtemp(join(folder, 'copy-'))
    const options = { election, out, voters: 'voters.csv', oldRegister: codes.register, listOnly: true }
    const copy = (answers: VoterAnswers): Promise<CodeFiles> =>
      copyCodes(connection.client, listOf(people), { ...options, answers }, REPORTER)
    return copy({ areOthersNew: setting.fault === 'lost-voter' }).catch((error) => {
      if (!isFailure(error, 'voter-unclear')) throw error
      return copy({ same: formerNames })
    })
  }

  /** Publishes and signs a roll. The roll of a copy is compared with the town's list. */
  async signRoll({ uuid, people, codes, original }: TownWard): Promise<Refusal | undefined> {
    const files = original && {
      list: listOf(people),
      register: [codes.register],
      oldRegister: original.codes.register,
    }
    await this.#each(`${original ? 'sign' : 'accept'} the roll of ${uuid}`, async (session, index) => {
      const input = { ...files, registrar: session.key.publicKey, publishes: index === 0 }
      const plan = await planRolls(session.client, uuid, codes.roll, input, REPORTER)
      await signRolls(await this.#approve(plan, session), session)
    })
    return this.#refusal
  }

  /** Repeats the original's strikes in a copy. psephos finds the people. */
  async carry(copy: TownWard): Promise<void> {
    const original = copy.original!
    const files = { register: copy.codes.register, oldRegister: original.codes.register }
    const isSigned = await this.#each(`carry the strikes over to ${copy.uuid}`, async (session) => {
      const read = await session.client.election(copy.uuid)
      const { voters } = await fetchCarriedStrikes(session.client, read.record, files)
      if (voters.length === 0) return
      const plan = await planStrikes(session.client, [{ read }], voters)
      await sendStrikes(await this.#approve(plan, session), session)
    })
    if (isSigned) for (const person of original.struck) if (!person.isRemoved) copy.struck.add(person)
  }

  /** Returns the answers between which the declaration needs a lot, once any difference is accepted. */
  tiedAnswers(wards: readonly TownWard[]): readonly number[] {
    const all = this.#records(wards)
    return contestsOf(aGroup(all, 'poll'), {}, all)[0]?.ties[0]?.answers ?? []
  }

  /** Returns what psephos advises if it refuses the declaration. */
  adviseOnDeclaration(wards: readonly TownWard[]): string | undefined {
    try {
      planDeclaration(
        aGroup(this.#records(wards), 'poll'),
        { publicKey: keyOf(this.#names[0]!) },
        { leavesTies: true },
      )
      return undefined
    } catch (error) {
      if (!isFailure(error)) throw error
      this.#office.tell(`psephos refuses the declaration: ${error.message} (${error.remedy})`)
      return error.remedy
    }
  }

  declare(
    wards: readonly TownWard[],
    order: readonly number[],
    acceptsDifference: boolean,
  ): Promise<boolean> {
    const lots = order.length === 0 ? {} : { [wards[0]!.uuid]: [{ question: 0, order }] }
    return this.#request('declare the result', ({ key }) =>
      planDeclaration(aGroup(this.#records(wards), 'poll'), key, {
        lots,
        acceptsDifference,
        reason: REASON,
      }),
    )
  }

  /** The second clerk loses the key. The validators admit a new one, and remove a cheat who signs nothing. */
  async replaceKey(wards: readonly TownWard[]): Promise<boolean> {
    const { network, setting } = this.#office
    const [leaving, joining] = ['registrar 2', 'registrar 4']
    const cheat = setting.hasCheat ? [aChange('registrar', { leaving: 'registrar 3' })] : []
    changeOffices(network.chain, aChange('registrar', { leaving, joining }), ...cheat)
    this.#names = ['registrar 1', joining]
    const seat = { office: 'registrar', leaving: keyOf(leaving), joining: keyOf(joining) } as const
    await this.#request(
      'seat a successor',
      async (session) =>
        planSuccession(this.#records(wards).map(memberFor), seat, await readDecisions(session), session.key),
      {
        names:
          setting.registrars === 3 && !setting.hasCheat ? ['registrar 1', 'registrar 3'] : ['registrar 1'],
      },
    )
    return this.#records(wards).every((record) => registrarSeatOf(record, seat.joining) >= 0)
  }
}

function linesOf(ward: TownWard, people: readonly Townsperson[]) {
  return people.map((person) => ({ name: person.name, credential: credentialOf(ward, person) }))
}

function namesOf({ uuid }: TownWard, people: readonly Townsperson[]): string {
  return `${people.map(({ name }) => name).join(', ')} in ${uuid}`
}
