/**
 * Registrars act at random on a real ledger. The test keeps its own book of what they have left undone,
 * and all desks must show exactly that.
 */

import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { BackgroundWork } from '../../../apps/desk/model/background-work.ts'
import { Keyring } from '../../../apps/desk/model/keyring.ts'
import { loadPaperStatus } from '../../../apps/desk/model/paper/status.ts'
import { dueTasks } from '../../../apps/desk/model/tasks/index.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { namedIn } from '../../../apps/office/acts/strike/standing.ts'
import { vacanciesOf } from '../../../apps/office/acts/succession.ts'
import { chooseExpiry } from '../../../apps/office/network/queries/later-decisions.ts'
import { paperMembers, singleMember } from '../../../apps/office/network/queries/selection.ts'
import { memberFor } from '../../../client/group/member.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { resolveUnstrikeAct } from '../../../core/ledger/requests/unstrike.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { ChangeRequest, PlanChange } from '../../../core/ledger/types.ts'
import { runsByDepth } from '../../support/basics/depth.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { atADesk, type DeskScene } from '../../support/desk/desk.ts'
import { paperTotals, replaceRegistrar } from '../../support/desk/ending.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import { aGroup } from '../../support/groups.ts'
import {
  aRequest,
  aSignature,
  credentialOf,
  published,
  replacing,
  rollIndexesOf,
} from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  agreeOn,
  declaring,
  decryptBy,
  RELEASE,
  type RequestedAct,
  requestedBy,
  succeeding,
} from '../../support/ledger/endings.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  aRequestFor,
  aRequestSignature,
  aStrike,
  closeElection,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const HOUR_MS = 3_600_000
const REGISTRARS = ['registrar 1', 'registrar 2']
const COPY = 'CorrectedCopy1'
const ACTS = ['replace', 'extend', 'withdraw', 'strike', 'unstrike', 'retract'] as const

/** For each kind of outstanding work: its tasks, and how a page words them. */
const SHOWN = {
  roll: [/^(?:signatures|compare)$/, /sign the list of voters|Compare the list/g],
  change: [/^requests$/, /href="(?:request\?|changes\?|spares\?[^"]*request=)/g],
  strike: [/^paper$/, /can still be counted twice/g],
  totals: [/^totals$/, /href="totals\?/g],
  release: [/^release$/, /href="release\?/g],
  declaration: [/^declare$/, /href="declare\?/g],
  successor: [/^successor$/, /href="successor\?/g],
  letter: [/^spare-letter$/, /Hand out a spare letter|Give spare letter/g],
  message: [/^tell-voters$/, /Tell the voters/g],
} as const
type Owed = keyof typeof SHOWN

const SCRIPTS = fc.record({
  steps: fc.array(fc.tuple(fc.constantFrom(...ACTS), fc.constantFrom(1, 2)), {
    minLength: 10,
    maxLength: 16,
  }),
  end: fc.constantFrom('count', 'copy'),
})
interface Script {
  readonly steps: readonly (readonly [(typeof ACTS)[number], number])[]
  readonly end: 'count' | 'copy'
}

/** Plays a script. After each signature, yields an election's uuid and what is outstanding in it. */
function* play(
  chain: TestChain,
  { steps, end }: Script,
  start: number,
): Generator<[string, readonly Owed[]]> {
  const hour = (count: number): number => start + count * HOUR_MS
  const closing = { earliest: hour(2), latest: hour(20), reopenMs: 0, leastVoters: 3 }
  const terms = { registrars: REGISTRARS.map(keyOf), opensAt: hour(1), closesAt: hour(2) }
  const draft = aDraftWith({ provisions: { closing, spares: 3, withdrawals: true, release: true } }, terms)
  const { uuid } = draft
  extend(chain, [], start)
  const signRoll = published(chain, draft)
  extend(chain, [signRoll(1, rollIndexesOf([4, 5, 6]))])
  yield [uuid, ['roll']]
  extend(chain, [signRoll(2, rollIndexesOf([4, 5, 6]))])
  extend(chain, [], draft.opensAt)

  const made = { replace: 0, extend: 0, withdraw: 0 }
  const limits = { replace: 3, extend: 8, withdraw: 1 }
  const asked = new Map<string, { readonly by: number; readonly request: ChangeRequest }>()
  const strikers = new Set<number>()
  const undoers = new Set<number>()
  const times = (count: number, owed: Owed): Owed[] => Array(count).fill(owed)
  const book = (): readonly Owed[] => [
    ...times(asked.size, 'change'),
    ...times(undoers.size, 'change'),
    ...times(strikers.size % 2, 'strike'),
    ...times(made.replace, 'letter'),
    ...times(Math.min(made.extend, 1) + made.withdraw, 'message'),
  ]
  // Each of these returns false if the registrar cannot do this now.
  const tryStrike = (act: 'strike' | 'unstrike', by: number): boolean => {
    if (act === 'strike') {
      if (strikers.has(by)) return false
      strikers.add(by)
      extend(chain, [aStrike(chain, uuid, `registrar ${by}`, [3])])
    } else if (strikers.size === 2) {
      if (undoers.has(by)) return false
      extend(chain, [
        requestedBy(
          chain,
          `registrar ${by}`,
          uuid,
          resolveUnstrikeAct(recordOf(chain, uuid), [credentialOf(3)]),
        ),
      ])
      if (undoers.add(by).size === 2) for (const signers of [strikers, undoers]) signers.clear()
    } else {
      if (!strikers.delete(by)) return false
      extend(chain, [aStrike(chain, uuid, `registrar ${by}`, [3], true)])
    }
    return true
  }
  const tryAct = ([act, by]: Script['steps'][number], i: number): boolean => {
    if (act === 'strike' || act === 'unstrike') return tryStrike(act, by)
    if (act === 'retract') {
      const own = [...asked].find(([, one]) => one.by === by)
      if (own === undefined) return false
      extend(chain, [aSignature(chain, uuid, by, own[1].request, true)])
      asked.delete(own[0])
    } else {
      if (made[act] === limits[act] || asked.get(act)?.by === by) return false
      const changes: Record<typeof act, PlanChange> = {
        replace: replacing(made.replace, 4 + made.replace),
        extend: { kind: 'move', from: hour(2 + made.extend), to: hour(3 + made.extend) },
        withdraw: { kind: 'withdraw', question: 0, answer: 0 },
      }
      const request = asked.get(act)?.request ?? aRequest(changes[act], { expiresAt: hour(30) + i })
      extend(chain, [aSignature(chain, uuid, by, request)])
      if (asked.delete(act)) made[act]++
      else asked.set(act, { by, request })
    }
    return true
  }
  for (const [i, step] of steps.entries()) if (tryAct(step, i)) yield [uuid, book()]

  if (end === 'count') {
    closeElection(chain, uuid)
    // No new code is given out after the closing.
    asked.delete('replace')
    // No letter and no message helps a voter any more.
    Object.assign(made, { replace: 0, extend: 0, withdraw: 0 })
    yield* ending(chain, uuid, book(), strikers.size === 2)
    return
  }
  const expiresAt = chooseExpiry([recordOf(chain, uuid)], 'cancel', chain.state.head.time)
  for (const by of [1, 2]) {
    extend(chain, [aSignature(chain, uuid, by, aRequest({ kind: 'cancel' }, { expiresAt }))])
    yield [uuid, by === 1 ? [...book(), 'change'] : ['message']]
  }
  const copy = aDraftWith({ corrects: uuid }, { ...terms, uuid: COPY, opensAt: hour(3), closesAt: hour(4) })
  const signCopy = published(chain, copy)
  extend(chain, [signCopy(1)])
  yield [copy.uuid, ['roll']]
  extend(chain, [signCopy(2)])
  yield [copy.uuid, ['message']]
}

/** Takes a closed election to its declaration. `untilCount` is outstanding only until the count begins. */
function* ending(
  chain: TestChain,
  uuid: string,
  untilCount: readonly Owed[],
  hasPaper: boolean,
): Generator<[string, readonly Owed[]]> {
  const totals: readonly Owed[] = hasPaper ? ['totals'] : []
  // Commands can release this count before its totals, but the desk asks for the totals first.
  const next = hasPaper ? 'totals' : 'release'
  const sign = (by: number, act: RequestedAct, isRetraction = false): unknown =>
    extend(chain, [requestedBy(chain, `registrar ${by}`, uuid, act, isRetraction)])
  for (const isRetraction of [false, true, false]) {
    yield [uuid, [...untilCount, next]]
    sign(1, RELEASE, isRetraction)
  }
  yield [uuid, [...untilCount, next]]
  sign(2, RELEASE)
  extend(chain, [])
  yield [uuid, totals]
  while (recordOf(chain, uuid).phase === 'sorting') extend(chain, [])
  decryptBy(chain, uuid)
  for (const [by, yes] of [
    [1, 1],
    [2, 0],
    [2, 1],
  ] as const) {
    const parts = [{ uuid, act: { kind: 'totals', totals: paperTotals(yes, 1 - yes) } }] as const
    const name = `registrar ${by}`
    const expiresAt = chooseExpiry([recordOf(chain, uuid)], 'totals', chain.state.head.time)
    extend(chain, [aRequestSignature(chain, name, aRequestFor(chain, name, parts, { expiresAt }))])
    const isAgreed = by === 2 && yes === 1
    yield [uuid, isAgreed ? ['declaration'] : hasPaper ? ['totals'] : ['totals', 'declaration']]
  }
  for (const by of [2, 1]) {
    sign(by, declaring())
    yield [uuid, by === 2 ? ['declaration'] : []]
  }
}

const kinds = Object.keys(SHOWN) as readonly Owed[]

/** Checks that an election's page shows what is owed, and that the list of elections then leads to `listed`. */
async function checkPages(
  desk: DeskScene,
  uuid: string,
  listed: string,
  owed: readonly string[],
): Promise<void> {
  const browser = await desk.restart()
  const page = visibleHtml((await browser.open(`election?election=${uuid}`)).text)
  const due = /id="due".*?<\/ul>/s.exec(page)?.[0] ?? ''
  const shown = kinds.flatMap((kind) => (due.match(SHOWN[kind][1]) ?? []).map(() => kind))
  assert.deepEqual(shown.sort(), owed.toSorted())
  if (owed.length === 0) return
  assert.doesNotMatch(page, /nothing to do/)
  assert.match(
    (await browser.open('elections')).text,
    new RegExp(`\\): <a href="(?:election|voters)\\?election=${listed}`),
  )
}

describe('an outstanding signature, spare letter or message to voters', () => {
  it('is a task of both registrars', () =>
    inTemporaryDirectory(async (directory) => {
      const folder = await DeskFolder.open(join(directory, 'desk'))
      const desk = {
        folder,
        network: undefined,
        work: new BackgroundWork(),
        keyring: new Keyring(folder),
        now: 0,
      }
      const seen = new Set<Owed>()
      const property = fc.property(SCRIPTS, async (script) => {
        const chain = aChain()
        for (const [uuid, owed] of play(chain, script, chain.genesis.time + 1000)) {
          const record = recordOf(chain, uuid)
          const election = { record, ceremony: electionCeremony(chain.state, uuid)! }
          // The status of a copy needs a network, so only the real desks below read it.
          const paper = await loadPaperStatus(
            desk,
            uuid,
            companionOf(record).corrects ? [] : [memberFor(record)],
          )
          const files = { hasDraft: false, isDraftComplete: false, isPrinted: false, paper }
          for (const registrar of REGISTRARS.map(keyOf)) {
            const due = dueTasks({
              now: chain.state.head.time,
              ...singleMember(election),
              joint: aGroup([record]),
              files,
              registrar,
              nameOf: toHex,
            })
            const shown = due.flatMap(({ id }) => kinds.filter((kind) => SHOWN[kind][0].test(id)))
            assert.deepEqual(shown.sort(), owed.toSorted())
          }
          for (const kind of owed) seen.add(kind)
        }
      })
      await fc.assert(property, { numRuns: runsByDepth(25) })
      assert.deepEqual(
        kinds.filter((kind) => !seen.has(kind)),
        ['successor'],
      )
    }))

  it('is a task of both remaining registrars until a vacant seat has its successor', () => {
    const chain = aChain(aGenesis({ noticeBlocks: 2 }))
    const uuid = anOpenElection(chain)
    replaceRegistrar(chain, 'registrar 3', 'registrar 4')
    for (const signer of [...REGISTRARS, undefined]) {
      const record = recordOf(chain, uuid)
      const election = singleMember({ record, ceremony: electionCeremony(chain.state, uuid)! })
      const vacancies = vacanciesOf([record], chain.state)
      const files = { hasDraft: false, isDraftComplete: false, isPrinted: false }
      for (const registrar of REGISTRARS.map(keyOf)) {
        const due = dueTasks({
          ...election,
          now: chain.state.head.time,
          joint: aGroup([record]),
          decisions: chain.state,
          vacancies,
          files,
          registrar,
          nameOf: toHex,
        })
        assert.equal(due[0]?.id === 'successor', signer !== undefined)
      }
      if (signer) agreeOn(chain, uuid, succeeding('registrar', 'registrar 3', 'registrar 4'), [signer])
    }
  })

  it('is a task of all three registrars until each ballot paper has two signatures', () =>
    inTemporaryDirectory(async (directory) => {
      const desk = { folder: await DeskFolder.open(join(directory, 'desk')), network: undefined }
      const series = {
        kind: 'papers',
        name: 'Town',
        nonce: aDraft().uuid,
        papers: ['Mayor', 'Ward'],
      } as const
      const turns = [0, 1].flatMap((paper) => [1, 2, 3].map((by) => ({ paper, by })))
      const order = fc.shuffledSubarray(turns, { minLength: turns.length })
      const property = fc.property(fc.record({ roll: order, strike: order }), async (orders) => {
        const chain = aChain()
        const id = seriesId(chain.networkId, keyOf('administrator 1'), aDraft(), series)
        const times = { opensAt: chain.genesis.time + HOUR_MS, closesAt: chain.genesis.time + 2 * HOUR_MS }
        const drafts = series.papers.map((name, i) =>
          aDraftWith({ series }, { ...times, name, uuid: memberUuid(id, i) }),
        )
        const signRoll = drafts.map((draft) => published(chain, draft))
        const checkTasks = async (act: Owed, isOwed: boolean): Promise<void> => {
          const papers = drafts.map(({ uuid }) => ({
            record: recordOf(chain, uuid),
            ceremony: electionCeremony(chain.state, uuid)!,
          }))
          const members = paperMembers(
            {
              ...aGroup([]),
              members: papers.map((read, number) => ({
                number,
                name: '',
                read: read as CertifiedElection,
                corrected: [],
              })),
            },
            {},
          )
          assert.equal(members.acceptedRoll === undefined, act === 'roll' && isOwed)
          const status = await loadPaperStatus(desk, id, members.members)
          const files = { hasDraft: false, isDraftComplete: false, isPrinted: false, paper: status }
          for (const registrar of drafts[0]!.registrars) {
            const due = dueTasks({
              ...members,
              now: chain.state.head.time,
              files,
              registrar,
              nameOf: toHex,
            })
            const shown = due.flatMap((task) => kinds.filter((kind) => SHOWN[kind][0].test(task.id)))
            assert.deepEqual(shown, isOwed ? [act] : [])
          }
        }

        for (const act of ['roll', 'strike'] as const) {
          if (act === 'strike') extend(chain, [], times.opensAt)
          const signed = [0, 0]
          for (const { paper, by } of orders[act]) {
            if (signed[paper] === 2) continue
            signed[paper]!++
            extend(chain, [
              act === 'roll'
                ? signRoll[paper]!(by)
                : aStrike(chain, drafts[paper]!.uuid, `registrar ${by}`, [3]),
            ])
            const isOwed = signed.includes(1) || (act === 'roll' && signed.includes(0))
            await checkTasks(act, isOwed)
          }
        }
      })
      await fc.assert(property, { numRuns: runsByDepth(15) })
    }))

  for (const [seed, end] of [
    [1, 'count'],
    [2, 'copy'],
  ] as const)
    it(`stands first on the pages of both desks, up to a ${end}`, () =>
      atADesk((first) =>
        atADesk(
          async (second) => {
            const [script] = await fc.sample(SCRIPTS, { seed, numRuns: 1 })
            // A copy keeps the codes, so it inherits the spare letters that are still to hand out.
            let letters: readonly Owed[] = []
            for (const [uuid, own] of play(first.chain, { ...script!, end }, Date.now())) {
              if (own.includes('letter')) letters = own.filter((kind) => kind === 'letter')
              // It also needs the strikes of its original, once it has its roll.
              const record = recordOf(first.chain, uuid)
              const { corrects } = companionOf(record)
              const lacksStrikes =
                corrects && record.roll && namedIn(memberFor(recordOf(first.chain, corrects))) > 0
              const owed = [...own, ...(corrects ? letters : []), ...(lacksStrikes ? ['strike'] : [])]
              Object.assign(second.chain, first.chain)
              for (const desk of [first, second]) await checkPages(desk, uuid, corrects ?? uuid, owed)
            }
          },
          { registrar: 'registrar 2' },
        ),
      ))

  it('stays until the clerk marks it as done, and a second extension needs a second message', () =>
    atADesk(async ({ chain, restart }) => {
      const steps = [1, 2, 2, 1].map((by) => ['extend', by] as const)
      const marked: string[] = []
      for (const [election] of play(chain, { steps, end: 'copy' }, Date.now())) {
        const browser = await restart()
        const { text } = await browser.open(`election?election=${election}`)
        const done = /name="done" value="([^"]+)"/.exec(text)?.[1]
        if (done === undefined) continue
        marked.push(/id="message-[^>]*>The bridge\n[^<]*?(moved|cancelled|corrected)/.exec(text)?.[1] ?? '')
        assert.doesNotMatch((await browser.send('election', { election, done })).text, /This is done/)
      }
      assert.deepEqual(marked, ['moved', 'moved', 'cancelled', 'corrected'])
    }))
})
