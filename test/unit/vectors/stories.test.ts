/** Tells the history of every election in the recorded chains, in English and in other scripts. */
import assert from 'node:assert/strict'
import { loadReportLocale } from '../../../apps/office/documents/report/locale.ts'
import { storedCause } from '../../../client/causes/stored-cause.ts'
import { causeText, storedCauseText } from '../../../client/causes/text.ts'
import { certifiedGenesis } from '../../../client/queries/offices.ts'
import { toAct } from '../../../client/records/acts.ts'
import { actSentence } from '../../../client/records/phrases.ts'
import { buildTimeline, transitionsOf } from '../../../client/records/timeline.ts'
import type { ActTransaction, RecordedAct } from '../../../client/records/types.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { isElectionAct } from '../../../core/ledger/blocks/election-index.ts'
import { parseGenesis } from '../../../core/ledger/genesis.ts'
import { NEWEST_VERSION, OLDEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { createFailureCause, formatCauseInEnglish } from '../../../core/ledger/reasons.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { electionCeremony, elections, type State } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { IS_DEEP } from '../../support/basics/depth.ts'
import { loadChains, type RecordedChain, replay } from './chains/recording.ts'

/** The chains of these versions have every act and stored reason (chains.test.ts). */
const USUAL_VERSIONS = [3, 4, NEWEST_VERSION]

interface Story {
  readonly record: ElectionRecord
  readonly acts: readonly RecordedAct[]
}

function concerns(transaction: Transaction, uuid: string): transaction is ActTransaction {
  if (transaction.kind === 'draft') return transaction.draft.uuid === uuid
  if (transaction.kind === 'request') return transaction.request.parts.some((part) => part.uuid === uuid)
  return transaction.kind === 'evidence' || (isElectionAct(transaction) && transaction.uuid === uuid)
}

/** Returns the story of each election at the end of each branch. */
function storiesIn(chain: RecordedChain): readonly Story[] {
  const all = [...replay({ ...chain, isTrusted: true })]
  const idOf = ({ head }: State): string => head.id.join()
  const byId = new Map(all.map((block) => [idOf(block.after), block]))
  const parents = new Set(all.map(({ before }) => idOf(before)))
  const upTo = (state: State): typeof all => {
    const block = byId.get(idOf(state))
    return block === undefined ? [] : [...upTo(block.before), block]
  }
  return all.flatMap(({ after, header: { height, time } }) => {
    if (parents.has(idOf(after))) return []
    const blocks = upTo(after)
    const genesis = certifiedGenesis(unwrap(parseGenesis(utf8(chain.genesis))), {
      amendments: [],
      height,
      time,
    })
    return elections(after).map((record) => {
      const { draft } = record
      const read = {
        record,
        ceremony: electionCeremony(after, draft.uuid),
        height,
        time,
      } as CertifiedElection
      const registers = { genesis, draft, hasSpares: provisionsOf(record).spares !== undefined }
      const signed = blocks.flatMap(({ header, transactions }) =>
        transactions
          .filter((one) => concerns(one, draft.uuid))
          .map((one) => ({ ...toAct(one, '', header.height, registers), signedAt: header.time })),
      )
      const turns = transitionsOf(read).flatMap(([turn, at]) =>
        blocks
          .filter(({ header }) => header.time >= at)
          .slice(0, 1)
          .map(({ header }) => [turn, header.height]),
      )
      return { record, acts: buildTimeline(read, signed, Object.fromEntries(turns)) }
    })
  })
}

describe('the stories of the recorded chains', () => {
  const stories: Story[] = []
  before(() => {
    for (let version = OLDEST_VERSION; version <= NEWEST_VERSION; version++)
      if (IS_DEEP || USUAL_VERSIONS.includes(version))
        stories.push(...loadChains(`version-${version}`).flatMap(storiesIn))
  })

  for (const language of ['ja', 'ru', 'ar'] as const)
    it(`keep every name and reason, and have no English word: ${language}`, async () => {
      const { changes: words } = await loadReportLocale(language, 'UTC')
      const quoted = /\u2068(.*?)\u2069/gs
      for (const act of stories.flatMap(({ acts }) => acts)) {
        const sentence = actSentence(act, words)
        assert.doesNotMatch(sentence.replace(quoted, ''), /[a-z]/, act.text)
        assert.doesNotMatch(sentence, /ceremony|published|ready|step|more/, 'a cause is quoted like a name')
        if (act.text.includes('Stated reason') && act.request)
          assert.ok(sentence.includes(act.request.reason))
      }
    })

  it('have causes that give the stored sentences again, also from the English catalogue', async () => {
    const words = { ...(await loadReportLocale('en')).changes, name: String }
    for (const { record } of stories) {
      const { sentence, cause } = storedCause(record)
      if (sentence === undefined) continue
      assert.ok(cause, sentence)
      assert.equal(causeText(cause, words), formatCauseInEnglish(cause))
      if (!sentence.endsWith('…')) assert.equal(formatCauseInEnglish(cause), sentence)
    }
  })

  it('blame the right trustee, even if names look like parts of the sentence', async () => {
    const [trustee, other] = ['A dealt B; (C', 'there is no roll; D.*']
    const trustees = [trustee, other].map((name) => ({ name, publicKey: new Uint8Array(32) }))
    const draft = { ...stories[0]!.record.draft, trustees }
    const faults = [
      createFailureCause('false-complaint', { trustee, other }),
      createFailureCause('bad-share', { trustee, other }),
    ]
    const cause = createFailureCause('tooFewTrustees', { threshold: 2, trustees: 2, members: 0, faults })
    assert.deepEqual(storedCause({ draft, reason: formatCauseInEnglish(cause) }).cause, cause)
    const unknown = storedCause({ draft, reason: 'something else' })
    assert.match(storedCauseText(unknown, (await loadReportLocale('ja')).changes), /something else/)
  })
})
