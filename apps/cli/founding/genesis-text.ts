/**
 * Describes a genesis file as text and as JSON. It can describe the original file, or the file as amended by
 * the validators' decisions.
 */

import { maxFaulty, quorum } from '../../../consensus/quorum.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { noticeBlocks } from '../../../core/ledger/governance/measure-rules.ts'
import { longestRestMs } from '../../../core/ledger/protocol-version.ts'
import type { Genesis, Party } from '../../../core/ledger/types.ts'
import { idText, indent, pairs, table } from '../../office/base/format/text.ts'
import type { Wording } from '../../office/base/format/wording.ts'
import { joinLines } from '../../office/base/lists.ts'

export function genesisText(genesis: Genesis, networkId: Uint8Array, wording: Wording): string {
  return joinLines(
    membersText(genesis, wording),
    '',
    'The network id, which is the same for all who have the same file:',
    '',
    indent(idText(networkId)),
  )
}

export function membersText(genesis: Genesis, { time }: Wording): string {
  const { validators, administrators, registrars, trustees, parameters, protocolVersion } = genesis
  const { blockIntervalMs, heartbeatMs, roundTimeoutMs, roundTimeoutStepMs, roundTimeoutCapMs } = parameters
  const seconds = (ms: number): string => `${ms / 1000} s`
  const idleMs = Math.max(heartbeatMs, longestRestMs(protocolVersion))
  const n = validators.length
  const tolerated = maxFaulty(n) || 'none'

  return joinLines(
    pairs([
      ['network', genesis.network],
      ['begins', `${time(genesis.time)}, with protocol version ${protocolVersion ?? 1}`],
      ['validators', `${n}, of which ${quorum(n)} decide; ${tolerated} may be down or dishonest`],
      ['trustees', `${thresholdText(trustees, quorum)} decrypt, unless a draft says otherwise`],
      ['administrators', names(administrators).join(', ')],
      ['registrars', `${thresholdText(registrars, majority)} sign a roll, unless a draft says otherwise`],
      ['blocks', `at least ${seconds(blockIntervalMs)} apart, and one every ${seconds(idleMs)} at rest`],
      [
        'rounds',
        `a proposer has ${seconds(roundTimeoutMs)}, each next one ${seconds(roundTimeoutStepMs)} more, up to ${seconds(roundTimeoutCapMs)}`,
      ],
      ['decisions', `take effect at least ${noticeBlocks(genesis)} blocks later`],
    ]),
    '',
    table([
      ['validator', 'key', 'address'],
      ...validators.flatMap(({ name, publicKey, addresses }) => [
        [name, toHex(publicKey).slice(0, 32), addresses[0] ?? 'none'],
        ...addresses.slice(1).map((address) => ['', '', address]),
      ]),
    ]),
  )
}

const majority = (count: number): number => Math.floor(count / 2) + 1
const names = (parties: readonly Party[]): readonly string[] => parties.map(({ name }) => name)

function thresholdText(parties: readonly Party[], needed: (count: number) => number): string {
  return parties.length === 0
    ? 'none'
    : `${needed(parties.length)} of ${parties.length} (${names(parties).join(', ')})`
}

export function genesisJson(genesis: Genesis, networkId: Uint8Array): object {
  const { network, time, validators, administrators, registrars, trustees, parameters } = genesis
  const n = validators.length
  return {
    network: toHex(networkId),
    name: network,
    begins: isoTime(time),
    protocolVersion: genesis.protocolVersion ?? 1,
    n,
    f: maxFaulty(n),
    quorum: quorum(n),
    validators: validators.map(({ name, publicKey, addresses }) => ({
      name,
      publicKey: toHex(publicKey),
      addresses,
    })),
    administrators: names(administrators),
    registrars: names(registrars),
    trustees: names(trustees),
    parameters: { ...parameters, noticeBlocks: noticeBlocks(genesis) },
  }
}
