/** Implements `psephos governance propose address`, with which a validator publishes where its node is. */

import { equalBytes } from '../../../core/base/bytes.ts'
import { MAX_MEASURE_BYTES } from '../../../core/ledger/limits.ts'
import { isBeforeCount } from '../../../core/ledger/record/status.ts'
import { encodeMeasure } from '../../../core/ledger/state/measure.ts'
import type { GenesisValidator } from '../../../core/ledger/types.ts'
import { listValidatorPageUrls, multiaddrToPageUrl } from '../../../network/page-addresses.ts'
import type { Home } from '../../../node/keys/files/home-keys.ts'
import { usageError } from '../../office/base/error.ts'
import { withPeerId } from '../../office/founding/founder-home.ts'
import { requireCurrentNetwork } from '../../office/network/require-version.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { requireReachable } from '../founding/genesis.ts'
import { requireAgreement } from '../setup/prompts.ts'
import { publicAddresses } from '../setup/settings.ts'
import { findUnusableAddress } from './addresses.ts'
import { type DecideOptions, readGovernanceState } from './decisions.ts'
import { sendMotion, withValidator } from './governance.ts'

export async function runProposeAddress(
  typed: readonly string[],
  options: DecideOptions & PromptOptions,
  context: CommandContext,
): Promise<void> {
  await withValidator(options, context, async (session) => {
    const {
      connection,
      validator,
      home,
      state: { read, genesis },
    } = session
    const self = genesis.next.validators.find(({ publicKey }) => equalBytes(publicKey, validator.publicKey))!
    const addresses = chooseAddresses(typed, home, self)
    requireReachable(addresses, context, '')
    requireCurrentNetwork(read)

    const measure = { kind: 'addresses', validator: validator.publicKey, addresses, from: 0 } as const
    if (encodeMeasure(measure).length > MAX_MEASURE_BYTES)
      throw usageError(`the addresses have more than ${MAX_MEASURE_BYTES} bytes together; give fewer`)

    const preview = [
      `The addresses of ${self.name}:`,
      ...labelled('before', self.addresses),
      ...labelled('new', addresses),
    ]
    const [before] = listValidatorPageUrls([self])
    if (before !== undefined && before !== listValidatorPageUrls([{ addresses }])[0]) {
      const unfinished = (await connection.client.currentElections()).elections.filter(isBeforeCount)
      preview.push(
        `The pages leave ${before}. When the node restarts, letters and e-mails that lead there stop working,`,
        'and so do the keys and ballots that voters have stored in their browsers.',
        unfinished.length === 0 ? 'No election is unfinished.' : 'These elections are unfinished:',
        ...unfinished.map(({ uuid, name }) => `  ${uuid}  ${name}`),
      )
    }
    await requireAgreement(preview, 'Publish these addresses?', context)

    // Read again, because the chain has grown while the operator read the preview.
    const now = await readGovernanceState(connection)
    const wish = { measure: { ...measure, from: now.read.height }, timing: 'exact' } as const
    await sendMotion({ ...session, state: now }, wish)
  })
}

/** Returns the given addresses, or else those of the settings. Keeps the published pages if none are named. */
function chooseAddresses(typed: readonly string[], home: Home, self: GenesisValidator): readonly string[] {
  if (typed.length === 0 && home.settings.pages?.address === undefined)
    throw usageError(
      'node.yaml has no pages.address; give the address, such as /dns4/vote.example.org/tcp/7000',
    )

  const named = withPeerId(typed.length > 0 ? typed : publicAddresses(home.settings), home.peerId)
  const unusable = findUnusableAddress(named)
  if (unusable !== undefined)
    throw usageError(
      `nodes cannot use the address ${unusable}; the first needs a host and a TCP port, ` +
        'such as /dns4/vote.example.org/tcp/7000',
    )
  return named.some(multiaddrToPageUrl) ? named : [...named, ...self.addresses.filter(multiaddrToPageUrl)]
}

function labelled(label: string, addresses: readonly string[]): readonly string[] {
  return addresses.map((address, i) => `  ${(i === 0 ? label : '').padEnd(8)}${address}`)
}
