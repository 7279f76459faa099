/**
 * Renders the parts of a report that say which rules were set before voting began, who set them, and what
 * state the election is in.
 */

import { holderText } from '../../../client/custody/index.ts'
import {
  type ElectionRecords,
  type Figures,
  keyHolder,
  lacksPaperVotes,
  recordFigures,
  thresholdText,
} from '../../../client/index.ts'
import type { TrusteeKind } from '../../../core/election/index.ts'
import type { ElectionRecord, Office } from '../../../core/ledger/index.ts'
import { foreign, type Html, html, listed, type Part } from '../html.ts'
import { namesOf } from '../names.ts'
import { lineHtml } from './custody.ts'
import { pair, type ReportContent } from './figures.ts'
import { ENGLISH, inEnglish, isolated, timeText, type Words } from './words.ts'

export function rulesSection({ chain, board }: ReportContent, { uuid }: Figures, words: Words): Html {
  const t = words.texts.rules
  const rows = chain === undefined ? archiveRows(board?.facts ?? {}, words) : chainRows(chain, words)
  return html`<p>${t.story}</p>
    <table class="pairs"><tbody>${pair(t.identifier, html`<code>${uuid}</code>`)}${rows}</tbody></table>
    ${chain && signersTable(chain.records, words)}`
}

function chainRows({ records, trust }: NonNullable<ReportContent['chain']>, words: Words): readonly Part[] {
  const t = words.texts.rules
  const { read, genesis } = records
  const { draft, administrator, roll } = read.record
  const named = (office: Office, keys: readonly Uint8Array[]): Html => listed(namesOf(genesis, office, keys))
  return [
    pair(t.network, foreign(trust.genesis.network)),
    pair(t.draftedBy, named('administrator', [administrator])),
    pair(t.voting, t.period({ from: timeText(words, draft.opensAt), to: timeText(words, draft.closesAt) })),
    pair(t.registrars, named('registrar', draft.registrars)),
    pair(t.mustSign, t.someOf({ needed: draft.registrarThreshold, all: draft.registrars.length })),
    roll && pair(t.signed, named('registrar', roll.signers)),
    pair(t.needed, foreign(neededText(records, words))),
  ]
}

/** Names the institutions that certify the record. Unlike the rules, they can change. */
function signersTable({ read, genesis }: ElectionRecords, words: Words): Html {
  const t = words.texts.rules
  const { validators } = genesis.at(read.height)
  const rows = [
    pair(t.institutions, listed(validators.map(({ name }) => name))),
    pair(t.certified, t.atHeight({ height: read.height, time: timeText(words, read.time) })),
  ]
  return html`<h3>${t.now}</h3><table class="pairs"><tbody>${rows}</tbody></table>`
}

/** Says which trustees are needed to decrypt. English reports use the same sentence as the commands. */
function neededText({ read, genesis }: ElectionRecords, words: Words): string {
  if (words === ENGLISH) return thresholdText(read, genesis)
  const t = words.texts.rules
  const { mandatoryTrustees, trustees, trusteeThreshold } = read.record.draft
  const plain = { ...words.custody, name: (name: string) => name }
  const first = plain.all(mandatoryTrustees.map((party) => holderText(keyHolder(party, genesis), plain)))
  if (trustees.length === 0) return first
  const second = t.any({ needed: trusteeThreshold, all: read.ceremony.members.length })
  return mandatoryTrustees.length === 0 ? second : t.both({ first, second })
}

function archiveRows(
  facts: Partial<NonNullable<ReportContent['board']>['facts']>,
  words: Words,
): readonly Part[] {
  const t = words.texts.rules
  const { election, trustees } = facts
  const { administrator, credentialAuthority } = election ?? {}
  const [first = '', ...others] = trustees?.map((trustee) => kindText(trustee, words)) ?? []
  return [
    administrator && pair(t.administrator, foreign(administrator)),
    credentialAuthority && pair(t.authority, foreign(credentialAuthority)),
    trustees &&
      pair(
        t.mustDecrypt,
        others.reduce((first, second) => t.both({ first, second }), first),
      ),
  ]
}

function kindText(trustee: TrusteeKind, { texts }: Words): string {
  if (trustee.kind === 'single') return texts.rules.single
  const { threshold, verificationKeys } = trustee.parameters
  const all = verificationKeys.length
  return all === 1 ? texts.rules.single : texts.rules.any({ needed: threshold, all })
}

/** States when and on which network the election takes place, for the report's first page. */
export function placeAndTime({ records, trust }: NonNullable<ReportContent['chain']>, words: Words): Html {
  const { opensAt, closesAt } = records.read.record.draft
  const [from, to] = [timeText(words, opensAt), timeText(words, closesAt)]
  const network = isolated(trust.genesis.network)
  return html`<p>${lineHtml(words.texts.placeAndTime({ from, to, network }))}</p>`
}

/** Describes the state of an election in one sentence. */
export function standingHtml(record: ElectionRecord, words: Words): Part {
  const t = words.texts.standing
  const { phase, reason, draft } = record
  if (phase === 'frozen') return t.frozen({ time: timeText(words, draft.opensAt) })
  if (phase === 'open') return t.open({ time: timeText(words, draft.closesAt) })
  if (phase === 'abandoned')
    return html`${t.abandoned} ${reason === undefined ? t.noReason : inEnglish(words, reason)}.`
  const figures = recordFigures(record)
  if (phase !== 'tallied' || !lacksPaperVotes(figures)) return t[phase]
  return figures.paper?.totals === undefined ? t.withoutPaper : t.withoutPaperRankings
}
