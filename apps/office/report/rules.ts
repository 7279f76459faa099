/** The rules that were fixed before the first ballot, who fixed them, and the state of the election. */
import { type Figures, lacksPaperVotes, recordFigures, thresholdText } from '../../../client/index.ts'
import type { TrusteeKind } from '../../../core/election/index.ts'
import type { ElectionRecord, Office } from '../../../core/ledger/index.ts'
import { foreign, type Html, html, listed, type Part } from '../html.ts'
import { localTime } from '../local-time.ts'
import { namesOf } from '../names.ts'
import { pair, type ReportContent } from './figures.ts'

export function rulesSection({ chain, board }: ReportContent, { uuid }: Figures): Html {
  const rows = chain === undefined ? archiveRows(board?.facts ?? {}) : chainRows(chain)
  return html`<p>Everything here was fixed before the first ballot, and nobody could change it afterwards.</p>
    <table class="pairs"><tbody>${pair('Identifier', html`<code>${uuid}</code>`)}${rows}</tbody></table>`
}

function chainRows({ records, trust }: NonNullable<ReportContent['chain']>): readonly Part[] {
  const { read, genesis } = records
  const { draft, administrator, roll } = read.record
  const { validators } = genesis.at(read.height)
  const named = (office: Office, keys: readonly Uint8Array[]): Html => listed(namesOf(genesis, office, keys))
  return [
    pair('Network', foreign(trust.genesis.network)),
    pair('Drafted by', named('administrator', [administrator])),
    pair('Voting', `from ${localTime(draft.opensAt)} to ${localTime(draft.closesAt)}`),
    pair('Registrars, who keep the roll', named('registrar', draft.registrars)),
    pair('Registrars who must sign it', `${draft.registrarThreshold} of ${draft.registrars.length}`),
    roll && pair('Registrars who signed it', named('registrar', roll.signers)),
    pair('Trustees needed to decrypt', foreign(thresholdText(read, genesis))),
    pair('Institutions that keep the record', listed(validators.map(({ name }) => name))),
    pair('Certified by a quorum of them', `at height ${read.height}, ${localTime(read.time)}`),
  ]
}

function archiveRows(facts: Partial<NonNullable<ReportContent['board']>['facts']>): readonly Part[] {
  const { election, trustees } = facts
  const { administrator, credentialAuthority } = election ?? {}
  return [
    administrator && pair('Administrator (an unconfirmed name)', foreign(administrator)),
    credentialAuthority && pair('Credential authority (an unconfirmed name)', foreign(credentialAuthority)),
    trustees && pair('Trustees who must decrypt', trustees.map(kindText).join('; and ')),
  ]
}

function kindText(trustee: TrusteeKind): string {
  if (trustee.kind === 'single') return 'one that is always needed'
  if (trustee.parameters.verificationKeys.length === 1) return 'one that is always needed'
  return `any ${trustee.parameters.threshold} of ${trustee.parameters.verificationKeys.length}`
}

/** States the time and the network of the election, which readers look for first. */
export function placeAndTime({ records, trust }: NonNullable<ReportContent['chain']>): Html {
  const { opensAt, closesAt } = records.read.record.draft
  return html`<p>Voting from ${localTime(opensAt)} to ${localTime(closesAt)}, in the network ${foreign(trust.genesis.network)}.</p>`
}

/** Describes the state of an election in one sentence. */
export function standingText(record: ElectionRecord): string {
  const { phase, reason, draft } = record
  const figures = recordFigures(record)
  const lacking = figures.paper?.totals === undefined ? 'votes' : 'the rankings and grades'
  const texts: Readonly<Record<ElectionRecord['phase'], string>> = {
    draft: 'The election is being prepared.',
    frozen: `The voting begins on ${localTime(draft.opensAt)}.`,
    open: `The voting goes on until ${localTime(draft.closesAt)}; there is no result before then.`,
    sorting: 'The voting is over; the ballots of voters who voted on paper are being taken out.',
    decrypting: 'The voting is over; the trustees have yet to decrypt the votes.',
    tallied: lacksPaperVotes(figures)
      ? `The election is over, but this result lacks ${lacking} on paper.`
      : 'The election is over, and its result is final.',
    abandoned: `The election was abandoned: ${reason ?? 'no reason is given'}.`,
  }
  return texts[phase]
}
