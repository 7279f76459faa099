/**
 * Renders the section of a report that lets readers verify the report later. The section shows hashes,
 * commands, keys, certified blocks, and one complete certificate.
 */

import { recordFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionRecords } from '../../../../client/records/types.ts'
import { hasPaperBallots } from '../../../../client/result/figures.ts'
import { decodeCertificate } from '../../../../consensus/certificate.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { compact } from '../../../../core/base/lists.ts'
import { shell } from '../../../../core/base/shell.ts'
import { type Html, type HtmlPart, html, listed, userText } from '../../base/format/html.ts'
import { clockTime } from '../../base/format/local-time.ts'
import { officeText } from './course.ts'
import { type ReportContent, recordOf } from './figures.ts'
import { type ReportLocale, zoneOf } from './locale.ts'
import { code, hashesTable, headedTable, paragraph, row, shortCell, subheading } from './markup.ts'

type Texts = ReportLocale['texts']['evidence']

export function evidenceSection(content: ReportContent, locale: ReportLocale): Html {
  const { chain } = content
  const t = locale.texts.evidence
  const signatures = chain && [
    subheading(t.whoSigned),
    [drawKeys, drawBlocks, drawLastCertificate].map((draw) => draw(chain.records, locale)),
  ]
  // These steps also say what an archive alone cannot prove.
  const fileSteps = [
    step(t.sameFile, 'sha256sum FILE.bel'),
    step(t.repeat, 'psephos audit FILE.bel'),
    step(t.fileAlone, 'psephos verify IDENTIFIER --genesis genesis.json --peer ADDRESS'),
  ]
  return html`${drawFingerprints(content, t)}${subheading(t.how)}
    ${paragraph(t.story({ hasNetwork: chain !== undefined }))}
    <ol>${chain === undefined ? fileSteps : drawNetworkSteps(content, chain.records, t)}</ol>
    ${signatures}`
}

function drawFingerprints({ chain, board }: ReportContent, t: Texts): Html {
  const facts = board?.facts
  const record = chain && recordOf(chain)
  const election = record?.electionHash ?? facts?.election?.hash
  return hashesTable(
    [
      [t.network, chain && toHex(chain.trust.networkId)],
      [t.election, election && toHex(election)],
      [t.roll, record?.roll && toHex(record.roll.hash)],
      [t.record, facts?.hash],
      [t.lastEntry({ number: facts?.head?.height ?? 0 }), facts?.head?.hash],
    ],
    t.fingerprints,
  )
}

/** Draws one step of the instructions, with its command. */
const step = (text: string, line: string): Html => html`<li>${text} <pre>${code(line)}</pre></li>\n`

function drawNetworkSteps({ board }: ReportContent, { read }: ElectionRecords, t: Texts): HtmlPart {
  const { draft, result } = read.record
  const network = ['--genesis', 'genesis.json', '--peer', 'ADDRESS']
  const recount = compact([
    step(t.fetch, shell`psephos export ${draft.uuid} --out election.bel ${network}`),
    step(t.mustPrint({ isFinal: result !== undefined }), 'sha256sum election.bel'),
    step(t.repeat, 'psephos audit election.bel'),
    hasPaperBallots(recordFigures(read.record)) &&
      step(t.withPaper, shell`psephos verify ${draft.uuid} ${network}`),
  ])
  return [
    step(t.genesis, 'sha256sum genesis.json'),
    board && recount,
    step(t.course, shell`psephos records ${draft.uuid} --json ${network}`),
  ]
}

function drawKeys({ acts }: ElectionRecords, locale: ReportLocale): Html {
  const t = locale.texts.evidence
  const people = new Map(acts.flatMap(({ by }) => (by === undefined ? [] : [[by.publicKey, by] as const])))
  const rows = [...people].map(([key, by]) => row(userText(by.name), officeText(by, locale), code(key)))
  return headedTable('people', t.keys, [t.name, t.office, t.publicKey], rows)
}

function drawBlocks({ blocks }: ElectionRecords, locale: ReportLocale): Html {
  const { texts } = locale
  const rows = blocks.map(
    ({ height, time, blockId, signers }) =>
      html`<tr><th scope="row">${height}</th>${shortCell(clockTime(time, zoneOf(locale)))}
        <td>${code(blockId)}<br>${listed(signers)}</td></tr>`,
  )
  const headings = [
    locale.results.records.block,
    texts.course.time({ zone: zoneOf(locale) }),
    texts.evidence.signers,
  ]
  return headedTable(undefined, texts.evidence.blocks, headings, rows)
}

/**
 * Shows the complete certificate of the last block. That block proves the state of the election after all the
 * acts in the report.
 */
function drawLastCertificate(
  { blocks }: ElectionRecords,
  { texts, results }: ReportLocale,
): Html | undefined {
  const t = texts.evidence
  const last = blocks.at(-1)
  const certificate = last && decodeCertificate(last.head.certificate)
  if (last === undefined || !certificate?.ok) return undefined

  const { round, signatures } = certificate.value
  const rows = signatures.map(({ signature }, i) =>
    row(userText(last.signers[i] ?? ''), code(toHex(signature))),
  )
  return html`${subheading(t.certificate({ height: last.height }))}
    ${paragraph(t.covers({ round }))}
    ${paragraph(code(toHex(last.head.header)))}
${headedTable('people', t.signatures, [t.institution, results.signature], rows)}`
}
