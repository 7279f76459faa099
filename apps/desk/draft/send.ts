/**
 * Sends a draft to the network, as `psephos election draft` does. The desk first notes in its journal that it
 * is sending. If the desk is killed, it then still knows that the draft may be published.
 */
import { join } from 'node:path'
import { toHex } from '../../../core/base/index.ts'
import { createUuid } from '../../../core/election/index.ts'
import { systemRandom } from '../../../node/random.ts'
import { draftFromFile } from '../../office/drafts/draft.ts'
import type { Prompter } from '../../office/prompter.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { signingOptions } from '../keys/offices.ts'
import type { Visit } from '../page.ts'
import { codeOf } from '../problem.ts'
import { preparePoll, type ReadyPoll } from './groups.ts'

/**
 * The error codes with which the network refuses a draft for good. After such a refusal, the clerk may edit
 * the draft again.
 */
const REFUSALS: readonly string[] = [
  'draft-invalid',
  'unknown-administrator',
  'unknown-registrar',
  'wrong-version',
]

/**
 * Publishes the draft of an election, or of a poll for several groups, and waits until it is final. The clerk
 * must be an administrator.
 */
export async function sendDraft(visit: Visit, election: ElectionVisit, prompter: Prompter): Promise<void> {
  const { network } = visit
  const { uuid, folder } = election
  const publisher = toHex(election.situation.administrator!)
  const setPublishing = (isPublishing: boolean): Promise<unknown> =>
    folder.journal.change((journal) => ({ ...journal, isPublishing, publisher }))
  const poll = await pollOf(visit, election)
  // `confirms` is called just before the draft is sent. From then on, the draft may be on the chain.
  const confirms = async (): Promise<boolean> => {
    await poll?.keep()
    await setPublishing(true)
    return true
  }
  // Pass the list of voters, because the exchanges depend on the voters' weights.
  const { exchange } = await folder.draft.read()
  const { voters } = await folder.journal.read()
  const list =
    exchange === undefined || exchange === false || voters === undefined
      ? {}
      : { ...voters.options, voters: join(folder.path, voters.file) }
  const options = { ...signingOptions(visit, 'administrator'), ...list }
  try {
    await draftFromFile(poll?.file ?? folder.draft.path, options, { ...prompter, confirms })
  } catch (error) {
    if (codeOf(error) === 'election-exists') {
      // The id that exists may be that of one of the draft's exchanges or groups. Report success only if the
      // election itself exists.
      network!.forget(uuid)
      if ((await network!.election(uuid)).value !== undefined) return
    }
    if (REFUSALS.includes(codeOf(error) ?? '')) await setPublishing(false)
    throw error
  } finally {
    network!.forget(uuid)
    for (const group of poll?.drafts ?? []) network!.forget(group.uuid)
  }
}

async function pollOf(
  { folder: desk, network, now }: Visit,
  { folder, situation }: ElectionVisit,
): Promise<ReadyPoll | undefined> {
  if ((await folder.draft.read()).electorates === undefined) return undefined
  const { trust } = network!
  const genesis = (await network!.offices()).value?.next ?? trust.genesis
  const origin = { networkId: trust.networkId, administrator: situation.administrator! }
  return preparePoll(desk, folder, origin, { genesis, now, newUuid: () => createUuid(systemRandom) })
}
