/**
 * Measures a light client on its way from the genesis to the head of a chain of 100 validators, some of which
 * are replaced at each change: the bytes of the answers, and the time on one core. Two peers show the whole
 * chain. They are in memory, and their answers are prepared. Also measures the size of receipts and the time
 * to verify one, in a small network and in the largest one of the design.
 *
 * References: all headers and certificates of the chain; the signatures of a receipt alone.
 */

import { decodeSignedHead, toSentLightBlock } from '../../../client/light/light-block.ts'
import { HeaderClient } from '../../../client/light/light-client.ts'
import { createReceipt, verifyReceipt } from '../../../client/voting/receipt.ts'
import { decodeCertificate, verifyCertificate } from '../../../consensus/certificate.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { encodeLightBlock } from '../../../network/messages/blocks.ts'
import { ballotResponse, viewOf } from '../../support/client/certified-peers.ts'
import {
  aBallot,
  aChain,
  aGenesis,
  anOpenElection,
  beleniosOf,
  cast,
  extend,
} from '../../support/ledger/ledger-builders.ts'
import { aLightChain, validatorNames } from '../../support/light/chain.ts'
import { aLightTransport, honest } from '../../support/light/peers.ts'
import { type BenchReporter, fastestMs } from './report.ts'

const VALIDATORS = 100
const REPLACED = 10
const BLOCKS = 10_000
const CHANGES = 10
const RUNS = 5

/** Prints `light.*` and `receipt.*`. */
export async function run(report: BenchReporter): Promise<void> {
  const sets = Array.from({ length: CHANGES + 1 }, (_, i) => ({
    from: 1 + Math.floor((i * BLOCKS) / (CHANGES + 1)),
    names: validatorNames(VALIDATORS, 1 + i * REPLACED),
  }))
  const chain = aLightChain({ length: BLOCKS, sets })
  const chunks: Uint8Array[] = []
  for await (const chunk of honest(chain)({ from: 0, to: 0 })) chunks.push(chunk)
  const peer = async function* (): AsyncGenerator<Uint8Array> {
    yield* chunks
  }
  const times: number[] = []
  let bytes = 0
  for (let i = 0; i < RUNS; i++) {
    const { transport } = aLightTransport({ a: peer, b: peer })
    const onWarning = (warning: string): never => {
      throw new Error(warning)
    }
    const start = process.cpuUsage()
    const light = new HeaderClient({ trust: chain.trust, peers: ['a', 'b'] }, { transport, onWarning })
    const followed = unwrap(await light.sync())
    const { user, system } = process.cpuUsage(start)
    if (followed.head.height !== chain.height) throw new Error('the light client is not at the head')
    times.push((user + system) / 1000)
    bytes = followed.bytes
  }
  const last = toSentLightBlock(chain.light(chain.height))
  const block = encodeLightBlock(last).length
  const note = `${CHANGES} changes in ${BLOCKS} blocks, two peers`
  // Headers and certificates need no keys.
  const all = chain.height * (block - 32 * last.validators.length)
  report('light.bytes', bytes, 'B', { against: ['all headers with certificates, of one peer', all], note })
  report('light.first', times[0]!, 'ms', { note: `${note}, keys never seen before` })
  report('light.again', Math.min(...times), 'ms', { note: `${note}, shortest of ${RUNS}` })
  report('light.block', block, 'B', { note: `one light block of ${VALIDATORS} validators` })
  for (const validators of [4, VALIDATORS]) measureReceipt(report, validators)
}

function measureReceipt(report: BenchReporter, validators: number): void {
  const chain = aChain(aGenesis({ validators, protocolVersion: NEWEST_VERSION }))
  const uuid = anOpenElection(chain)
  const ballot = aBallot(beleniosOf(chain, uuid), 0)
  extend(chain, [cast(ballot)])
  const question = { uuid, ballotId: ballotId(ballot), credential: ballot.credential }
  const { head, ...proof } = ballotResponse(viewOf(chain), question)
  const trust = { genesis: chain.genesis, networkId: chain.networkId }
  const proved = { head: unwrap(decodeSignedHead(head)), proof }
  const receipt = createReceipt(uuid, proved, { path: [], validators: [] }, trust)
  if (receipt === undefined) throw new Error('a ballot on the board has a receipt')
  const certificate = unwrap(decodeCertificate(head.certificate))
  const keys = chain.genesis.validators.map(({ publicKey }) => publicKey)
  const wholeMs = fastestMs(50, () => unwrap(verifyReceipt(receipt, trust)))
  const signaturesMs = fastestMs(50, () => unwrap(verifyCertificate(certificate, { keys }, chain.networkId)))
  report(`receipt.bytes.${validators}`, receipt.length, 'B')
  report(`receipt.verify.${validators}`, wholeMs, 'ms', {
    against: [`its ${certificate.signatures.length} signatures`, signaturesMs],
  })
}
