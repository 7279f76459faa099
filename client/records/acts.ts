/**
 * Converts transactions into *acts*, which say who did what in an election. Ballots are not listed as acts.
 * They are only counted, because the records must not show when a voter voted (T34).
 */
import { toHex, unreachable } from '../../core/base/index.ts'
import {
  allTrustees,
  type ElectionDraft,
  isPlanChange,
  isStrike,
  type Strike,
  type Transaction,
  type TransactionOf,
} from '../../core/ledger/index.ts'
import { ACT_TEXTS } from '../compiled/acts.ts'
import type { CertifiedGenesis } from '../types.ts'
import { reasonText, requestText } from './changes.ts'
import { actFields, type SignatureTransaction, signatureIn } from './registrars.ts'
import type { Act, Actor, ActTransaction } from './types.ts'

/**
 * The data for looking up the name of an act's author: the office holders at each height, and the election's
 * draft.
 */
export interface Registers {
  readonly genesis: CertifiedGenesis
  readonly draft: ElectionDraft
  /** Whether the draft allows spare codes, so that not every entry of a roll is a voter. */
  readonly hasSpares?: boolean
}

/** Returns the act that a transaction represents. `id` is the transaction's id in hexadecimal. */
export function actOf(transaction: ActTransaction, id: string, height: number, registers: Registers): Act {
  const act = (office: Actor['office'], key: Uint8Array, text: string, more: Partial<Act> = {}): Act => {
    const by = actorOf(office, key, height, registers)
    return { kind: transaction.kind, text, by, height, transaction: id, ...more }
  }
  const step = (text: string): Act => {
    const { attempt, trustee } = transaction as Extract<Transaction, { readonly attempt: number }>
    return act('trustee', trustee, `${text}${inAttempt(attempt)}`, { attempt })
  }
  switch (transaction.kind) {
    case 'draft':
      return act('administrator', transaction.administrator, ACT_TEXTS.draft)
    case 'rollChunk': {
      const { registrar, rollHash, index, count, entries } = transaction
      const what = count === 1 ? 'a roll' : `part ${index + 1} of ${count} of a roll`
      const { hasSpares } = registers
      const part = { hash: toHex(rollHash), index, voters: entries.length }
      const roll = hasSpares ? { ...part, hasSpares: true as const } : part
      return act(
        'registrar',
        registrar,
        `published ${what}, with ${counted(entries.length, hasSpares ? 'code' : 'voter')}`,
        {
          roll,
        },
      )
    }
    case 'rollSignature':
      return act('registrar', transaction.registrar, ...signatureAct(transaction))
    case 'returnKey':
      return act('registrar', transaction.registrar, ACT_TEXTS.returnKey)
    case 'rollStrike':
    case 'ticketStrike':
    case 'change':
    case 'request': {
      const holds = (office: Actor['office']): boolean =>
        registers.genesis.nameOf(office, transaction.registrar, height) !== undefined
      // The administrator signs a succession if no registrar remains.
      const office = !holds('registrar') && holds('administrator') ? 'administrator' : 'registrar'
      return act(office, transaction.registrar, ...registrarAct(transaction, registers.draft))
    }
    case 'paperTotals': {
      const [text] = registrarAct(transaction, registers.draft)
      return act('registrar', transaction.registrar, text, { number: transaction.number })
    }
    case 'ticketShuffle': {
      const { trustee, batch, tickets } = transaction
      const text = `shuffled batch ${batch} of the tickets of voters who voted on paper`
      return act('trustee', trustee, text, { batch, ...(tickets.length > 0 && { tickets: tickets.length }) })
    }
    case 'ticketDecryption': {
      const { trustee, batch, credentials } = transaction
      const struck = credentials.map(toHex)
      const part = `decrypted its part of batch ${batch} of the tickets of voters who voted on paper`
      if (struck.length === 0) return act('trustee', trustee, part, { batch })
      const text = `${part}, which named ${counted(struck.length, 'credential')} to be struck off`
      return act('trustee', trustee, text, { batch, struck })
    }
    case 'draftWithdrawal':
      return act(
        'administrator',
        transaction.administrator,
        `${ACT_TEXTS.draftWithdrawal}. ${reasonText(transaction.reason)}`,
      )
    case 'partialDecryption':
      return act('trustee', transaction.trustee, ACT_TEXTS.partialDecryption)
    case 'mixingPart': {
      const { trustee, hash, index, step } = transaction
      const text = 'published a part of a shuffle or decryption of the ballots'
      return act('trustee', trustee, text, { work: { hash: toHex(hash), index, ...(step && { step }) } })
    }
    case 'ceremonyCertificate':
      return step(ACT_TEXTS.ceremonyCertificate)
    case 'ceremonyCommitment':
      return step(ACT_TEXTS.ceremonyCommitment)
    case 'ceremonyDealing':
      return step(ACT_TEXTS.ceremonyDealing)
    case 'ceremonyKey':
      return step(ACT_TEXTS.ceremonyKey)
    case 'trusteeKey':
      return step(ACT_TEXTS.trusteeKey)
    case 'ceremonyComplaint': {
      const accused = allTrustees(registers.draft)[transaction.dealer]?.name ?? 'somebody'
      return step(`complained that ${accused} had dealt it a bad share`)
    }
    case 'evidence': {
      const { height: contradicted } = transaction.slot
      const text = `contradicted itself as a validator at height ${contradicted}: the evidence is on the chain`
      return act('validator', transaction.validator, text)
    }
    default:
      return unreachable(transaction)
  }
}

type Told = readonly [text: string, more: Partial<Act>]

function signatureAct({ rollHash, spares = [], fingerprint }: TransactionOf<'rollSignature'>): Told {
  const roll = { hash: toHex(rollHash), ...(fingerprint && { fingerprint: toHex(fingerprint) }) }
  if (spares.length === 0) return [ACT_TEXTS.rollSignature, { roll }]
  return [
    `${ACT_TEXTS.rollSignature}, with ${counted(spares.length, 'spare code')}`,
    { roll: { ...roll, spares: spares.length } },
  ]
}

function registrarAct(transaction: SignatureTransaction, draft: ElectionDraft): Told {
  const { act, isRetraction, terms } = signatureIn(transaction, draft.uuid)
  if (isStrike(act)) return strikeAct(act, isRetraction)
  const request = terms && { request: { ...actFields(act), ...terms } }
  const { reason = '', elections = 1 } = terms ?? {}
  const what = `a request${elections > 1 ? ` for ${elections} elections` : ''}: ${requestText(act, reason, draft)}`
  if (isRetraction) return [`retracted its signature under ${what}`, { kind: 'retraction', ...request }]
  if (act.kind === 'totals')
    return [
      `stated the count of ${counted(act.totals.ballots, 'paper ballot')}`,
      { kind: 'paperTotals', ...request },
    ]
  return [`signed ${what}`, { kind: isPlanChange(act) ? 'change' : 'request', ...request }]
}

function strikeAct({ kind, voters }: Strike, isRetraction: boolean): Told {
  const some = counted(voters.length, 'voter')
  const tickets = voters.length
  if (isRetraction)
    return [
      `retracted its strikes of ${some}, unless they had enough signatures`,
      { kind: 'strikeRetraction', ...(kind === 'strike' ? { retracted: voters.map(toHex) } : { tickets }) },
    ]
  return kind === 'strike'
    ? [`struck off ${some} who voted on paper`, { kind: 'rollStrike', struck: voters.map(toHex) }]
    : [`named ${some} who voted on paper by their tickets, to be struck off`, { kind, tickets }]
}

/**
 * Looks up the name of an act's author. A trustee's name comes from the draft. For any other author, it is
 * the name that was registered for the office holder at that height.
 */
function actorOf(
  office: Actor['office'],
  key: Uint8Array,
  height: number,
  { genesis, draft }: Registers,
): Actor {
  const publicKey = toHex(key)
  const name =
    office === 'trustee'
      ? allTrustees(draft).find((trustee) => toHex(trustee.publicKey) === publicKey)?.name
      : genesis.nameOf(office, key, height)
  return { office, name: name ?? publicKey.slice(0, 16), publicKey }
}

/** Returns a suffix such as ` (attempt 2)` for a key ceremony; empty for the first attempt. */
export function inAttempt(attempt: number): string {
  return attempt === 1 ? '' : ` (attempt ${attempt})`
}

/** Returns a number with its noun in singular or plural: `1 voter`, `2 voters`. */
export function counted(number: number | bigint, noun: string): string {
  return `${number} ${noun}${BigInt(number) === 1n ? '' : 's'}`
}
