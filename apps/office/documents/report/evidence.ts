/**
 * Renders the section of a report that lets readers verify the report later. The section shows hashes,
 * commands, keys, certified blocks, and one complete certificate.
 */

import { type ElectionRecords, hasPaperBallots, recordFigures } from '../../../../client/index.ts'
import { decodeCertificate } from '../../../../consensus/index.ts'
import { shell, toHex } from '../../../../core/base/index.ts'
import { type Html, html, listed, userText } from '../../base/format/html.ts'
import { clockTime } from '../../base/format/local-time.ts'
import { officeText } from './course.ts'
import { pair, type ReportContent } from './figures.ts'
import { type ReportLocale, zoneOf } from './locale.ts'

type Texts = ReportLocale['texts']['evidence']

export function evidenceSection(content: ReportContent, locale: ReportLocale): Html {
  const { chain } = content
  const t = locale.texts.evidence
  return html`${drawFingerprints(content, t)}<h3>${t.how}</h3>
    <p>${t.story({ hasNetwork: chain !== undefined })}</p>
    <ol>${chain === undefined ? drawFileSteps(t) : drawNetworkSteps(content, chain.records, t)}</ol>
    ${chain && drawSignatures(chain.records, locale)}`
}

function drawSignatures(records: ElectionRecords, locale: ReportLocale): Html {
  const t = locale.texts.evidence
  return html`<h3>${t.whoSigned}</h3>${drawKeys(records, locale)}${drawBlocks(records, locale)}${drawLastCertificate(records, locale)}`
}

function drawFingerprints({ chain, board }: ReportContent, t: Texts): Html {
  const row = (name: string, hash: string | undefined): Html | undefined =>
    hash === undefined ? undefined : pair(name, html`<code>${hash}</code>`)
  const facts = board?.facts
  const record = chain?.records.read.record
  const election = record?.electionHash ?? facts?.election?.hash
  return html`<table class="pairs hashes"><caption>${t.fingerprints}</caption><tbody>
    ${row(t.network, chain && toHex(chain.trust.networkId))}
    ${row(t.election, election && toHex(election))}
    ${row(t.roll, record?.roll && toHex(record.roll.hash))}
    ${row(t.record, facts?.hash)}
    ${row(t.lastEntry({ number: facts?.head?.height ?? 0 }), facts?.head?.hash)}
    </tbody></table>`
}

const command = (text: string): Html => html`<pre><code>${text}</code></pre>`

/**
 * Lists the steps for verifying a report that was made from an archive alone. The steps also say what an
 * archive cannot prove.
 */
function drawFileSteps(t: Texts): Html {
  return html`<li>${t.sameFile} ${command('sha256sum FILE.bel')}</li>
    <li>${t.repeat} ${command('psephos audit FILE.bel')}</li>
    <li>${t.fileAlone}
      ${command('psephos verify IDENTIFIER --genesis genesis.json --peer ADDRESS')}</li>`
}

function drawNetworkSteps({ board }: ReportContent, { read }: ElectionRecords, t: Texts): Html {
  const { draft, result } = read.record
  const network = ['--genesis', 'genesis.json', '--peer', 'ADDRESS']
  const recount = html`<li>${t.fetch} ${command(shell`psephos export ${draft.uuid} --out election.bel ${network}`)}</li>
    <li>${t.mustPrint({ isFinal: result !== undefined })} ${command('sha256sum election.bel')}</li>
    <li>${t.repeat} ${command('psephos audit election.bel')}</li>`
  const verify = command(shell`psephos verify ${draft.uuid} ${network}`)
  const paper = hasPaperBallots(recordFigures(read.record))
    ? html`<li>${t.withPaper} ${verify}</li>`
    : undefined

  return html`<li>${t.genesis} ${command('sha256sum genesis.json')}</li>
    ${board && recount}${board && paper}
    <li>${t.course} ${command(shell`psephos records ${draft.uuid} --json ${network}`)}</li>`
}

function drawKeys({ acts }: ElectionRecords, locale: ReportLocale): Html {
  const t = locale.texts.evidence
  const people = new Map(acts.flatMap(({ by }) => (by === undefined ? [] : [[by.publicKey, by] as const])))
  const rows = [...people].map(
    ([key, by]) =>
      html`<tr><th scope="row">${userText(by.name)}</th><td>${officeText(by, locale)}</td><td><code>${key}</code></td></tr>`,
  )
  return html`<table class="people"><caption>${t.keys}</caption>
    <thead><tr><th scope="col">${t.name}</th><th scope="col">${t.office}</th><th scope="col">${t.publicKey}</th></tr></thead>
    <tbody>${rows}</tbody></table>`
}

function drawBlocks({ blocks }: ElectionRecords, locale: ReportLocale): Html {
  const { texts } = locale
  const rows = blocks.map(
    ({ height, time, blockId, signers }) =>
      html`<tr><th scope="row">${height}</th><td class="short">${clockTime(time, zoneOf(locale))}</td>
        <td><code>${blockId}</code><br>${listed(signers)}</td></tr>`,
  )
  return html`<table><caption>${texts.evidence.blocks}</caption>
    <thead><tr>
      <th scope="col">${locale.results.records.block}</th>
      <th scope="col">${texts.course.time({ zone: zoneOf(locale) })}</th>
      <th scope="col">${texts.evidence.signers}</th>
    </tr></thead>
    <tbody>${rows}</tbody></table>`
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
  const rows = signatures.map(
    ({ signature }, i) =>
      html`<tr><th scope="row">${userText(last.signers[i] ?? '')}</th><td><code>${toHex(signature)}</code></td></tr>`,
  )
  return html`<h3>${t.certificate({ height: last.height })}</h3>
    <p>${t.covers({ round })}</p>
    <p><code>${toHex(last.head.header)}</code></p>
    <table class="people"><caption>${t.signatures}</caption>
    <thead><tr><th scope="col">${t.institution}</th><th scope="col">${results.signature}</th></tr></thead><tbody>${rows}</tbody></table>`
}
