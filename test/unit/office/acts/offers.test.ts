/** The table of offers. The ledger must take each offered change with its suggested values. */

import { strict as assert } from 'node:assert'
import { loadTexts } from '../../../../apps/locales/compiled/office.ts'
import { listOffers, type OfferedAct } from '../../../../apps/office/acts/offers.ts'
import {
  CHANGE_ACTS,
  CHANGE_KINDS,
  type ChangeAct,
  planChange,
  planOfferedChange,
} from '../../../../apps/office/acts/requests/changes.ts'
import { sayFault } from '../../../../apps/office/acts/requests/faults.ts'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { uuidsOf } from '../../../../apps/office/network/queries/records.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { findChangeFault } from '../../../../core/ledger/changes/allowed.ts'
import { aGroup } from '../../../support/groups.ts'
import { atSecond, frozenPoll, frozenWith, RANGE } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { electorateDrafts } from '../../../support/ledger/endings.ts'
import {
  aChain,
  closeElection,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { atTimeOf } from '../../../support/office/chain-time.ts'
import { registrar, signPlan } from '../../../support/office/plans.ts'

/** An election that opens at second 10 and closes at second 20. Its closing can move up to second `latest`. */
function aMovable(latest = 300) {
  const chain = aChain()
  const provisions = {
    closing: { ...RANGE, latest: atSecond(latest) },
    withdrawals: true,
    release: true,
  } as const
  return { chain, uuids: [frozenWith(chain, aDraftWith({ provisions }))] }
}

interface Scene {
  readonly chain: TestChain
  readonly uuids: readonly string[]
}

function askerIn({ chain }: Scene, number = 1) {
  return {
    registrar: keyOf(`registrar ${number}`),
    administrator: keyOf('administrator 1'),
    now: chain.state.head.time,
  }
}

function offersIn(scene: Scene, number = 1) {
  const records = scene.uuids.map((uuid) => recordOf(scene.chain, uuid))
  return listOffers(aGroup(records, 'poll'), askerIn(scene, number))
}

/** Returns the rule or the code by which an act is refused. */
function refusalOf(scene: Scene, act: OfferedAct, number = 1): unknown {
  const offer = offersIn(scene, number)[act]
  return offer.ok ? undefined : (offer.error.values?.rule ?? offer.error.code)
}

const changesIn = (scene: Scene) => CHANGE_ACTS.filter((act) => offersIn(scene)[act].ok)

const SCENES: Readonly<Record<string, readonly [() => Scene, readonly ChangeAct[]]>> = {
  'a frozen election': [aMovable, ['move', 'correct', 'withdraw', 'cancel']],
  'a closed election': [
    () => {
      const scene = aMovable()
      extend(scene.chain, [], atSecond(10))
      closeElection(scene.chain, scene.uuids[0]!)
      return scene
    },
    ['reopen', 'correct', 'withdraw', 'cancel'],
  ],
  'a poll': [
    () => {
      const chain = aChain()
      return {
        chain,
        uuids: frozenPoll(chain, electorateDrafts(chain, { closing: RANGE, withdrawals: true })),
      }
    },
    ['move', 'withdraw', 'cancel'],
  ],
}

describe('the offers of changes', () => {
  for (const [name, [arrange, acts]] of Object.entries(SCENES))
    it(`are all made by the ledger with their suggested values in ${name}`, async () => {
      assert.deepEqual(changesIn(arrange()), acts)
      for (const act of acts) {
        const scene = arrange()
        await atTimeOf(scene.chain, () => {
          for (const number of [1, 2]) {
            const offer = offersIn(scene, number)[act]
            assert.ok(offer.ok)
            signPlan(scene.chain, planOfferedChange(offer.value, 'Storm', askerIn(scene, number)), number)
          }
        })
        for (const uuid of scene.uuids) {
          const made = memberFor(recordOf(scene.chain, uuid)).changes.map(
            ({ request }) => request.change.kind,
          )
          assert.deepEqual(made, [CHANGE_KINDS[act]], act)
        }
      }
    })

  it('suggest a whole minute within the range, and no extension if the range has none', () => {
    const offer = offersIn(aMovable(150)).move
    assert.ok(offer.ok)
    assert.deepEqual(offer.value.range, { from: atSecond(60), to: atSecond(120) })
    assert.deepEqual(offer.value.suggested, { kind: 'move', to: atSecond(120) })
    assert.equal(refusalOf(aMovable(59), 'move'), 'afterLatest')
  })

  it('name the time that a closing may not pass, in the zone of the election', () => {
    const { values } = sayFault(
      { code: 'afterLatest', values: { time: Date.UTC(2027, 4, 2, 9) } },
      'Asia/Tokyo',
    )
    assert.deepEqual(values, { rule: 'afterLatest', time: '2027-05-02 18:00 UTC+09:00' })
  })

  it('give the reason of the plan, with its values, in the language of the clerk', async () => {
    const scene = aMovable()
    extend(scene.chain, [], atSecond(14))
    const offer = offersIn(scene).close
    assert.ok(!offer.ok)
    const { code, message, values, words } = offer.error
    assert.deepEqual([values?.rule, values?.least, values?.voted], ['tooFewToClose', 3, 0])

    const records = [recordOf(scene.chain, scene.uuids[0]!)]
    await atTimeOf(scene.chain, () =>
      assert.throws(() => planChange(records.map(memberFor), { kind: 'close' }, 'Done', registrar(1)), {
        code,
        message,
      }),
    )
    const japanese = await loadTexts('ja')
    assert.ok(words!(japanese).includes(japanese.fault.tooFewToClose({ least: 3, voted: 0 })))
    assert.equal(values?.fault, findChangeFault(records[0]!, { kind: 'close' }, atSecond(14))?.detail)
  })

  it("word the ledger's sentence on wrong totals only in English", async () => {
    const detail = 'question 1: more than 3 ballots can give'
    const words = sayFault({ code: 'wrongTotals', values: { detail } })
    const japanese = await loadTexts('ja')
    assert.deepEqual([textOf(words), words(japanese)], [detail, japanese.fault.wrongTotals])
  })

  it('reach only the electorate that a command names, unless the poll has one ballot to change', () => {
    const scene = SCENES['a poll']![0]()
    const poll = aGroup(
      scene.uuids.map((uuid) => recordOf(scene.chain, uuid)),
      'poll',
    )
    const offers = listOffers({ ...poll, selected: poll.selected.slice(1, 2) }, askerIn(scene))
    const reached = [offers.cancel, offers.move, offers.withdraw].map(
      (offer) => offer.ok && uuidsOf(offer.value.members),
    )
    assert.deepEqual(reached, [[scene.uuids[1]], [scene.uuids[1]], scene.uuids])
  })

  it('name the act that fits the state, and the office that can sign', () => {
    const scene = aMovable()
    assert.deepEqual(
      (['reopen', 'void', 'end', 'draft', 'release', 'declare'] as const).map((act) => refusalOf(scene, act)),
      ['otherAct', 'otherAct', 'otherAct', 'hasRoll', 'notOpened', 'notOpened'],
    )
    assert.equal(refusalOf(scene, 'cancel', 9), 'unknown-registrar')
  })
})
