/**
 * What there is to do for an election, on the way from the draft to the result, with records of the ledger.
 */

import { strict as assert } from 'node:assert'
import { CONTEST_MS } from '../../../apps/desk/limits.ts'
import type { PaperStatus } from '../../../apps/desk/model/paper/status.ts'
import {
  type ClerkTask,
  type DeskFiles,
  dueTasks,
  type ElectionSnapshot,
  tasksOf,
} from '../../../apps/desk/model/tasks/index.ts'
import { statusText } from '../../../apps/desk/pages/elections/poll.ts'
import { awaitedHtml } from '../../../apps/desk/pages/elections/task-parts.ts'
import { formatOf } from '../../../apps/desk/pages/frame/format.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { singleMember } from '../../../apps/office/network/queries/selection.ts'
import { memberFor } from '../../../client/group/member.ts'
import { modelOfOne } from '../../../client/group/model.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import { published } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { agreeOn, CANCEL, declaring, RELEASE } from '../../support/ledger/endings.ts'
import {
  aChain,
  aDecryption,
  aDraft,
  aPaperCount,
  aPreparation,
  aRoll,
  aStrike,
  closeElection,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { sealedSignatureBy } from '../../support/ledger/maker.ts'
import { rollChunksBy, rollSignatureBy } from '../../support/ledger/roll-builders.ts'

const DRAFT = aDraft()
const FILES: DeskFiles = { hasDraft: true, isDraftComplete: true, isPrinted: false }

function aSituation(
  chain: TestChain,
  files: Partial<DeskFiles> = {},
  more: Partial<ElectionSnapshot> = {},
): ElectionSnapshot {
  const ceremony = electionCeremony(chain.state, DRAFT.uuid)
  const read = ceremony && { record: recordOf(chain, DRAFT.uuid), ceremony }
  return {
    now: chain.state.head.time,
    ...singleMember(read),
    joint: read && modelOfOne(read as CertifiedElection),
    files: { ...FILES, ...files },
    administrator: keyOf('administrator 1'),
    registrar: keyOf('registrar 1'),
    nameOf: (key) =>
      ['registrar 1', 'registrar 2', 'registrar 3'].find((name) => toHex(keyOf(name)) === toHex(key))!,
    ...more,
  }
}

/** The tasks in one line each: `codes: blocked (no-voters)`. */
function linesOf(snapshot: ElectionSnapshot): readonly string[] {
  const about = ({ obstacle, awaited }: ClerkTask): string =>
    obstacle ?? (awaited && [awaited.needed, ...awaited.names].join(' ')) ?? ''
  return tasksOf(snapshot).map((task) => `${task.id}: ${task.state} ${about(task)}`.trim())
}

const lineOf = (snapshot: ElectionSnapshot, id: ClerkTask['id']): string | undefined =>
  linesOf(snapshot).find((line) => line.startsWith(`${id}:`))

describe('the tasks of an election', () => {
  it('lead from the draft to the result', () => {
    const chain = aChain()
    const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    assert.deepEqual(linesOf(aSituation(chain, { isDraftComplete: false })).slice(0, 5), [
      'draft: todo',
      'trial: blocked draft-incomplete',
      'publish: blocked draft-incomplete',
      'voters: todo',
      'codes: blocked not-published',
    ])
    assert.equal(lineOf(aSituation(chain), 'publish'), 'publish: todo')
    assert.equal(lineOf(aSituation(chain), 'trial'), 'trial: todo')
    assert.equal(lineOf(aSituation(chain, { isTried: true }), 'trial'), 'trial: done')

    extend(chain, [draft])
    assert.deepEqual(linesOf(aSituation(chain, { voters: 3 })), [
      'draft: done',
      'publish: done',
      'voters: done',
      'codes: todo',
      'signatures: blocked no-codes',
      'key: awaited 2 validator 1 validator 2',
      'letters: blocked no-codes',
      'mail: blocked no-codes',
      'result: blocked not-closed',
      'declare: blocked no-result',
      'declaration: blocked not-declared',
      'put-away: blocked not-closed',
    ])

    extend(chain, [...keys, ...chunks, signatures[0]!])
    const roll = toHex(recordOf(chain, DRAFT.uuid).rolls[0]!.hash)
    const made = { voters: 3, roll }
    assert.equal(lineOf(aSituation(chain, made), 'codes'), 'codes: done')
    assert.equal(
      lineOf(aSituation(chain, made), 'signatures'),
      'signatures: awaited 1 registrar 2 registrar 3',
    )
    assert.equal(lineOf(aSituation(chain, made), 'letters'), 'letters: blocked roll-not-accepted')

    extend(chain, [signatures[1]!])
    assert.equal(lineOf(aSituation(chain, made), 'letters'), 'letters: todo')
    assert.equal(lineOf(aSituation(chain, { ...made, isPrinted: true }), 'letters'), 'letters: done')
    extend(chain, [], DRAFT.opensAt)
    closeElection(chain, DRAFT.uuid)
    assert.equal(lineOf(aSituation(chain, made), 'letters'), 'letters: passed')
    assert.equal(lineOf(aSituation(chain, made), 'result'), 'result: awaited 2 validator 1 validator 2')
    for (const name of ['validator 1', 'validator 2']) extend(chain, [aDecryption(chain, DRAFT.uuid, name)])
    assert.deepEqual(linesOf(aSituation(chain, made)).slice(-4), [
      'provisional: todo',
      'declare: todo',
      'declaration: blocked not-declared',
      'put-away: blocked not-declared',
    ])
    agreeOn(chain, DRAFT.uuid, declaring())
    const paper = { step: undefined, atRisk: 0, deadline: undefined, waiting: 1, sent: 0, isChecked: false }
    assert.equal(dueTasks(aSituation(chain, { ...made, paper }))[0]?.id, 'declaration')
    assert.equal(lineOf(aSituation(chain, made), 'result'), 'result: todo')
    assert.equal(lineOf(aSituation(chain, { ...made, isRecounted: true }), 'result'), 'result: done')
    assert.equal(lineOf(aSituation(chain, made), 'put-away'), 'put-away: todo')
    assert.equal(lineOf(aSituation(chain, { ...made, isPutAway: true }), 'put-away'), 'put-away: done')
  })

  it('lead to the result only when the paper totals are signed', () => {
    const chain = aChain()
    const signRoll = published(chain, DRAFT)
    extend(chain, [signRoll(1), signRoll(2)])
    extend(chain, [], DRAFT.opensAt)
    const registrars = ['registrar 1', 'registrar 2']
    for (const name of registrars) extend(chain, [aStrike(chain, DRAFT.uuid, name, [1])])
    closeElection(chain, DRAFT.uuid)
    for (const name of ['validator 1', 'validator 2']) extend(chain, [aDecryption(chain, DRAFT.uuid, name)])
    const due = registrars.map((name) => {
      extend(chain, [aPaperCount(chain, DRAFT.uuid, name, { ballots: 1, counts: [[1n, 0n]] }, 1)])
      return dueTasks(aSituation(chain, { voters: 3 })).map(({ id }) => id)
    })
    assert.deepEqual(due, [['totals'], ['provisional', 'declare']])
  })

  it('ask to delete the personal data of a cancelled or abandoned election', () => {
    for (const isCancelled of [true, false]) {
      const chain = aChain()
      const signRoll = published(chain, DRAFT)
      if (isCancelled) {
        extend(chain, [signRoll(1), signRoll(2)])
        agreeOn(chain, DRAFT.uuid, CANCEL)
      } else extend(chain, [], DRAFT.opensAt)
      const dueAt = (now: number, isPutAway = false): boolean =>
        dueTasks(aSituation(chain, { isPutAway }, { now })).some(({ id }) => id === 'put-away')
      const day = DRAFT.closesAt + CONTEST_MS
      assert.deepEqual([dueAt(day - 1), dueAt(day), dueAt(day, true)], [false, true, false])
    }
  })

  it('ask for no other signatures if one registrar is enough', () => {
    const chain = aChain()
    extend(chain, [aPreparation(chain.networkId, DRAFT, aRoll(3)).draft])
    const { slowest, ...rest } = aSituation(chain)
    const record = { ...slowest!.record, draft: { ...DRAFT, registrarThreshold: 1 } }
    assert.equal(lineOf({ ...rest, ...singleMember({ ...slowest!, record }) }, 'signatures'), undefined)
  })

  it('do not call the closing the opening if the record is from before the opening', () => {
    const chain = aChain()
    const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    extend(chain, [draft, ...keys, ...chunks, ...signatures])
    const textNow = (): string => statusText(TEXTS, memberFor(recordOf(chain, DRAFT.uuid)))
    const { time } = formatOf(TEXTS)
    assert.equal(textNow(), TEXTS.elections.from({ time: time(DRAFT.opensAt) }))
    extend(chain, [], DRAFT.opensAt)
    assert.equal(textNow(), TEXTS.elections.until({ time: time(DRAFT.closesAt) }))
  })

  it('name a mandatory trustee apart from those of which some are enough', () => {
    const snapshot = aSituation(aChain())
    const awaited = { names: ['Ada', 'Ben', 'Cy'], needed: 2, mandatory: 1, until: 0 }
    const task: ClerkTask = { id: 'result', part: 'after', state: 'awaited', awaited }
    const page = awaitedHtml({ texts: TEXTS } as never, { uuid: '', name: '', snapshot } as never, task)
    assert.match(JSON.stringify(page), /Waiting for \W*Ada\W*\..*Waiting for 1 of the following: \W*Ben.*Cy/s)
  })

  it('let a second registrar compare and sign, instead of making other codes', () => {
    const chain = aChain()
    const { draft, chunks, signatures } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    const second = { registrar: keyOf('registrar 2') }
    extend(chain, [draft])
    assert.equal(lineOf(aSituation(chain, { voters: 3 }, second), 'codes'), 'codes: awaited 1 registrar 1')
    extend(chain, [...chunks, signatures[0]!])
    const lines = linesOf(aSituation(chain, { voters: 3 }, second))
    assert.ok(lines.includes('compare: todo'))
    assert.ok(!lines.some((line) => /^(?:codes|letters)|no-codes/.test(line)))
    extend(chain, [signatures[1]!])
    assert.equal(lineOf(aSituation(chain, { voters: 3 }, second), 'compare'), 'compare: done')
  })

  it('lead a clerk with two desks back to the one that has the codes, or replace those of a lost one', () => {
    const chain = aChain()
    const { draft, chunks, signatures } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    extend(chain, [draft, ...chunks, signatures[0]!])
    for (const files of [{}, { voters: 3, roll: 'ab'.repeat(32) }]) {
      assert.equal(lineOf(aSituation(chain, files), 'codes'), 'codes: blocked other-desk')
      assert.equal(lineOf(aSituation(chain, files), 'letters'), 'letters: blocked other-desk')
    }
    assert.equal(lineOf(aSituation(chain, { voters: 3 }), 'codes'), 'codes: todo')
    extend(chain, [signatures[1]!])
    assert.equal(lineOf(aSituation(chain, { voters: 3 }), 'codes'), 'codes: done')
  })

  it('do not ask a restored desk to replace a roll that a colleague has signed', () => {
    const chain = aChain()
    const threeSign = aDraftWith({ provisions: { maker: true } }, { registrarThreshold: 3 })
    const { draft, chunks } = aPreparation(chain.networkId, threeSign, aRoll(3))
    extend(chain, [draft, ...chunks])
    for (const registrar of [1, 2]) extend(chain, [sealedSignatureBy(chain, DRAFT.uuid, registrar, 3)])
    const restored = aSituation(chain, { voters: 3 })
    assert.equal(tasksOf(restored).find(({ id }) => id === 'codes')?.isOptional, true)
    assert.equal(lineOf(restored, 'signatures'), 'signatures: awaited 1 registrar 3')
  })

  it('let two registrars who have both published codes agree on one list', () => {
    const chain = aChain()
    const { draft, chunks, signatures } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    const registrars = ['registrar 2', 'registrar 1', 'registrar 3'].map(keyOf)
    const other = aPreparation(chain.networkId, { ...DRAFT, registrars }, aRoll(4))
    extend(chain, [draft, ...chunks, signatures[0]!])
    extend(chain, [...other.chunks, other.signatures[0]!])
    const roll = toHex(recordOf(chain, DRAFT.uuid).rolls[1]!.hash)
    const second = aSituation(chain, { voters: 4, roll }, { registrar: keyOf('registrar 2') })
    assert.equal(lineOf(second, 'codes'), 'codes: done')
    assert.equal(lineOf(second, 'compare'), 'compare: todo')
    assert.equal(lineOf(second, 'letters'), 'letters: blocked roll-not-accepted')
  })

  it('let a registrar who has signed one roll compare a later one of another registrar', () => {
    const chain = aChain()
    const { uuid } = DRAFT
    const third = { registrar: keyOf('registrar 3') }
    extend(chain, [aPreparation(chain.networkId, DRAFT, aRoll(3)).draft])
    extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 3))
    extend(chain, [rollSignatureBy(chain, uuid, 'registrar 3', 3)])
    assert.equal(lineOf(aSituation(chain, { voters: 4 }, third), 'compare'), 'compare: done')
    extend(chain, rollChunksBy(chain, uuid, 'registrar 2', 4))
    const task = tasksOf(aSituation(chain, { voters: 4 }, third)).find(({ id }) => id === 'compare')
    assert.deepEqual([task?.state, task?.isOptional], ['todo', true])
  })

  it('never lead to codes or letters after the registrars have accepted another list', () => {
    const chain = aChain()
    const { draft } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    const registrars = ['registrar 2', 'registrar 1', 'registrar 3'].map(keyOf)
    const other = aPreparation(chain.networkId, { ...DRAFT, registrars }, aRoll(4))
    extend(chain, [draft, ...other.chunks, ...other.signatures])
    assert.equal(recordOf(chain, DRAFT.uuid).roll?.voters, 4)
    assert.ok(
      !linesOf(aSituation(chain, { roll: '00' })).some((line) => /^(?:codes|letters): todo/.test(line)),
    )
  })

  it('are for others if the clerk does not hold the office', () => {
    const chain = aChain()
    const without = { administrator: undefined, registrar: undefined }
    assert.deepEqual(linesOf(aSituation(chain, {}, without)).slice(2, 4), [
      'publish: blocked not-administrator',
      'codes: blocked not-published',
    ])
    const { draft, chunks } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    extend(chain, [draft])
    const codes = 'codes: awaited 1 registrar 1'
    assert.equal(lineOf(aSituation(chain, {}, without), 'codes'), codes)
    extend(chain, chunks)
    assert.equal(lineOf(aSituation(chain, {}, without), 'codes'), 'codes: done')
  })

  it('want voters on paper to be struck off once somebody has ticked them off, here or at another desk', () => {
    const chain = aChain()
    const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    const standing = (known: Partial<PaperStatus> = {}): string => {
      const paper = {
        step: undefined,
        atRisk: 0,
        deadline: undefined,
        waiting: 0,
        sent: 0,
        isChecked: false,
        ...known,
      }
      const task = tasksOf(aSituation(chain, { paper })).find(({ id }) => id === 'paper')
      return task === undefined ? 'none' : `${task.state}${task.isOptional ? ' if you want' : ''}`
    }
    extend(chain, [draft])
    assert.equal(standing(), 'none')
    extend(chain, [...keys, ...chunks, ...signatures])
    assert.equal(standing(), 'todo if you want')
    assert.equal(lineOf(aSituation(chain, { allowsPaper: true }), 'paper'), 'paper: awaited')
    assert.equal(standing({ step: 'unsent' }), 'todo')
    extend(chain, [aStrike(chain, DRAFT.uuid, 'registrar 2', [0])])
    assert.equal(standing({ step: 'awaits-me' }), 'todo')
    assert.equal(standing({ step: 'awaits-others' }), 'awaited')
    closeElection(chain, DRAFT.uuid)
    assert.equal(standing({ step: 'awaits-me' }), 'todo')
    agreeOn(chain, DRAFT.uuid, RELEASE)
    extend(chain, [])
    assert.equal(standing(), 'none')
    assert.equal(standing({ waiting: 1 }), 'todo')
    assert.equal(standing({ waiting: 1, isChecked: true }), 'done')
  })
})
