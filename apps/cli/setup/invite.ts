/** Implements `psephos invite`. */

import { lastCheckpointChangeOf } from '../../../client/light/checkpoint.ts'
import { presentId } from '../../../client/light/present-id.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { genesisPath, readSettings } from '../../../node/home/home.ts'
import { readInput, writeNewFile } from '../../office/base/files/read-write.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { idText, indent } from '../../office/base/format/text.ts'
import { GENESIS_BYTES_MAX, INVITATION_PEERS_MAX } from '../../office/base/limits.ts'
import { encodeInvitation } from '../../office/founding/invitation.ts'
import { genesisPeers } from '../../office/network/connection.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { sayAdvice } from '../say-advice.ts'
import { loadSentryAddress } from './options.ts'

export async function runInvite(
  { home, out }: { readonly home: string; readonly out: string },
  context: CommandContext,
): Promise<void> {
  await withNetwork({ home }, context, async ({ client, trust }) => {
    await writeNewFile(out, await buildInvitation(home, (await client.genesis()).next), 0o644)
    sayAdvice(context, ...invitationLines(home, out, trust))
    context.end({ invitation: out, network: toHex(trust.networkId), id: toHex(presentId(trust)) })
  })
}

/** Returns the file with which this home's institution invites to a network of these members. */
export async function buildInvitation(home: string, members: Genesis): Promise<Uint8Array> {
  return encodeInvitation({
    genesis: await readInput(genesisPath(home), GENESIS_BYTES_MAX),
    page: (await readSettings(home)).pages?.address ?? (await loadSentryAddress(home)),
    peers: genesisPeers(members).slice(0, INVITATION_PEERS_MAX),
  })
}

export function invitationLines(home: string, path: string, trust: TrustRoot): readonly string[] {
  const floor = lastCheckpointChangeOf(trust)
  return compact([
    `1. Send ${path}. It holds no secret.`,
    '   A clerk opens it at the desk, and an institution with psephos setup join.',
    `2. Read this ${floor ? 'present id' : 'network id'} to them by telephone. Do not send it with the file.`,
    floor && `   It stands for the network id and the validators since ${localTime(floor.header.time)}.`,
    '',
    indent(indent(idText(presentId(trust)))),
    '',
    '3. They make their own keys, which you never see, and send you a file. Admit them with it:',
    shell`     psephos admit FILE --home ${home}`,
  ])
}
