/**
 * Provides the observers' client and the screens that need it. The page loads this module only after it has
 * shown its first screen.
 */
import { checkedExchangesAmong } from '../../../core/election/internal.ts'
import { isPollId } from '../../../core/ledger/index.ts'
import type { Draw } from '../parts/frame.ts'
import { electionScreen } from './election.ts'
import { listScreen } from './list.ts'
import { answered, type Network, openNetwork } from './network.ts'
import { pollScreen } from './poll.ts'
import { recordsScreen } from './records.ts'
import type { Words } from './words.ts'

export { answered, openNetwork }

/** The screen for the current URL. */
export interface Observed {
  readonly draw: Draw
  /** Whether the content can still change. If so, the page must keep refreshing it. */
  readonly canChange: boolean
}

/** Reads an election or a poll, or the list of all elections if the id is empty. */
export async function observe({ client }: Network, id: string, words: () => Words): Promise<Observed> {
  if (id === '') {
    const listed = await answered(client.elections())
    const exchanges = await checkedExchangesAmong(listed, async (uuid) => {
      const read = await client.election(uuid)
      return read.ok ? read.value.record.draft.questions : undefined
    })
    return { draw: () => listScreen(words(), { ...listed, exchanges }), canChange: true }
  }
  const poll = isPollId(id) ? await client.poll(id) : undefined
  if (poll?.ok) {
    const genesis = await answered(client.genesis())
    return { draw: () => pollScreen(words(), poll.value, genesis), canChange: !poll.value.isComplete }
  }
  // If the poll fails to load, throw, unless the reason is that no such poll exists. Falling back to an
  // ordinary election with this id could show the wrong election, because an administrator can draft an
  // election with the id of an existing poll.
  if (poll !== undefined && poll.error.code !== 'unknown-election') await answered(Promise.resolve(poll))
  const [election, genesis] = await Promise.all([answered(client.election(id)), answered(client.genesis())])
  const { phase, paper } = election.record
  // `client.result` recomputes the result from the trustees' decryptions. This line throws if the recomputed
  // result differs from the certified one.
  if (phase === 'tallied') await answered(client.result(id))
  const isOver = phase === 'abandoned' || (phase === 'tallied' && paper === undefined)
  return { draw: () => electionScreen(words(), { read: election, genesis }), canChange: !isOver }
}

/** Reads the history of an election: who did what, and when. */
export async function observeRecords({ client }: Network, id: string, words: () => Words): Promise<Observed> {
  const records = await answered(client.records(id))
  return { draw: () => recordsScreen(words(), records), canChange: false }
}
