/** A peer gives a trustee an archive with an invented ballot that is larger than any compact form may be. */
import { strict as assert } from 'node:assert'
import { Count } from '../../../client/archive/count.ts'
import { toHex, unwrap, utf8 } from '../../../core/base/index.ts'
import { sha256 } from '../../../core/crypto/index.ts'
import {
  type ArchivePart,
  anyBallotJson,
  type Ballot,
  nextEvent,
  readArchive,
} from '../../../core/election/index.ts'
import { electionCeremony } from '../../../core/ledger/index.ts'
import { archiveOf, viewOf } from '../../support/client/certified-peers.ts'
import { aChain, anOpenElection, closeElection, recordOf } from '../../support/ledger/ledger-builders.ts'

function anOversizedBallot(uuid: string): string {
  const zero = new Uint8Array(32)
  const proof = { challenge: 1n, response: 1n }
  const answer = {
    choices: Array(512).fill({ alpha: zero, beta: zero }),
    individualProofs: Array(512).fill([proof, proof]),
    overallProof: [proof],
  }
  const answers = [answer, answer, answer]
  return anyBallotJson({ uuid, electionHash: zero, credential: zero, answers, signature: proof } as Ballot)
}

describe('an oversized ballot in an archive', () => {
  it('is a fault of the archive before it reaches the threads that verify', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    closeElection(chain, uuid)
    const closed = recordOf(chain, uuid)
    const record = { ...closed, ballots: 2, board: { ...closed.board!, height: 5 } }
    const clock = { pause: async () => {} }
    const count = new Count({ record, ceremony: electionCeremony(chain.state, uuid)! }, { clock } as never)
    const take = (kind: 'data' | 'event', json: string): Promise<boolean> =>
      count.take({ kind, hash: toHex(sha256(utf8(json))), content: utf8(json) } as ArchivePart)

    const { entries } = unwrap(readArchive(await archiveOf(viewOf(chain), uuid)))
    const setup = entries.findIndex(({ kind }) => kind === 'event')
    for (const { kind, json } of entries.slice(0, setup + 1)) await take(kind, json)
    const ballot = anOversizedBallot(uuid)
    const head = { height: 0, hash: sha256(utf8(entries[setup]!.json)) }
    await take('data', ballot)
    await take('event', nextEvent(head, 'Ballot', sha256(utf8(ballot))).json)
    assert.match(count.flaw ?? '', /bytes, at most/)
  })
})
