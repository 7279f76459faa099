/** Gives demos and load tests, which play voters and registrars themselves, the raw parts of an election. */

import type { Client } from '../../../client/connection/client.ts'
import type { CertifiedMember, Member } from '../../../client/group/member.ts'
import { recordFigures } from '../../../client/queries/record-figures.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { assert } from '../../../core/base/assert.ts'
import { countWhere } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { AnyResult } from '../../../core/election/formats/tally-json.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { faultText } from '../../../core/ledger/dkg/ceremony.ts'
import { MAX_REQUEST_MS } from '../../../core/ledger/limits.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { draftBody } from '../../../core/ledger/record/companion.ts'
import { decodeRecord, encodeRecord } from '../../../core/ledger/record/record.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import { releaseFigures } from '../../../core/ledger/requests/figures.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Ceremony, ElectionDraft } from '../../../core/ledger/types.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { orFail } from '../base/error.ts'
import { makeRandomBallot } from '../base/random-ballot.ts'
import { resultText } from '../base/terminal/result-text.ts'
import { attachCompanion } from '../importing/drafts/translations.ts'

/** Returns the election for which ballots are encrypted, and its hash; undefined until it has its key and roll. */
export function ballotTargetOf({
  record,
}: Member): { readonly election: AnyElection; readonly electionHash: Uint8Array } | undefined {
  const election = electionOf(record)
  return election && { election, electionHash: record.electionHash! }
}

/** Encodes an election for {@link createBallotMaker}, which runs in another thread. */
export function encodeForThread({ record }: Member): Uint8Array {
  return encodeRecord(record)
}

/** Returns a function that makes a ballot with random choices for a private credential. */
export function createBallotMaker(encoded: Uint8Array): (credential: string) => OfferedTransaction {
  const record = unwrap(decodeRecord(encoded))
  assert(electionOf(record) !== undefined, 'the election is frozen')
  return (credential) => {
    const secret = credentialSecret(record.draft.uuid, credential)
    const { accelerator, ...transaction } = makeRandomBallot(record, secret, systemRandom)
    return { bytes: encodeTransaction(transaction), ...present({ accelerator }) }
  }
}

/** Gives a draft its rules, and returns it with the body of its transaction. */
export function buildDraft(
  plain: ElectionDraft,
  rules: ElectionRules | undefined,
  administrator: Uint8Array,
): { readonly draft: ElectionDraft; readonly body: ReturnType<typeof draftBody> } {
  const draft = orFail(attachCompanion(plain, { rules }))
  return { draft, body: draftBody(draft, administrator) }
}

/** Returns the request that releases an election's count. */
export function buildRelease({ record, uuid, time }: CertifiedMember): TransactionOf<'request'>['request'] {
  const act = { kind: 'release', figures: releaseFigures(record) } as const
  return { parts: [{ uuid, act }], reason: '', expiresAt: time + MAX_REQUEST_MS }
}

/** Returns the result as the ledger has it, and as a text that announces it. */
export function describeResult({ record, title }: Member): {
  readonly result: AnyResult
  readonly text: string
} {
  return {
    result: resultOf(record) ?? [],
    text: `\n${title}\n\n${resultText(decide(recordFigures(record)))}`,
  }
}

/** Returns a test for `Client.waitFor` that passes once the key is made, and that reports the ceremony's progress. */
export function watchCeremony(onProgress: (line: string) => void): Parameters<Client['waitFor']>[1] {
  let report: ((ceremony: Ceremony) => void) | undefined
  return ({ draft }, ceremony) => {
    report ??= createCeremonyWatcher(onProgress, (fault) => faultText(draft, fault))
    report(ceremony)
    return ceremony.step === 'done'
  }
}

/**
 * What each trustee publishes in the four steps of a key ceremony. Each pair is a field name and its label in
 * the progress output.
 */
const PARTS = [
  ['certificate', 'certificates'],
  ['commitment', 'commitments'],
  ['dealing', 'dealings'],
  ['key', 'key shares'],
] as const

/**
 * Returns a function that reports the progress of a key ceremony. Each call reports only the changes since
 * the previous call: how many trustees have finished each step, and which trustees have been excluded.
 */
export function createCeremonyWatcher(
  onProgress: (line: string) => void,
  textOf: (fault: Ceremony['faults'][number]) => string,
): (ceremony: Ceremony) => void {
  let attempt = 0
  let reportedCounts: Record<string, number> = {}
  let faults = 0
  return (ceremony) => {
    const { members } = ceremony
    for (const fault of ceremony.faults.slice(faults))
      onProgress(`ceremony: ${textOf(fault)}, and is left out`)
    faults = ceremony.faults.length

    if (ceremony.attempt !== attempt) reportedCounts = {}
    attempt = ceremony.attempt
    for (const [part, name] of PARTS) {
      const count = countWhere(members, (member) => member[part] !== undefined)
      if (count === 0 || count === reportedCounts[part]) continue
      reportedCounts[part] = count
      onProgress(`ceremony: attempt ${attempt}, ${count} of ${members.length} ${name}`)
    }
  }
}
