/** What records and the check of an archive say about requests, and about the end of an election. */
import { strict as assert } from 'node:assert'
import { asResult } from '../../../../client/error.ts'
import { differenceOf } from '../../../../client/records/compare-audit.ts'
import { findMissingActs } from '../../../../client/records/missing-acts.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, Ending } from '../../../../core/ledger/types.ts'
import {
  aClientOn,
  agree,
  aVotedElection,
  declare,
  decrypt,
  type EndingScene,
  release,
  removeRegistrar,
  strike,
  yesOnPaper,
} from '../../../support/client/ending-scenes.ts'
import { credentialOf } from '../../../support/ledger/changes.ts'
import { closeElection, extend, keyOf, recordOf, runUntil } from '../../../support/ledger/ledger-builders.ts'

const DAY_MS = 86_400_000
const LOTS = [{ question: 0, order: [1, 0] }]

/** Returns the kinds of the acts after the opening. */
async function story(scene: EndingScene): Promise<string> {
  const { acts } = await (await aClientOn(scene)).records(scene.uuid)
  return acts
    .map(({ kind }) => kind)
    .join(' ')
    .replace(/.* opened /, '')
}

async function struckOff(scene: EndingScene): Promise<readonly number[]> {
  const struck = await (await aClientOn(scene)).struckOff(scene.uuid)
  return [0, 1, 2, 3, 4, 5, 6].filter((voter) => struck.has(toHex(credentialOf(voter))))
}

/**
 * Voter 0 is struck off. The strike of voter 1 is retracted. Registrar 4 succeeds registrar 1, and declares.
 */
function aDeclaredElection(): EndingScene {
  const scene = aVotedElection({ paper: true, release: true }, [2, 2], { kind: 'seats', seats: 1 })
  strike(scene, 1, [0, 1])
  strike(scene, 1, [1], true)
  closeElection(scene.chain, scene.uuid)
  strike(scene, 2, [0, 1])
  release(scene)
  decrypt(scene)
  agree(scene, { kind: 'totals', totals: yesOnPaper(1) })
  removeRegistrar(scene, 1)
  const [leaving, joining] = [keyOf('registrar 1'), keyOf('registrar 4')]
  agree(scene, { kind: 'succeed', office: 'registrar', leaving, joining }, [2, 3])
  declare(scene, LOTS, [4, 2])
  return scene
}

describe('the records of an election with an end', () => {
  it('have each request in order, miss none, and let the archive be verified', async () => {
    const scene = aDeclaredElection()
    const client = await aClientOn(scene)
    const { read, acts } = await client.records(scene.uuid)
    assert.equal(
      await story(scene),
      'rollStrike strikeRetraction held rollStrike request request released countBegun ' +
        'partialDecryption partialDecryption tallied request paperTotals totalsAgreed ' +
        'request request succeeded request request declared',
    )
    const text = acts.map((act) => act.text).join('\n')
    assert.match(text, /The count began with 4 ballots, of which 3 count/)
    assert.match(
      text,
      /registrar 4 took the seat of a former registrar, as signed by registrar 2 and registrar 3/,
    )
    assert.match(text, /registrar 4 and registrar 2 made the result final.*“No” before “Yes”/)
    const signed = acts.filter(({ by }) => by !== undefined)
    assert.deepEqual(findMissingActs(read, signed), [])
    for (const hidden of signed.filter(({ signedAt }) => signedAt !== undefined))
      assert.notDeepEqual(
        findMissingActs(
          read,
          signed.filter((act) => act !== hidden),
        ),
        [],
        hidden.text,
      )
    assert.deepEqual(await client.urn(await client.export(scene.uuid)), { ballots: 4, leftOut: 1, struck: 1 })
  })

  it('are refused with a release, totals, lot or successor that the registrars have not signed', async () => {
    const scene = aDeclaredElection()
    const client = await aClientOn(scene)
    const { archive, record } = await client.export(scene.uuid)
    const { ending, requests, safeguards } = record
    const ended = (more: Partial<Ending>): Partial<ElectionRecord> => ({ ending: { ...ending!, ...more } })
    const totals = { ...yesOnPaper(1), counts: [[0n, 1n]] }
    const successions = [
      ...requests!.successions,
      { ...requests!.successions[0]!, office: 'trustee' as const },
    ]
    const forgeries: readonly (readonly [Partial<ElectionRecord>, RegExp])[] = [
      [ended({ declaration: { ...ending!.declaration!, lots: [] } }), /too few .* the declaration/],
      [
        ended({ declaration: { ...ending!.declaration!, reason: 'All is well' } }),
        /too few .* the declaration/,
      ],
      [
        ended({ release: { ...ending!.release!, time: ending!.release!.time + 5 * DAY_MS } }),
        /release .* expired/,
      ],
      [{ safeguards: { ...safeguards!, agreement: { totals, numbers: [] } } }, /too few .* the paper totals/],
      [{ requests: { ...requests!, successions } }, /too few .* succession 2/],
    ]
    for (const [forgery, fault] of forgeries) {
      const urn = await asResult(client.urn({ archive, record: { ...record, ...forgery } }))
      assert.match(urn.ok ? 'accepted' : urn.error.detail, fault)
    }
  })

  it('have one event for a closing and a count in the same block', async () => {
    const scene = aVotedElection(undefined, [1, 1])
    closeElection(scene.chain, scene.uuid)
    assert.equal(await story(scene), 'closed')
  })

  const FAILURES: Readonly<Record<string, readonly [(scene: EndingScene) => void, string]>> = {
    'has too few ballots': [() => {}, 'held failed'],
    'takes too long': [(scene) => release(scene), 'held request request released countBegun failed'],
  }
  for (const [cause, [act, expected]] of Object.entries(FAILURES))
    it(`end with a count that ${cause}, whose archive fits the record`, async () => {
      const leastBallots = expected === 'held failed' ? 4 : 2
      const provisions = { release: true, releaseMs: 60_000, countMs: 60_000, leastBallots } as const
      const scene = aVotedElection(provisions, [2, 2])
      const { chain, uuid } = scene
      agree(scene, { kind: 'remove', credential: credentialOf(0) })
      closeElection(chain, uuid)
      act(scene)
      runUntil(chain, chain.state.head.time + 70_000)
      assert.equal(statusOf(recordOf(chain, uuid)), 'failed')
      assert.equal(await story(scene), `change change changed ${expected}`)
      const client = await aClientOn(scene)
      const exported = await client.export(uuid)
      await client.urn(exported)
      assert.equal(differenceOf(exported.record, auditArchive(exported.archive)), undefined)
    })

  it('end with a count that the registrars give up, which is no cancellation', async () => {
    const scene = aVotedElection(undefined, [1, 1])
    const { chain, uuid } = scene
    closeElection(chain, uuid)
    runUntil(chain, chain.state.head.time + DAY_MS + 1000)
    agree(scene, { kind: 'cancel' })
    assert.equal(await story(scene), 'closed change change changed failed')
    const client = await aClientOn(scene)
    assert.equal(await client.urn(await client.export(uuid)), undefined)
  })
})

describe('the voters who are struck off', () => {
  it('are not those whose first signature had lapsed', async () => {
    const scene = aVotedElection({ release: true }, [1, 0])
    strike(scene, 1, [0, 1])
    closeElection(scene.chain, scene.uuid)
    extend(scene.chain, [], scene.chain.state.head.time + 5 * DAY_MS)
    strike(scene, 2, [0, 1])
    strike(scene, 3, [1])
    assert.deepEqual(await struckOff(scene), [1])
  })

  it('are not those whose first signature was that of a removed key, even after its succession', async () => {
    const scene = aVotedElection({ release: true }, [1, 0])
    strike(scene, 1, [0, 1, 2, 3])
    strike(scene, 2, [0])
    removeRegistrar(scene, 1)
    strike(scene, 2, [1])
    const [leaving, joining] = [keyOf('registrar 1'), keyOf('registrar 4')]
    agree(scene, { kind: 'succeed', office: 'registrar', leaving, joining }, [2, 3])
    strike(scene, 2, [2, 3])
    strike(scene, 4, [3])
    assert.deepEqual(await struckOff(scene), [0, 3])
  })
})
