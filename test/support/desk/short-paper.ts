/** A vote without paper whose third ballot paper gets too few ballots. */
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { aVote, frozenPoll } from '../ledger/changes.ts'
import { aDraftWith } from '../ledger/companions.ts'
import { aDraft, extend, keyOf, recordOf, type TestChain } from '../ledger/ledger-builders.ts'
import { ONE_SEAT, soon } from './ending.ts'

const BALLOTS = { Mayor: 6, 'North ward': 4, Library: 2 }
const DAY_MS = 86_400_000

export interface CouncilVote {
  readonly id: string
  readonly uuids: readonly string[]
  readonly closesAt: number
}

/** Prepares the three papers. Each needs three ballots, and voting can reopen. */
export function aCouncilVote(chain: TestChain, registrars = 2): CouncilVote {
  const terms = { ...soon(chain), registrars: aDraft().registrars.slice(0, registrars) }
  const { closesAt = 0 } = terms
  const papers = Object.keys(BALLOTS)
  const series: ElectionSeries = { kind: 'papers', name: 'Elmford council', nonce: 'GnV4KBVfcnFcae', papers }
  const id = seriesId(chain.networkId, keyOf('administrator 1'), aDraft(terms), series)
  const closing = { earliest: closesAt, latest: closesAt + DAY_MS, reopenMs: 0, leastVoters: 3 }
  const provisions = { paper: false, leastBallots: 3, closing }
  const drafts = papers.map((name, i) =>
    aDraftWith({ ...ONE_SEAT, series, provisions }, { ...terms, uuid: memberUuid(id, i), name }),
  )
  return { id, uuids: frozenPoll(chain, drafts), closesAt }
}

/** Opens the papers, and casts 6, 4 and 2 ballots. */
export function castCouncilBallots(chain: TestChain, { uuids }: CouncilVote): void {
  for (const [i, uuid] of uuids.entries()) {
    if (i === 0) extend(chain, [], recordOf(chain, uuid).draft.opensAt)
    const length = Object.values(BALLOTS)[i] ?? 0
    extend(
      chain,
      Array.from({ length }, (_, voter) => aVote(chain, uuid, voter)),
    )
  }
}
