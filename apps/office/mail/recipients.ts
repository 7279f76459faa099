/**
 * Reads the voters of an election as recipients of e-mails. The addresses come from the register, which
 * contains no private credentials. Private credentials are read only for e-mails with voting codes.
 */

import { join } from 'node:path'
import { setImmediate as turn } from 'node:timers/promises'
import { toHex } from '../../../core/base/bytes.ts'
import { hasFields, indexBy, setOf } from '../../../core/base/collections.ts'
import { collect } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { pathExists } from '../../../node/home/home.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { createReadCache } from '../base/files/read-cache.ts'
import { extractAddress } from '../importing/voters/addresses/mail-addresses.ts'
import type { ListedPerson } from '../importing/voters/directory.ts'
import { loadVotersCodes, type PrivateCredential, registerIn } from '../register/codes/credentials-file.ts'
import type { LineHistory } from '../register/codes/history.ts'
import { type RegisterEntry, readRegister, readSpareCodes } from '../register/codes/register.ts'
import { loadReturnSecrets } from '../register/codes/return-secret.ts'
import type { VoterRegister } from '../register/codes/voter-register.ts'
import type { Participant } from '../register/turnout/participation.ts'

export interface MailRecipient extends ListedPerson {
  /** The public credential in hexadecimal, which identifies the voter in the e-mail log (`mail-log.ts`). */
  readonly voter: string
  /** The voter's first public credential, if `voter` is that of a spare code. */
  readonly first?: string
  /** Set if the original of a corrected copy has revoked the voter's first code. */
  readonly letter?: LineHistory['letter']
  /** The voter's e-mail address; undefined if the list has no valid one. */
  readonly address?: string | undefined
  /** For the mailing `cast`: the names of the ballot papers on which a ballot counts for the voter. */
  readonly papers?: readonly string[]
}

/** Caches the recipients, because a page polls the progress of a mailing every second. */
const last = createReadCache<readonly MailRecipient[]>()

/**
 * Reads the voters from the register in a directory of credentials, in the register's order. Returns an empty
 * list if the register was deleted. `corrected` maps voters to addresses that replace the register's.
 */
export async function readRecipients(
  directory: string,
  corrected: ReadonlyMap<string, string> = new Map(),
  added: readonly RegisterEntry[] = [],
): Promise<readonly MailRecipient[]> {
  const path = await registerIn(directory)
  // The desk writes this file if its list of voters is newer than the register.
  const newer = join(directory, 'register-for-mails.csv')
  const hasBoth = (await pathExists(path)) && (await pathExists(newer))
  return loadRecipients(hasBoth ? newer : path, corrected, added)
}

/** Like {@link readRecipients}, for the path of a register. The `added` voters follow those of the register. */
export async function loadRecipients(
  path: string,
  corrected: ReadonlyMap<string, string>,
  added: readonly RegisterEntry[] = [],
): Promise<readonly MailRecipient[]> {
  if (!(await pathExists(path))) {
    last.forget()
    return []
  }

  const listed = await last.read([path], async () => (await readRegister('', path)).map(recipientOf))
  const recipients = added.length === 0 ? listed : [...listed, ...added.map(recipientOf)]
  if (corrected.size === 0) return recipients
  return recipients.map((recipient) => {
    const address = corrected.get(recipient.voter)
    return address === undefined ? recipient : recipientAt(recipient, address)
  })
}

function recipientOf({ name, id, email, history, credentialOf }: RegisterEntry): MailRecipient {
  const details = present({ id, email, letter: history?.letter })
  return recipientAt({ name, voter: toHex(credentialOf()), ...details }, email ?? '')
}

/** Returns the voter with the address from a cell, or without an address if the cell has no valid one. */
function recipientAt({ address: _, ...voter }: MailRecipient, cell: string): MailRecipient {
  const address = extractAddress(cell)
  return address === undefined ? voter : { ...voter, address }
}

/** Finds the private credentials of voters. */
export class RecipientCodes {
  readonly #uuid: string
  readonly #holders: readonly PrivateCredential[]
  readonly #found = new Map<string, string>()
  #next = 0

  private constructor(uuid: string, holders: readonly PrivateCredential[]) {
    this.#uuid = uuid
    this.#holders = holders
  }

  static async open(uuid: string, directory: string, hasSpare = false): Promise<RecipientCodes> {
    if ((await loadReturnSecrets(directory)).length > 0)
      throw new Refusal('only-letters', say.returnCodes.onlyLetters)
    return new RecipientCodes(uuid, [
      ...(await loadVotersCodes(directory, hasSpare)),
      ...(hasSpare ? await readSpareCodes(directory) : []),
    ])
  }

  /**
   * Returns the private credential for a voter's public credential. Public credentials are derived one by one
   * until the voter is found. The register and the list of credentials usually have the same order, so a
   * search normally takes one step.
   */
  async of({ voter }: Pick<MailRecipient, 'voter'>): Promise<string> {
    while (!this.#found.has(voter) && this.#next < this.#holders.length) {
      const { credential } = this.#holders[this.#next++]!
      this.#found.set(toHex(publicCredential(credentialSecret(this.#uuid, credential))), credential)
      await turn()
    }
    const code = this.#found.get(voter)
    if (code !== undefined) return code
    throw new Refusal('credentials-invalid', say.mail.errors.codeMissing)
  }
}

/** Returns the recipients who have not voted, neither online nor on paper. */
export function selectAbsent(
  recipients: readonly MailRecipient[],
  people: readonly Participant[],
): readonly MailRecipient[] {
  const absent = setOf(people, ({ way, credential }) => way === 'none' && credential)
  return recipients.filter(({ voter, first = voter }) => absent.has(first))
}

/** Returns each voter whose code has changed, by the first public credential in hexadecimal. */
export function indexChanged(register: VoterRegister | undefined): ReadonlyMap<string, RegisterEntry> {
  const people = collect(register?.changes ?? [], ({ person }) => person && register!.find(person))
  const changed = people.filter((person) => hasFields(register!.status(person)))
  return indexBy(changed, (person) => toHex(person.credentialOf()))
}
