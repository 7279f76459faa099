/** Registrars state paper totals by commands, in an election whose totals are hidden until they agree. */
import { strict as assert } from 'node:assert'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { agreeOn, strikeOff, succeeding } from '../../../support/ledger/endings.ts'
import { aChange, changeOffices } from '../../../support/ledger/governance-builders.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'

const { uuid } = b.aDraft()
const RIGHT = { ballots: 12, counts: [[5n, 7n]] }

interface Scene {
  readonly chain: b.TestChain
  /** Runs a command as a registrar, and returns all that it has printed. */
  readonly as: (registrar: number, ...args: readonly string[]) => Promise<string>
  readonly state: (registrar: number, yes: number) => Promise<string>
  readonly run: (...args: readonly string[]) => Promise<string>
  /** Returns the id of the last request that waits. */
  readonly waiting: () => Promise<string>
  /** Lets something happen before the next transaction. With `accepted`, the peer accepts that one and loses it. */
  readonly meanwhile: (act: () => boolean | 'accepted') => void
}

function withTwelveOnPaper(registrarThreshold: number, use: (scene: Scene) => Promise<void>): Promise<void> {
  const chain = b.aChainOfVersion(7)
  const draft = aDraftWith(
    { provisions: { paper: true, release: true, leastBallots: 3 } },
    { registrarThreshold },
  )
  b.anOpenElection(chain, { voters: 24, draft })
  const voters = [...Array(12).keys()]
  if (registrarThreshold === 2) strikeOff(chain, uuid, ...voters)
  else
    b.extend(
      chain,
      [1, 2, 3].slice(0, registrarThreshold).map((n) => b.aStrike(chain, uuid, `registrar ${n}`, voters)),
    )
  b.extend(chain, [], b.recordOf(chain, uuid).draft.closesAt)
  Date.now = () => chain.state.head.time

  const events: (() => boolean | 'accepted')[] = []
  return withChainCommands(
    chain,
    async (commands) => {
      const run: Scene['run'] = async (...args) => {
        const { stdout, stderr } = await commands.run(...args)
        return stdout + stderr
      }
      const keys = new Map<number, string>()
      const as: Scene['as'] = async (registrar, ...args) => {
        if (!keys.has(registrar)) keys.set(registrar, await commands.key(`registrar ${registrar}`))
        return run(...args, '--key', keys.get(registrar)!, '--yes')
      }
      const state: Scene['state'] = (registrar, yes) =>
        as(
          registrar,
          'election',
          'paper',
          uuid,
          commands.write('count.json', `{"ballots": 12, "result": [[${yes}, ${12 - yes}]]}`),
        )
      const waiting = async (): Promise<string> =>
        (await run('change', 'list', uuid)).match(/\b[\da-f]{40}\b/g)!.at(-1)!
      await use({ chain, as, state, run, waiting, meanwhile: (act) => events.push(act) })
    },
    () => events.shift()?.() ?? false,
  )
}

const agreedIn = (chain: b.TestChain) => agreedTotals(b.recordOf(chain, uuid))

/** Signs the last waiting request as it stands in the record. */
function cosign(chain: b.TestChain, registrar: number, isRetraction = false): Transaction {
  const { act, reason, expiresAt } = b.recordOf(chain, uuid).requests!.waiting.at(-1)!
  return b.aRequestSignature(
    chain,
    `registrar ${registrar}`,
    { parts: [{ uuid, act }], reason, expiresAt },
    isRetraction,
  )
}

describe('hidden paper totals', () => {
  const { now } = Date
  afterEach(() => {
    Date.now = now
  })

  it('keep one registrar’s slip from the public, show it to a colleague, and block nobody', () =>
    withTwelveOnPaper(2, async ({ chain, as, state, run, waiting }) => {
      await state(1, 11)
      for (const command of [['election', 'show'], ['change', 'list'], ['records']])
        assert.doesNotMatch(await run(...command, uuid, '--json'), /\[\s*11,\s*1\s*\]|"ballots": ?12/)

      assert.match(await state(2, 5), /registrar 1 has different numbers here.*Yes: 5 \(You\), 11/s)
      assert.match(await as(3, 'change', 'sign', uuid, await waiting()), /^(?=.*Yes: 5; No: 7)(?=.*is made)/s)
      assert.deepEqual(agreedIn(chain), RIGHT)
      const records = await run('records', uuid)
      assert.equal(records.match(/stated the count of 12/g)?.length, 1)
      assert.match(records, /registrar 2 and registrar 3 agreed on the count of 12/)
    }))

  it('are not signed by their id if they add a late letter, because that signature cannot seal it', () =>
    withTwelveOnPaper(2, async ({ chain, as, waiting }) => {
      agreeOn(chain, uuid, { kind: 'totals', totals: RIGHT })
      strikeOff(chain, uuid, 12)
      b.extend(chain, [b.aPaperCount(chain, uuid, 'registrar 1', { ballots: 13, counts: [[6n, 7n]] })])
      assert.match(await as(2, 'change', 'sign', uuid, await waiting()), /reveals-votes/)
      assert.deepEqual(agreedIn(chain), RIGHT)
    }))

  it('are agreed if the last two registrars sign at once', () =>
    withTwelveOnPaper(3, async ({ chain, state, meanwhile }) => {
      await state(1, 5)
      meanwhile(() => {
        b.extend(chain, [cosign(chain, 2)])
        return 'accepted'
      })
      await state(3, 5)
      assert.deepEqual(agreedIn(chain), RIGHT)
    }))

  it('stay hidden if a colleague retracts just before the last signature', () =>
    withTwelveOnPaper(3, async ({ chain, state, meanwhile }) => {
      for (const registrar of [1, 2]) await state(registrar, 11)
      meanwhile(() => {
        b.extend(chain, [cosign(chain, 2, true)])
        return false
      })
      await state(3, 11)
      const [request] = b.recordOf(chain, uuid).requests!.waiting
      assert.deepEqual([agreedIn(chain), request?.signers, request?.retracted], [undefined, [0, 1, 2], [1]])
    }))

  it('can be retracted, and are agreed at once by a lone registrar', async () => {
    await withTwelveOnPaper(2, async ({ chain, as, state, waiting }) => {
      await state(1, 11)
      await as(1, 'change', 'retract', uuid, await waiting())
      assert.deepEqual(b.recordOf(chain, uuid).requests?.waiting, [])
    })
    await withTwelveOnPaper(1, async ({ chain, state }) => {
      await state(1, 5)
      assert.deepEqual(agreedIn(chain), RIGHT)
    })
  })

  it('are not signed unseen if a cheat has encrypted garbage', () =>
    withTwelveOnPaper(2, async ({ chain, as, state, waiting }) => {
      b.extend(chain, [
        b.anAct(chain, uuid, 'registrar 3', { kind: 'totals', hash: b.keyOf('x'), envelope: b.keyOf('y') }),
      ])
      assert.match(await as(1, 'change', 'sign', uuid, await waiting()), /does not open.*own totals/s)
      for (const registrar of [1, 2]) await state(registrar, 5)
      assert.deepEqual(agreedIn(chain), RIGHT)
    }))

  it('count no signature of a removed key, and are agreed with a successor who cannot read them', () =>
    withTwelveOnPaper(2, async ({ chain, state }) => {
      await state(3, 5)
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
      await state(1, 5)
      assert.equal(agreedIn(chain), undefined)

      agreeOn(chain, uuid, succeeding('registrar', 'registrar 3', 'registrar 4'))
      assert.match(await state(4, 5), /registrar 1 has signed totals that cannot be read/)
      await state(1, 5)
      assert.deepEqual(agreedIn(chain), RIGHT)
    }))
})
