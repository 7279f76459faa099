/** Trustees that open the tickets of voters on paper, with nobody at the keyboard. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { TicketBatch } from '../../../../core/ledger/types.ts'
import type { OpenBatch } from '../../../../node/safety/gate-board.ts'
import { createMemoryDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { keyOf } from '../../../support/ledger/ledger-builders.ts'
import { ELECTION } from '../../../support/ledger/ticket-builders.ts'
import { aCollectedLog } from '../../../support/node/collected-log.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'
import { showChain, startAloneOn } from '../../../support/trustees/alone.ts'
import { trusteeNamed } from '../../../support/trustees/material.ts'
import {
  forgetWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
  type TrusteeChanges,
  waitingOn,
} from '../../../support/trustees/on-chain.ts'
import { resigned, tampering } from '../../../support/trustees/tampering.ts'
import { finaliseOne, openExchangedOn, strikeOn } from '../../../support/trustees/tickets.ts'

const NAMES = ['A', 'B', 'C'] as const
type Name = (typeof NAMES)[number]

interface Stage {
  readonly on: NodeChain
  readonly trustees: Readonly<Record<Name, ReturnType<typeof startTrusteeOn>>>
}

/** An election that got its roll from an exchange, open now, and the trustees of both. */
async function aStage(voters: number, changes: Partial<Record<Name, TrusteeChanges>> = {}): Promise<Stage> {
  const on = await aNodeChain()
  const start = (name: Name) => startTrusteeOn(on, name, changes[name])
  const trustees = { A: start('A'), B: start('B'), C: start('C') }
  await openExchangedOn(on, voters)
  return { on, trustees }
}

/** Adds blocks until the trustees have opened everything. Returns who did what. */
async function openAll(on: NodeChain): Promise<readonly string[]> {
  const done: string[] = []
  for (let blocks = 0; (recordOn(on, ELECTION).tickets?.waiting ?? 0) > 0; blocks++) {
    assert.ok(blocks < 20, `the tickets are opened: ${done}`)
    const one = await finaliseOne(on)
    if (one !== undefined) done.push(partOf(one))
    else await on.clock.advance(5000)
  }
  return done
}

function partOf(transaction: Transaction): string {
  const name = NAMES.find(
    (one) => 'trustee' in transaction && toHex(trusteeNamed(one).publicKey) === toHex(transaction.trustee),
  )
  return `${transaction.kind} by ${name}`
}

/** Brings the election to its last call with one voter on paper. */
async function callLast(on: NodeChain, voter = 0): Promise<void> {
  await strikeOn(on, [voter])
  await passTo(on, recordOn(on, ELECTION).draft.closesAt)
}

const openBatch = (on: NodeChain): TicketBatch => recordOn(on, ELECTION).tickets!.open[0]!

describe('the trustees of an exchange', () => {
  it('shuffle and decrypt the tickets of voters on paper by themselves', async () => {
    const { on } = await aStage(22)
    await strikeOn(
      on,
      Array.from({ length: 20 }, (_, voter) => voter),
    )
    const kinds = (await openAll(on)).map((part) => part.split(' ')[0])
    const [shuffle, decryption] = ['ticketShuffle', 'ticketDecryption']
    assert.deepEqual(kinds, [shuffle, shuffle, decryption, decryption])
    assert.equal(recordOn(on, ELECTION).paper?.struck, 20)
  })

  it('need no dead one, and a restarted one goes on', async () => {
    const { on, trustees } = await aStage(3)
    await trustees.C.stop()
    await callLast(on)
    await finaliseOne(on)
    await trustees.A.stop()
    forgetWaiting(on)
    startTrusteeOn(on, 'A', { start: 'second' })
    await openAll(on)
    assert.equal(recordOn(on, ELECTION).paper?.struck, 1)
  })

  it('refuse the false decryption of another one, and open the batch without it', async () => {
    const { on } = await aStage(3, {
      A: {
        adversary: (corrupted) =>
          tampering(corrupted, async (transaction) => {
            if (transaction.kind !== 'ticketDecryption') return transaction
            const { signature: _, decryption, ...body } = transaction
            const changed = decryption.with(decryption.length - 1, decryption.at(-1)! ^ 1)
            return resigned(corrupted, { ...body, decryption: changed })
          }),
      },
    })
    await callLast(on)
    const done = await openAll(on)
    assert.deepEqual(done.slice(2).toSorted(), ['ticketDecryption by B', 'ticketDecryption by C'])
    assert.equal(recordOn(on, ELECTION).paper?.struck, 1)
  })

  it('T22 record a batch before they decrypt it, and open no ticket in another one', async () => {
    const decryptions = createMemoryDecryptionRecords()
    const { on, trustees } = await aStage(3, { A: { decryptions } })
    await trustees.B.stop()
    await callLast(on)
    const { tickets } = openBatch(on)
    const of = {
      network: toHex(on.networkId),
      election: ELECTION,
      trustee: toHex(trusteeNamed('A').publicKey),
      kind: 'tickets' as const,
      voters: 1,
      at: new Date(0).toISOString(),
    }
    await decryptions.recordTicketBatchDecryption({
      ...of,
      hash: 'that of another batch',
      tickets: tickets.map(toHex),
    })
    for (let block = 0; block < 8; block++) {
      const one = await finaliseOne(on)
      assert.notEqual(one && partOf(one), 'ticketDecryption by A')
      await on.clock.advance(5000)
    }
    assert.equal(recordOn(on, ELECTION).tickets?.waiting, 1)
  })

  it('T22 wait for the operator of a home that was restored after the exchange', async () => {
    const decryptions = createMemoryDecryptionRecords()
    const { on, trustees } = await aStage(3, { A: { decryptions } })
    await trustees.B.stop()
    await decryptions.markRestored(on.clock.now())
    await callLast(on)
    for (let block = 0; block < 5; block++) await finaliseOne(on)
    const [waiting] = await decryptions.loadAwaitingPermission()
    assert.deepEqual([waiting?.kind, waiting?.reason, waiting?.election], ['tickets', 'restored', ELECTION])
    assert.equal(recordOn(on, ELECTION).tickets?.waiting, 1)

    // A permission that is on a snapshot does not hold after the next mark.
    await decryptions.markRestored(on.clock.now(), 'rolled-back')
    await decryptions.allow(waiting!, waiting!.hash)
    for (let block = 0; block < 5; block++) await finaliseOne(on)
    assert.equal(recordOn(on, ELECTION).tickets?.waiting, 1)
    const [again] = await decryptions.loadAwaitingPermission()
    await decryptions.allow(again!, again!.hash)
    await openAll(on)
    assert.equal(recordOn(on, ELECTION).paper?.struck, 1)
  })

  it('do the same without a validator', async () => {
    const { on, trustees } = await aStage(3)
    await callLast(on)
    for (const trustee of Object.values(trustees)) await trustee.stop()
    forgetWaiting(on)
    const shown = await showChain(on)
    const { genesis, networkId, clock } = on
    const { logger } = aCollectedLog()
    const alone = await Promise.all(
      ['A', 'C'].map((name) => startAloneOn(shown, name, { genesis, networkId, clock, logger })),
    )
    for (let blocks = 0; (recordOn(on, ELECTION).tickets?.waiting ?? 0) > 0; blocks++) {
      assert.ok(blocks < 20, 'the tickets are opened')
      for (let i = 0; i < 8; i++) await clock.advance(1000)
      const [next] = shown.submitted.splice(0)
      await on.extend(next === undefined ? [] : [next])
    }
    assert.equal(recordOn(on, ELECTION).paper?.struck, 1)
    for (const trustee of alone) await trustee.stop()
  })

  it('T22 ask their operator about a successor of a registrar, unless they execute the chain', async () => {
    const decryptions = createMemoryDecryptionRecords()
    const keys = { leaving: keyOf('registrar 3'), joining: keyOf('invented') }
    const succession = { office: 'registrar', ...keys, name: 'Invented', time: 0, signers: [0, 1] } as const
    const lying = ({ election, ...open }: OpenBatch): OpenBatch => ({
      ...open,
      election: { ...election, requests: { ...election.requests!, successions: [succession] } },
    })
    const shown = (isExecuted: boolean): TrusteeChanges => ({
      decryptions: isExecuted ? createMemoryDecryptionRecords() : decryptions,
      adversary: ({ board }) => ({
        ...board,
        isExecuted: () => isExecuted,
        batches: async () => (await board.batches()).map(lying),
      }),
    })
    const { on, trustees } = await aStage(3, { A: shown(false), C: shown(true) })
    await trustees.B.stop()
    await callLast(on)
    for (let block = 0; block < 5; block++) await finaliseOne(on)
    const [waiting] = await decryptions.loadAwaitingPermission()
    assert.deepEqual(
      [waiting?.reason, waiting?.successors, openBatch(on).decryptions.length],
      ['successors', [{ name: 'Invented', publicKey: toHex(keys.joining) }], 1],
    )
    await decryptions.allow(waiting!, waiting!.hash)
    await openAll(on)
    assert.equal(recordOn(on, ELECTION).paper?.struck, 1)
  })

  const LIES: readonly (readonly [string, (batch: TicketBatch) => Partial<TicketBatch>, RegExp])[] = [
    ['too few registrars have signed for', ({ lists }) => ({ lists: lists.slice(1) }), /1 of 2 registrars/],
    [
      'one trustee has shuffled in the name of two',
      ({ shuffles: [first, second] }) => ({ shuffles: [first!, { ...first!, owner: second!.owner }] }),
      /shuffle 2 is false/,
    ],
    [
      'belong to other ciphertexts',
      ({ ciphertexts }) => ({ ciphertexts: ciphertexts.with(0, ciphertexts[0]! ^ 1) }),
      /other ciphertexts/,
    ],
  ]
  for (const [what, change, reason] of LIES)
    it(`T22 do not open tickets that ${what}, whatever the validators say`, async () => {
      const log = aCollectedLog()
      const lying = (open: OpenBatch): OpenBatch =>
        open.batch.shuffles.length < 2 ? open : { ...open, batch: { ...open.batch, ...change(open.batch) } }
      const { on, trustees } = await aStage(3, {
        A: {
          logger: log.logger,
          adversary: ({ board }) => ({
            ...board,
            batches: async () => (await board.batches()).map(lying),
          }),
        },
      })
      await trustees.C.stop()
      await callLast(on)
      for (let block = 0; block < 6; block++) await finaliseOne(on)
      assert.ok(!waitingOn(on).map(partOf).includes('ticketDecryption by A'))
      assert.equal(recordOn(on, ELECTION).tickets?.waiting, 1)
      assert.match(log.lines.find((line) => line.includes('refuses its part')) ?? '', reason)
    })
})
