/** The desk of the first registrar of three, with a published election whose voters log in. */

import { join } from 'node:path'
import type { DeskElection } from '../../../apps/desk/model/load-election.ts'
import { loadPaperPeople } from '../../../apps/desk/model/paper/people.ts'
import { ElectionFolder } from '../../../apps/desk/store/election.ts'
import { singleMember } from '../../../apps/office/network/queries/selection.ts'
import { memberOf } from '../../../client/group/member.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { preparedElection } from '../../../core/ledger/record/exchange.ts'
import { electionCeremony, elections } from '../../../core/ledger/state/state.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { mergeFiles, THREE_VOTERS } from '../enrolment/evidence-files.ts'
import { groupedExchanges } from '../ledger/exchanges.ts'
import { aDraft, aPreparation, aRoll, extend, keyOf, recordOf } from '../ledger/ledger-builders.ts'
import { publishRollAs } from '../ledger/offices.ts'
import { atADesk, type DeskBrowser, type DeskScene, type DeskSceneOptions, PASSPHRASE } from './desk.ts'
import { aDraftAtTheDesk, WRITTEN } from './desk-drafts.ts'
import { bringList } from './registrar.ts'

/** What the clerk and the other registrars can do. The clerk's acts return the next page. */
export interface EnrolmentClerk extends DeskScene {
  readonly place: { readonly network: string; readonly election: string }
  /** The folder of the election. */
  readonly path: string
  /** The drafts of the election's exchanges. */
  readonly drafts: readonly ElectionDraft[]
  /** Their Belenios JSON. */
  readonly exchanges: readonly string[]
  takeList(list: string): Promise<string>
  bring(...files: readonly Uint8Array[]): Promise<string>
  remove(registrar: string): Promise<string>
  sign(answers?: Readonly<Record<string, string>>): Promise<string>
  /** Lets other registrars publish and sign the roll that follows from these files. */
  signElsewhere(uuid: string, files: readonly Uint8Array[], ...registrars: readonly string[]): Promise<void>
  /** Returns the sorted names that the desk would offer at a polling station. */
  paperPeople(): Promise<readonly string[] | undefined>
}

/** Calls `use` with the clerk. With the access `hidden`, the election has exchanges. */
export function withEnrolmentClerk(
  {
    access,
    list = THREE_VOTERS,
    groups,
    ...options
  }: DeskSceneOptions & {
    readonly access: 'log-in' | 'hidden'
    readonly list?: string
    readonly groups?: number
  },
  use: (clerk: EnrolmentClerk) => Promise<void>,
): Promise<void> {
  const run = async (scene: DeskScene): Promise<void> => {
    const { browser, chain, folder } = scene
    // These tests have rolls of one voter.
    const election = await aDraftAtTheDesk(browser, { access, leastBallots: '1' })
    await bringList(browser, election, list)
    if (groups === undefined)
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
    else {
      // No desk divides the voters of one weight, but the ledger lets an administrator do so.
      const inDays = (days: number): number => Date.now() + days * 86_400_000
      const draft = aDraft({ uuid: election, opensAt: inDays(10), closesAt: inDays(12) })
      const [first, reserve] = [7, 8].map((day) => ({ opensAt: inDays(day), closesAt: inDays(day + 0.5) }))
      const sizes = [{ weight: 1n, groups }]
      for (const one of [...groupedExchanges(draft, { sizes, first: first!, reserve: reserve! }), draft])
        extend(chain, [aPreparation(chain.networkId, one, aRoll(1)).draft])
    }
    const record = (id: string) => recordOf(chain, id)
    const drafts = elections(chain.state).flatMap(({ draft }) => (exchangeIn(draft.questions) ? draft : []))
    for (const draft of drafts) extend(chain, aPreparation(chain.networkId, draft, aRoll(1)).keys)
    const json = drafts.map(
      ({ uuid }) => preparedElection(record(uuid), electionCeremony(chain.state, uuid)!)!.json,
    )
    const place = { network: toHex(chain.networkId), election }
    const path = join(folder, 'elections', election)
    const send = async (fields: Parameters<DeskBrowser['send']>[1]): Promise<string> =>
      (await browser.send('enrolment', { election, ...fields })).text
    await use({
      ...scene,
      place,
      path,
      drafts,
      exchanges: json,
      takeList: (text) => bringList(browser, election, text),
      bring: async (...files) => {
        let text = ''
        for (const evidence of files) text = await send({ does: 'bring', evidence })
        return text
      },
      remove: (name) => send({ does: 'remove', registrar: toHex(keyOf(name)) }),
      sign: (answers) => send({ does: 'sign', passphrase: PASSPHRASE, ...answers }),
      signElsewhere: async (uuid, files, ...names) => {
        const roll = (await mergeFiles(files, list)).rolls.get(uuid)!
        const entries = roll.map(({ credential }) => ({ credential, weight: 1n }))
        publishRollAs(chain, uuid, entries, ...names)
      },
      paperPeople: async () => {
        const exchanges = drafts.map(({ uuid }) =>
          memberOf({ record: record(uuid), ceremony: electionCeremony(chain.state, uuid) }),
        )
        const members = singleMember({
          record: record(election),
          ceremony: electionCeremony(chain.state, election)!,
        })
        const snapshot = { ...members, exchanges, files: {} }
        const own: unknown = Object.create(ElectionFolder.prototype, { path: { value: path } })
        const visit = {
          uuid: election,
          folder: own,
          snapshot,
          ...members,
          progress: {},
        } as unknown as DeskElection
        return (await loadPaperPeople(visit))?.map(({ name }) => name).sort()
      },
    })
  }
  return atADesk(run, { registrars: 3, ...options })
}
