/** Each number of a turnout counts the voters that its label names. */
import assert from 'node:assert/strict'
import { resultSections } from '../../../../apps/office/documents/report/result.ts'
import { electionText } from '../../../../apps/office/documents/text/election-text.ts'
import { foundersOf } from '../../../../apps/office/network/party-names.ts'
import { drawGroup } from '../../../../apps/pages/results/group.ts'
import { countGroup } from '../../../../client/queries/results.ts'
import type { CertifiedElection, CertifiedGenesis } from '../../../../client/types.ts'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import { drawnText } from '../../../support/client/drawn-text.ts'
import { SAMPLES } from '../../../support/client/sample-results.ts'
import {
  aChain,
  aDraft,
  aPreparation,
  aRoll,
  extend,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'

describe('the turnout with voters on paper', () => {
  let read: CertifiedElection
  let genesis: CertifiedGenesis
  before(() => {
    const chain = aChain()
    const { uuid, opensAt } = aDraft()
    const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, aDraft(), aRoll(3))
    extend(chain, [draft, ...keys, ...chunks, ...signatures.slice(0, aDraft().registrarThreshold)])
    extend(chain, [], opensAt)
    const root = new Uint8Array(32)
    const paper = { strikesRoot: root, lists: [], named: 1, struck: 1, withdrawn: 0, leftOut: 0, totals: [] }
    const tickets = {
      entriesRoot: root,
      lists: [],
      named: 4,
      waiting: 0,
      absent: 4,
      opened: 0,
      batches: 0,
      open: [],
    }
    const record = { ...recordOf(chain, uuid), voted: 1, ballots: 1, paper, tickets }
    read = { record, ceremony: electionCeremony(chain.state, uuid)!, height: 2, time: opensAt }
    genesis = foundersOf(chain)
  })

  it('names those who are not on the roll apart in a terminal', () => {
    assert.match(electionText(read, genesis), /2 of 3 voters voted: 1 on paper, and 1 .*not on the roll: 4\./)
  })

  it('leaves them out of an electorate’s share of its roll', async () => {
    const members = [{ number: 0, name: 'North', read, corrected: [] }]
    const poll = await countGroup({
      id: '',
      name: 'Bridge',
      kind: 'poll',
      members,
      missing: [],
      selected: [],
    })
    assert.match(await drawnText((words) => drawGroup(words, poll, genesis).body), /^2 of 3 have voted$/m)
  })

  it('says in a report that the weight is that of the electronic voters', () => {
    const roll = { voters: 500, totalWeight: 900n, isWeighted: true }
    const { turnout } = resultSections({ ...SAMPLES.budget, roll, votedWeight: 300n })
    assert.match(turnout.text, /Weight of those who voted electronically<\/th><td>300</)
  })
})
