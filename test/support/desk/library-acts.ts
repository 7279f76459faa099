/**
 * Plans each act of the table of offers through the library, with its suggested values. It then signs the plan at a
 * peer that checks the transactions by the ledger's rules and takes none, so the chain stays as it is.
 */

import { strict as assert } from 'node:assert'
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { OfferedAct } from '../../../apps/office/acts/offers.ts'
import { CHANGE_ACTS } from '../../../apps/office/acts/requests/changes.ts'
import {
  Administrator,
  type Change,
  OfficeError,
  type Plan,
  Registrar,
  type RollFiles,
  type Situation,
} from '../../../apps/office/library/office.ts'
import { type Member, memberFor } from '../../../client/group/member.ts'
import { present } from '../../../core/base/present.ts'
import type { CodedError } from '../../../core/base/result.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { pollIdIn } from '../../../core/ledger/record/poll-id.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { viewOf } from '../client/certified-peers.ts'
import { aWebPeer, type WebPeer } from '../client/web-peers.ts'
import { privateKeyOf, recordOf, type TestChain } from '../ledger/ledger-builders.ts'
import type { DeskScene } from './desk.ts'
import { plainCodes } from './plain-codes.ts'

export type ActName = OfferedAct | 'dispose'
export type ActOffer = Situation['acts'][string]
export type ActOffers = Readonly<Record<ActName, ActOffer>>

/** The voters whom the acts name: one who never votes on paper, and one who may. */
export const [ONLINE_VOTER, PAPER_VOTER] = ['Kai', 'Lea']
const REASON = { reason: 'Statutes' }
const MINUTE_MS = 60_000
/** The code with which the peer refuses each transaction after its check. */
const NOT_TAKEN = 'bad-signature'

/** The acts that share a method of the library. If one of them is on offer, the method takes that one. */
const SAME_METHOD: readonly (readonly ActName[])[] = [
  ['move', 'reopen'],
  ['close', 'count'],
  ['cancel', 'end', 'void'],
]

/** The refusals that the table cannot foresee: the record names no striker, and has no roll of the next motion. */
const UNFORESEEN: Readonly<Partial<Record<ActName, string>>> = {
  'retract-strike': 'already-struck',
  'sign-motion': 'motion-outdated',
  'open-motion': 'motion-outdated',
}

/** What the plans are about. */
interface Subject {
  readonly registrar: Registrar
  readonly administrator: Administrator
  readonly member: Member
  /** The id of a meeting, or else the election's uuid. */
  readonly id: string
  /** The number of a meeting's latest motion. */
  readonly motion: number
  readonly voters: readonly { readonly name: string }[]
  /** A roll that no desk has. */
  readonly newRoll: RollFiles
  /** The files of the desk that has made the codes, or else those of `newRoll`. */
  readonly files: { readonly roll: string; readonly register: string }
  readonly directory: string
}

type Planner = (subject: Subject, offer: ActOffer) => Promise<Plan<unknown>>

/** The desk changes all electorates of a poll together. */
const wholeIdOf = ({ uuid }: Member): string => pollIdIn(uuid) ?? uuid

const changing =
  (change: (member: Member) => Change): Planner =>
  ({ registrar, member }, offer) => {
    const closing = offer.isPossible ? offer.closing : undefined
    const wanted = closing ? ({ kind: 'move', to: closing.suggested } as const) : change(member)
    return registrar.planChange(wholeIdOf(member), wanted, { ...REASON, mayRelease: false })
  }
const movingTo = (time: number): Change => ({ kind: 'move', to: new Date(time).toISOString() })
const extending = changing(({ closesAt }) => movingTo(Math.max(closesAt, Date.now()) + 60 * MINUTE_MS))
const closing = changing(() => ({ kind: 'close' }))
const cancelling = changing(() => ({ kind: 'cancel' }))

const writeMotions = async ({ registrar, id, member, directory }: Subject): Promise<string | undefined> =>
  member.roll && !member.isVotedOn ? registrar.prepareMeeting(id, directory) : undefined

const changingVoter =
  (kind: 'replace' | 'add' | 'remove', voter: string): Planner =>
  async (subject) => {
    const { registrar, member, files } = subject
    if (kind === 'remove') await writeMotions(subject)
    return registrar.planVoterChange(member.uuid, { kind, voter }, { registers: [files.register], ...REASON })
  }

const onMotion =
  (act: 'sign' | 'open' | 'close' | 'cancel'): Planner =>
  async (subject) =>
    subject.registrar.planMotion(
      subject.id,
      { act, number: subject.motion },
      present({ motions: await writeMotions(subject) }),
    )

/** The library has no method for `correct` and `count-others`. A return key needs an election with return codes. */
const PLANNERS: Readonly<Record<ActName, Planner | undefined>> = {
  correct: undefined,
  'count-others': undefined,
  'return-key': undefined,
  'publish-roll': ({ registrar, member, newRoll, voters }) =>
    registrar.planRoll(member.uuid, newRoll, voters, { acceptDisclosure: true }),
  'sign-roll': ({ registrar, member, files, voters }) =>
    registrar.planRollSignature(member.uuid, files, voters, { acceptDisclosure: true }),
  move: extending,
  reopen: extending,
  shorten: changing(({ closesAt }) => movingTo(closesAt - MINUTE_MS)),
  close: closing,
  count: closing,
  withdraw: changing(({ questions }) => ({ kind: 'withdraw', name: `${questions[0]!.answers[0]}` })),
  cancel: cancelling,
  end: cancelling,
  void: cancelling,
  draft: ({ administrator, member }) => administrator.planWithdrawal(wholeIdOf(member), REASON),
  'new-code': changingVoter('replace', ONLINE_VOTER),
  'add-voter': changingVoter('add', 'Yan'),
  'remove-voter': changingVoter('remove', ONLINE_VOTER),
  strike: ({ registrar, member, files }) =>
    registrar.planStrike(member.uuid, [{ name: ONLINE_VOTER }], { registers: [files.register] }),
  'retract-strike': ({ registrar, member, files }) =>
    registrar.planStrikeRetraction(member.uuid, [{ name: PAPER_VOTER }], { registers: [files.register] }),
  unstrike: ({ registrar, member, files }) =>
    registrar.planUnstrike(member.uuid, [{ name: PAPER_VOTER }], { registers: [files.register], ...REASON }),
  totals: ({ registrar, member: { uuid, questions, votersOnPaper: ballots } }) => {
    const result = questions.map((question) => {
      const votes = question.answers.map((_, i) => (i === 0 ? ballots : 0))
      return 'blank' in question && question.blank ? [0, ...votes] : votes
    })
    return registrar.planTotals(uuid, { ballots, result }, { acceptDisclosure: true, ...REASON })
  },
  'word-motion': ({ administrator, id }) =>
    administrator.planWording(id, { question: 'Another motion?', majority: 'more than 1/2 of valid votes' }),
  'sign-motion': onMotion('sign'),
  'open-motion': onMotion('open'),
  'close-motion': onMotion('close'),
  'cancel-motion': onMotion('cancel'),
  release: ({ registrar, id }) => registrar.planRelease(id),
  declare: ({ registrar, id }) =>
    registrar.planDeclaration(id, { leaveTie: true, acceptDifference: true, ...REASON }),
  successor: ({ registrar, id }) => registrar.planSuccessor(id),
  dispose: ({ registrar, id }) => registrar.planDisposal(id, { keepNoDossier: true, ...REASON }),
}

/** The library's view of one election in one state, for a clerk who is registrar and administrator. */
export interface LibraryVisit extends AsyncDisposable {
  readonly member: Member
  /** The registrar's own. */
  readonly situation: Situation
  readonly offers: ActOffers
  /** Checks that the library and the ledger take an act exactly if it is offered. Returns false after a refusal in `UNFORESEEN`. */
  assertPlan(act: ActName): Promise<boolean>
}

/** The officers of some desks, in a program. */
export class LibraryActs implements AsyncDisposable {
  readonly #desks: readonly DeskScene[]
  readonly #chain: TestChain
  readonly #folder: string
  readonly #voters: Subject['voters']
  readonly #newRolls = new Map<string, Subject['files']>()
  readonly #directories = new Map<string, string>()
  readonly #peer: Promise<WebPeer>
  #onSubmit: (rejections: readonly CodedError[]) => void = () => {}

  constructor(desks: readonly DeskScene[], names: readonly string[]) {
    const { chain, folder } = desks[0]!
    this.#desks = desks
    this.#chain = chain
    this.#folder = `${folder}-library`
    this.#voters = names.map((name) => ({ name }))
    this.#peer = aWebPeer(chain.networkId, () => viewOf(chain), {
      submit: (batch) => {
        const results = batch.map((one) => checkTransaction(chain.state, one, chain.state.head.time + 1))
        this.#onSubmit(results.flatMap((result) => (result.ok ? [] : result.error)))
        return batch.map(() => ({ code: NOT_TAKEN, detail: '' }))
      },
    })
    mkdirSync(this.#folder)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await (await this.#peer).stop()
  }

  /** Opens the keys of the registrar with this name, and of the administrator. */
  async visit(name: string, uuid: string): Promise<LibraryVisit> {
    const registrar = await Registrar.open(await this.#prepareKey('registrar', name))
    const administrator = await Administrator.open(await this.#prepareKey('administrator', 'administrator 1'))
    const member = memberFor(recordOf(this.#chain, uuid))
    const id = member.isVotedOn ? uuid : member.membership!.id

    const situation = await registrar.situation(uuid)
    const askFor = async (other: string) =>
      (other === uuid ? situation : await registrar.situation(other)).acts
    const { release, declare } = await askFor(id)
    const whole = await askFor(wholeIdOf(member))
    const changes = Object.fromEntries(CHANGE_ACTS.map((act) => [act, whole[act]]))
    const { draft, correct, 'word-motion': wording } = (await administrator.situation(wholeIdOf(member))).acts
    const ofChair = { draft, 'word-motion': wording, ...(correct!.isPossible && { correct }) }
    const offers = { ...situation.acts, ...changes, release, declare, ...ofChair } as ActOffers

    const motion = Math.max(1, elections(this.#chain.state).length - 1)
    const known = { registrar, administrator, member, id, motion, voters: this.#voters }
    let files = this.#newRolls.has(uuid) ? undefined : await this.#prepareFiles(registrar, uuid)
    return {
      member,
      situation,
      offers,
      assertPlan: async (act) => {
        const [offer, plan] = [offers[act], PLANNERS[act]]
        const alike = SAME_METHOD.find((same) => same.includes(act)) ?? []
        if (!plan || (!offer.isPossible && alike.some((other) => offers[other].isPossible))) return true
        files ??= await this.#prepareFiles(registrar, uuid)
        return this.#assertPlan(act, offer, plan({ ...known, ...files }, offer))
      },
      [Symbol.asyncDispose]: async () => void (await Promise.all([registrar.close(), administrator.close()])),
    }
  }

  async #assertPlan(act: ActName, offer: ActOffer, planning: Promise<Plan<unknown>>): Promise<boolean> {
    const table = offer.isPossible ? `the table offers ${act}` : `the table refuses ${act} (${offer.message})`
    const plan = await planning.catch((error) =>
      error instanceof OfficeError ? error : Promise.reject(error),
    )
    if (plan instanceof OfficeError) {
      if (plan.code === UNFORESEEN[act]) return false
      assert.ok(
        !offer.isPossible && offer.code === plan.code,
        `${table}, but the library says ${plan.code}: ${plan.message}`,
      )
      return true
    }

    // A program can repeat an act. Its plan then sends nothing.
    const rejections = await this.#rehearse(plan)
    if (rejections === undefined) return true
    assert.ok(offer.isPossible, `${table}, but the library signs it`)
    const [rejection] = rejections
    assert.ok(
      !rejection || rejection.code === UNFORESEEN[act],
      `${table}, but the ledger says: ${rejection?.detail}`,
    )
    return !rejection
  }

  /** Signs a plan. Returns the ledger's objections to its first batch; undefined if it sends nothing. */
  #rehearse({ sign, problems }: Plan<unknown>): Promise<readonly CodedError[] | undefined> {
    const { promise: submitted, resolve } = Promise.withResolvers<readonly CodedError[]>()
    this.#onSubmit = resolve
    // After a refusal, some acts read the record again until their key is closed.
    const signed = sign({ accept: problems.map(({ code }) => code) }).then(() => undefined)
    return Promise.race([submitted, signed])
  }

  async #prepareKey(office: 'registrar' | 'administrator', name: string) {
    const keyFile = join(this.#folder, `${name}.key`)
    if (!existsSync(keyFile)) await saveKey(keyFile, privateKeyOf(name), office)
    const genesisFile = join(this.#desks[0]!.folder, 'genesis.json')
    return { genesisFile, keyFile, peers: [(await this.#peer).address], onWarning: () => {} }
  }

  /** Copies the codes of the desk that has made them. The last copy stays when the desk deletes its own. */
  async #prepareFiles(
    registrar: Registrar,
    uuid: string,
  ): Promise<Pick<Subject, 'newRoll' | 'files' | 'directory'>> {
    const filesIn = (path: string) => ({
      roll: join(path, 'roll.json'),
      register: join(path, 'register.csv'),
    })
    if (!this.#newRolls.has(uuid)) {
      const out = join(this.#folder, uuid)
      await registrar.makeCodes(uuid, { voters: this.#voters, out })
      this.#newRolls.set(uuid, filesIn(out))
      this.#directories.set(uuid, out)
    }

    const maker = this.#desks.find(({ folder }) =>
      existsSync(join(folder, 'elections', uuid, 'credentials', 'credentials.csv')),
    )
    if (maker) {
      // A plan notes a new voter beside the register.
      rmSync(join(`${maker.folder}-plain`, uuid), { recursive: true, force: true })
      this.#directories.set(uuid, plainCodes(maker.folder, uuid))
    }
    const directory = this.#directories.get(uuid)!
    return { newRoll: this.#newRolls.get(uuid)!, files: filesIn(directory), directory }
  }
}
