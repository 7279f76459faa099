/** Connects to a certificate authority. The node supplies the roots and the addresses, which need its files. */
import type { AgentOptions } from 'node:https'
import { reasonOf } from '../../../core/base/text.ts'
import { FAMILY_ATTEMPT_MS } from '../../../network/limits.ts'
import { ACME_ADVICE, type Broker } from '../../web-link/messages.ts'
import { lookUpHost } from '../lookup.ts'
import { AcmeError } from './error.ts'

export type AuthorityConnection = Pick<
  AgentOptions,
  'ca' | 'lookup' | 'autoSelectFamily' | 'autoSelectFamilyAttemptTimeout'
>

/** Rejects with an `AcmeError` if `pages.acme.trust` is unusable. */
export async function loadConnectionOptions(broker: Broker): Promise<AuthorityConnection> {
  const roots = await broker({ kind: 'roots' }).catch((error: unknown) => {
    throw new AcmeError(reasonOf(error), ACME_ADVICE.trust)
  })

  return {
    ca: Buffer.from(roots),
    // With this option, Node.js asks for all addresses.
    autoSelectFamily: true,
    autoSelectFamilyAttemptTimeout: FAMILY_ATTEMPT_MS,
    lookup: (host, _, callback) =>
      void lookUpHost(broker, host).then(
        (addresses) => callback(null, addresses),
        (error: Error) => callback(error, []),
      ),
  }
}
