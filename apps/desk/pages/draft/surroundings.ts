/** Finds out what the network allows a new draft to have. */

import { createUuid } from '../../../../core/election/index.ts'
import { applies, NEWEST_VERSION } from '../../../../core/ledger/index.ts'
import { systemRandom } from '../../../../node/random.ts'
import type { DraftSurroundings } from '../../../office/drafts/draft-file.ts'
import { versionIn } from '../../../office/risks.ts'
import type { PageRequest } from '../page.ts'

/** Returns what the desk needs to read a draft as `psephos election draft` does. */
export async function surroundingsOf(request: PageRequest): Promise<DraftSurroundings> {
  const { network, now } = request
  const [offices, version] = await Promise.all([network!.offices(), protocolVersion(request)])
  const genesis = offices.value?.next ?? network!.trust.genesis
  return { genesis, version, now, newUuid: () => createUuid(systemRandom) }
}

/** Whether the network can certify an election's rules. */
export async function takesRules(request: PageRequest): Promise<boolean> {
  return applies('longerForms', await protocolVersion(request))
}

/** Assumes the newest version while the network is silent, so that no draft loses its rules then. */
async function protocolVersion({ network }: PageRequest): Promise<number> {
  const governance = (await network?.governance())?.value
  return governance === undefined ? NEWEST_VERSION : versionIn(governance)
}
