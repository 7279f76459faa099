/** Another registrar has written the request. Its view must show all that a further signature means. */

import { strict as assert } from 'node:assert'
import { planSignature } from '../../../../apps/office/acts/cosign.ts'
import { REQUEST_ACT } from '../../../../apps/office/acts/requests/act.ts'
import { type WordedView, wordView } from '../../../../apps/office/acts/view.ts'
import { ENGLISH_VIEWS, viewLines } from '../../../../apps/office/acts/view-lines.ts'
import { say, textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { foundersOf } from '../../../../apps/office/network/party-names.ts'
import { idOf, waitingActs } from '../../../../apps/office/network/queries/request-status.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import type { WholeAct } from '../../../../core/ledger/types.ts'
import { aCouncilVote, castCouncilBallots } from '../../../support/desk/short-paper.ts'
import { aGroup } from '../../../support/groups.ts'
import { aChange, changeOffices } from '../../../support/ledger/governance-builders.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'
import { atTimeOf } from '../../../support/office/chain-time.ts'
import { registrar } from '../../../support/office/plans.ts'

/** Registrar 1 asks for one act on each of the first ballot papers. Returns what registrar 2 is shown. */
async function cosign(
  reason: string,
  makeActs: (chain: b.TestChain, closesAt: number) => readonly WholeAct[],
) {
  const genesis = b.aGenesis({ noticeBlocks: 1 })
  const chain = b.aChain(genesis)
  const vote = aCouncilVote(chain, 3)
  castCouncilBallots(chain, vote)
  const parts = makeActs(chain, vote.closesAt)
    .map((act, i) => ({ uuid: vote.uuids[i]!, act }))
    .sort((one, other) => (one.uuid < other.uuid ? -1 : 1))
  const request = { parts, reason, expiresAt: chain.state.head.time + 60_000 }
  b.extend(chain, [b.aRequestSignature(chain, 'registrar 1', request)])

  const records = vote.uuids.map((uuid) => b.recordOf(chain, uuid))
  let view!: WordedView
  await atTimeOf(chain, () => {
    const plan = planSignature(aGroup(records, 'papers'), idOf(waitingActs(records)[0]!), registrar(2))
    const viewer = { genesis: foundersOf({ genesis }), ...registrar(2), now: Date.now() }
    view = wordView(REQUEST_ACT.view(plan, viewer), viewer, ENGLISH_VIEWS)
  })
  return { view, lines: viewLines(view), names: records.map(({ draft }) => draft.name) }
}

describe("the view of another registrar's request", () => {
  it('names the successor of each ballot paper', async () => {
    const successors = ['registrar 8', 'registrar 9']
    const { lines } = await cosign('Retired', (chain) => {
      const joining = successors.map((name) => aChange('registrar', { joining: name }))
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 3' }), ...joining)
      for (const _ of [1, 2, 3]) b.extend(chain, [])
      const seat = { kind: 'succeed', office: 'registrar', leaving: b.keyOf('registrar 3') } as const
      return successors.map((name) => ({ ...seat, joining: b.keyOf(name) }))
    })
    for (const name of successors) assert.ok(lines.join().includes(toHex(b.keyOf(name)).slice(0, 16)), name)
  })

  it('says which ballot paper gets which closing', async () => {
    const { lines, names } = await cosign('Storm', (_, from) =>
      [1, 20].map((hours) => ({ kind: 'move', from, to: from + hours * 3_600_000 })),
    )
    const linesOf = (name: string) => lines.filter((line) => line.startsWith(`${name}: `)).length
    assert.deepEqual(names.map(linesOf), [1, 1, 0])
  })

  it('asks about a cancellation, even if the reason announces a correction', async () => {
    const { view } = await cosign('Typo: Jon → John', () => [{ kind: 'cancel' }])
    assert.equal(view.action, textOf(say.request.acts.cancel))
  })
})
