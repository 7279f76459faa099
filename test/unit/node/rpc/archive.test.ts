import { strict as assert } from 'node:assert'
import { concatAll } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { type ArchiveEntry, writeArchive } from '../../../../core/election/archive/archive.ts'
import { archiveTimestamp } from '../../../../core/ledger/count/board.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import { decodeCertifiedResponse, encodeUuid } from '../../../../network/messages/queries.ts'
import type { RequestHandler } from '../../../../network/types.ts'
import { createBallotArchive } from '../../../../node/chain/ballot-archive.ts'
import { type RpcDependencies, registerRpcHandlers } from '../../../../node/rpc/handlers.ts'
import { ARCHIVE_PATIENCE_MS, MAX_ARCHIVES_AT_ONCE } from '../../../../node/rpc/limits.ts'
import { boardEntries } from '../../../support/ledger/whole-state.ts'
import { aNodeChain, ballotOn, type NodeChain, openElectionOn } from '../../../support/node/node-chain.ts'

const BLOCKS = 4
/** Their files have more bytes than one piece of an archive. */
const BALLOTS_A_BLOCK = 20

interface Served {
  readonly on: NodeChain
  readonly uuid: string
  /** Blocks that were read for archives. */
  readonly read: number[]
  readonly ask: (signal?: AbortSignal, host?: string) => AsyncGenerator<Uint8Array>
}

/** A node that serves an open election with some blocks of ballots. */
async function aServedElection(blocks = BLOCKS): Promise<Served> {
  const on = await aNodeChain()
  const { uuid } = await openElectionOn(on, 2 + blocks * BALLOTS_A_BLOCK)
  for (let block = 0; block < blocks; block++) {
    const voters = Array.from({ length: BALLOTS_A_BLOCK }, (_, i) => block * BALLOTS_A_BLOCK + i)
    await cast(on, uuid, voters)
  }
  const read: number[] = []
  const loadBlock = (height: number): ReturnType<NodeChain['store']['loadBlock']> => {
    read.push(height)
    return on.store.loadBlock(height)
  }
  const store = {
    ...on.store,
    loadBlock,
    findTransactionLocations: (id: Uint8Array) => on.store.findTransactionLocations(id),
  }
  const handlers = new Map<string, RequestHandler>()
  const transport = { handle: (protocol: string, handler: RequestHandler) => handlers.set(protocol, handler) }
  const source = { ...on, ballots: createBallotArchive(store), transport }
  registerRpcHandlers(source as unknown as RpcDependencies)
  const ask: Served['ask'] = (signal = new AbortController().signal, host = undefined) =>
    handlers.get('archive')!('a reader', encodeUuid(uuid), signal, host) as AsyncGenerator<Uint8Array>
  return { on, uuid, read, ask }
}

async function cast(on: NodeChain, uuid: string, voters: readonly number[]): Promise<void> {
  const ballots = voters.map((voter) => ballotOn(on, uuid, voter))
  for (const { id } of ballots) on.chain.markTransactionVerified(id)
  await on.extend(ballots.map(({ transaction }) => transaction))
}

/** The archive as it is made at once, in memory. */
async function wholeArchive(on: NodeChain, uuid: string): Promise<Uint8Array> {
  const state = on.chain.state()
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(state, uuid, (id) => on.ballots.loadBallot(id))) entries.push(entry)
  return writeArchive(archiveTimestamp(electionRecord(state, uuid)!), entries)
}

async function next(answer: AsyncGenerator<Uint8Array>): Promise<Uint8Array> {
  const { done, value } = await answer.next()
  assert.ok(done !== true, 'there is more')
  return value
}

describe('the archive that a node serves', () => {
  it('is read from the database as far as its reader has come, and is that of the moment of the request', async () => {
    const { on, uuid, read, ask } = await aServedElection()
    const expected = await wholeArchive(on, uuid)
    const answer = ask()
    unwrap(decodeCertifiedResponse(await next(answer)))
    const pieces = [await next(answer)]
    assert.equal(new Set(read).size, 1, 'one block of four was needed so far')
    await cast(on, uuid, [BLOCKS * BALLOTS_A_BLOCK])
    for await (const piece of answer) pieces.push(piece)
    assert.deepEqual(concatAll(pieces), expected)
    assert.equal(read.length, BLOCKS, 'each block was read once')
  })

  it('has so many readers at once; the others are told to come again, until one has left', async () => {
    const { ask } = await aServedElection(1)
    const readers = Array.from({ length: MAX_ARCHIVES_AT_ONCE }, () => ask())
    for (const reader of readers) await next(reader)
    await assert.rejects(ask().next(), /busy: .* try again/)
    await readers[0]!.return(undefined)
    await next(ask())
  })

  it('is taken from the newest reader of a host with all places when another host asks', async () => {
    const { ask } = await aServedElection(1)
    const readers = Array.from({ length: MAX_ARCHIVES_AT_ONCE }, () => ask(undefined, 'stranger'))
    for (const reader of readers) await next(reader)
    const trustee = ask(undefined, 'trustee')
    await next(trustee)
    await assert.rejects(readers.at(-1)!.next(), /busy/)
    await assert.rejects(ask(undefined, 'stranger').next(), /busy/)
    await next(trustee)
  })

  it('is taken from a reader that is too slow while others wait for its place, and only then', async () => {
    const { on, ask } = await aServedElection()
    const slow = Array.from({ length: MAX_ARCHIVES_AT_ONCE }, () => ask())
    for (const reader of slow) await next(reader)
    await on.clock.advance(3 * ARCHIVE_PATIENCE_MS)
    await next(slow[0]!)
    await assert.rejects(ask().next(), /busy/)
    await on.clock.advance(1000)
    await assert.rejects(slow[0]!.next(), /read too slowly/)
    await next(ask())
  })

  it('ends where its reader has gone', async () => {
    const { read, ask } = await aServedElection()
    const gone = new AbortController()
    const answer = ask(gone.signal)
    await next(answer)
    await next(answer)
    gone.abort()
    assert.equal((await answer.next()).done, true)
    assert.ok(new Set(read).size < BLOCKS)
  })
})
