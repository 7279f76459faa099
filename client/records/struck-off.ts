/**
 * Reads which voters are struck off because they vote on paper. The registrars' lists are acts on the chain;
 * the certified record says how many voters are struck off.
 */

import { PsephosError } from '../error.ts'
import { type ChainReader, electionWithoutVotes } from '../queries/certified-reads.ts'
import { readActs } from './read.ts'
import { namedByEnough } from './strikes.ts'

/**
 * Returns the current public credentials, in hexadecimal, of the voters that enough registrars have struck
 * off.
 */
export async function readStruckOff(reader: ChainReader, uuid: string): Promise<ReadonlySet<string>> {
  const { paper } = (await electionWithoutVotes(reader, uuid)).record
  if (paper === undefined || paper.struck === 0) return new Set()

  const history = await readActs(reader, uuid)
  const { read, acts } = history
  const certified = read.record.paper
  // These credentials were decrypted from tickets that enough registrars named.
  const opened = acts.flatMap(({ kind, struck = [] }) => (kind === 'ticketDecryption' ? struck : []))
  const named = namedByEnough(read.record, history)
  let struckOff = new Set([...named, ...opened])
  // A decrypted ticket can contain a credential that is not on the roll, or that belongs to another voter.
  // The ledger may have skipped such a credential, but `opened` includes it. So if the total differs from the
  // certified number of struck-off voters, verify the batches of tickets to find out which credentials count.
  if (opened.length > 0 && struckOff.size !== certified?.struck) {
    const { readOpened } = await import('./opened-tickets.ts')
    struckOff = new Set([...named, ...(await readOpened(reader, history))])
  }

  if (struckOff.size === certified?.struck) return struckOff
  throw new PsephosError(
    'untrusted-answer',
    `the peers show ${struckOff.size} voters who are struck off, but the certified record counts ` +
      `${certified?.struck}; name other peers`,
  )
}
