/**
 * The report's section with the evidence for verifying it later: hashes, commands, keys, certified blocks,
 * and one complete certificate.
 */

import type { ElectionRecords } from '../../../client/index.ts'
import { decodeCertificate } from '../../../consensus/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { foreign, type Html, html, listed } from '../html.ts'
import { clockTime, machineTimeZone } from '../local-time.ts'
import { pair, type ReportContent } from './figures.ts'

export function evidenceSection(content: ReportContent): Html {
  const { chain } = content
  const genesis = chain && ', and the genesis file'
  return html`${fingerprints(content)}<h3>How to verify this report again</h3>
    <p>A report proves nothing by itself, but anybody can verify it with these steps. \
Keep it together with the public record, its file of proofs (.proofs) if it has one${genesis}.</p>
    <ol>${chain === undefined ? stepsOfFile() : stepsOfNetwork(content, chain.records)}</ol>
    ${chain && signatures(chain.records)}`
}

function signatures(records: ElectionRecords): Html {
  return html`<h3>Who signed what</h3>${keys(records)}${blocks(records)}${lastCertificate(records)}`
}

function fingerprints({ chain, board }: ReportContent): Html {
  const row = (name: string, hash: string | undefined): Html | undefined =>
    hash === undefined ? undefined : pair(name, html`<code>${hash}</code>`)
  const facts = board?.facts
  const record = chain?.records.read.record
  const election = record?.electionHash ?? facts?.election?.hash
  return html`<table class="pairs hashes"><caption>Fingerprints (SHA-256)</caption><tbody>
    ${row('Network (genesis file)', chain && toHex(chain.trust.networkId))}
    ${row('Election, with its key', election && toHex(election))}
    ${row('Roll', record?.roll && toHex(record.roll.hash))}
    ${row('Public record (.bel file)', facts?.hash)}
    ${row(`Its last entry, no. ${facts?.head?.height ?? 0}`, facts?.head?.hash)}
    </tbody></table>`
}

const command = (text: string): Html => html`<pre><code>${text}</code></pre>`

/**
 * Lists the steps for verifying a report that was made from a file alone. They also say what the file cannot
 * prove.
 */
function stepsOfFile(): Html {
  return html`<li>See that the file is the one of this report; this must print the fingerprint of the public record: ${command('sha256sum FILE.bel')}</li>
    <li>Repeat every check, without a network: ${command('psephos audit FILE.bel')}</li>
    <li>This report was made from a file alone. Only the network can confirm that the file is the record of its election:
      ${command('psephos verify IDENTIFIER --genesis genesis.json --peer ADDRESS')}</li>`
}

function stepsOfNetwork({ board }: ReportContent, { read }: ElectionRecords): Html {
  const { draft, result } = read.record
  const network = '--genesis genesis.json --peer ADDRESS'
  const recount = html`<li>Fetch the public record. ADDRESS is that of any node; no node has to be trusted. ${command(`psephos export ${draft.uuid} --out election.bel ${network}`)}</li>
    <li>${result === undefined ? 'Unless it has grown since, this' : 'This'} must print the fingerprint of the public record: ${command('sha256sum election.bel')}</li>
    <li>Repeat every check, without a network: ${command('psephos audit election.bel')}</li>`
  return html`<li>Get the network’s genesis file from an institution that you trust. This must print the fingerprint of the network: ${command('sha256sum genesis.json')}</li>
    ${board && recount}
    <li>Repeat the course of events, with the certificate of every block: ${command(`psephos records ${draft.uuid} --json ${network}`)}</li>`
}

function keys({ acts }: ElectionRecords): Html {
  const people = new Map(acts.flatMap(({ by }) => (by === undefined ? [] : [[by.publicKey, by] as const])))
  const rows = [...people].map(
    ([key, { name, office }]) =>
      html`<tr><th scope="row">${foreign(name)}</th><td>${office}</td><td><code>${key}</code></td></tr>`,
  )
  return html`<table class="people"><caption>Keys that signed the acts (Ed25519)</caption>
    <thead><tr><th scope="col">Name</th><th scope="col">Office</th><th scope="col">Public key</th></tr></thead>
    <tbody>${rows}</tbody></table>`
}

function blocks({ blocks: all }: ElectionRecords): Html {
  const rows = all.map(
    ({ height, time, blockId, signers }) =>
      html`<tr><th scope="row">${height}</th><td class="short">${clockTime(time)}</td>
        <td><code>${blockId}</code><br>${listed(signers)}</td></tr>`,
  )
  return html`<table><caption>Blocks that have the acts, each certified by a quorum of the institutions that kept the record then</caption>
    <thead><tr><th scope="col">Block</th><th scope="col">Time (${machineTimeZone()})</th><th scope="col">Fingerprint, and who signed it</th></tr></thead>
    <tbody>${rows}</tbody></table>`
}

/**
 * Shows the complete certificate of the last block, which covers the state of the election after all reported
 * acts.
 */
function lastCertificate({ blocks: all }: ElectionRecords): Html | undefined {
  const last = all.at(-1)
  const certificate = last && decodeCertificate(last.head.certificate)
  if (last === undefined || !certificate?.ok) return undefined
  const { round, signatures } = certificate.value
  const rows = signatures.map(
    ({ signature }, i) =>
      html`<tr><th scope="row">${foreign(last.signers[i] ?? '')}</th><td><code>${toHex(signature)}</code></td></tr>`,
  )
  return html`<h3>The certificate of block ${last.height}</h3>
    <p>This block covers all those before it and the state of the election, its result included. What is signed, byte by byte, is written down in
    the documents of psephos. Its header, agreed on in round ${round}:</p>
    <p><code>${toHex(last.head.header)}</code></p>
    <table class="people"><caption>Signatures (Ed25519)</caption>
    <thead><tr><th scope="col">Institution</th><th scope="col">Signature</th></tr></thead><tbody>${rows}</tbody></table>`
}
