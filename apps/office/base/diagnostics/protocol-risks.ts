/**
 * Lists the attacks that a single participant can carry out under older protocol versions. Only the ledger
 * rules of newer versions prevent them. `psephos status`, the draft command and the clerk's desk all show
 * this list.
 */
import type { CertifiedGovernance } from '../../../../client/index.ts'
import { applies, NEWEST_VERSION, type ProtocolRule } from '../../../../core/ledger/index.ts'

export type ProtocolRisk = 'decryption' | 'replays' | 'paperTotals' | 'limits'

/** A description of each risk, and the rule of the protocol that removes the risk. */
const RISKS: Readonly<Record<ProtocolRisk, { readonly endsWith: ProtocolRule; readonly text: string }>> = {
  decryption: {
    endsWith: 'factorProofs',
    text:
      'one trustee can falsify a decryption, ' +
      'and so choose the result of a ranking, spoil an exchange or block a result',
  },
  replays: {
    endsWith: 'steps',
    text:
      'a stranger can send old parts and signatures of a roll, ' +
      'shuffles and motions again, and so undo or delay them',
  },
  paperTotals: {
    endsWith: 'standingTotals',
    text: 'one registrar can undo totals of paper ballots on which the registrars had agreed',
  },
  limits: {
    endsWith: 'limits',
    text: 'limits on drafts and ballots hold only as long as the pools of all validators keep them',
  },
}

/** Returns the risks of a protocol version, the most serious first. */
export function risksOf(version: number): readonly ProtocolRisk[] {
  return (Object.keys(RISKS) as ProtocolRisk[]).filter((risk) => !applies(RISKS[risk].endsWith, version))
}

/**
 * Returns a multi-line text that describes the risks of a protocol version and what to do about them. Returns
 * undefined if the version has no risks.
 */
export function risksText(version: number): string | undefined {
  const risks = risksOf(version)
  if (risks.length === 0) return undefined
  const steps = NEWEST_VERSION - version > 1 ? ', one version at a time' : ''
  return [
    `this network has protocol version ${version}, in which:`,
    ...risks.map((risk) => `  - ${RISKS[risk].text}`),
    `Ask its validators to upgrade to version ${NEWEST_VERSION}${steps}, ` +
      'before the next election opens (psephos governance --help).',
  ].join('\n')
}

/** Returns the protocol version in force at the height of this certified answer. */
export function versionIn({ governance, height }: CertifiedGovernance): number {
  const { upgrade, version } = governance
  return upgrade !== undefined && height >= upgrade.from ? upgrade.version : version
}
