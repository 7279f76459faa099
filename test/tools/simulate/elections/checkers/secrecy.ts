/**
 * Nothing but the tally can be decrypted. An honest trustee decrypts one tally of an election, after the
 * closing, under the true draft, of enough voters, and only after an honest trustee has shuffled. It opens
 * only the tickets of voters on paper. No attacker learns the private key.
 */
import { ed25519 } from '@noble/curves/ed25519.js'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker, Final, TrusteeAct, Truth } from '../types.ts'
import { electionIn, hex, isDecryption } from './chain.ts'

export const secrecy: CreateElectionChecker = ({ truth, fail }) => {
  const honestShuffles = new Set<string>()
  const decrypted = new Map<string, string>()
  let last: Final | undefined
  return {
    block: (final) => {
      last = final
      const keys = truth.loot.map((key) => hex(ed25519.Point.BASE.multiply(key).toBytes().reverse()))
      for (const { record } of keys.length === 0 ? [] : final.elections)
        if (record.electionKey !== undefined && keys.includes(hex(record.electionKey)))
          fail(`an attacker has the private key of election ${record.draft.uuid}`)
    },
    act: (act) => {
      const { trustee, transaction, shown } = act
      if (transaction.kind === 'ticketDecryption' && last !== undefined) {
        const fault = ticketsFault(electionIn(last, transaction.uuid)?.record, truth)
        if (fault !== undefined) fail(`${trustee} ${fault}`)
      }
      if (shown === undefined) return
      const { record } = shown
      if (transaction.kind === 'mixingPart' && record.mixing?.turn !== 0)
        honestShuffles.add(hex(transaction.hash))
      if (!isDecryption(transaction, record)) return
      const real = last && electionIn(last, record.draft.uuid)?.record
      const fault = decryptionFault(act, record, real, honestShuffles, truth)
      if (fault !== undefined) fail(`${trustee} decrypts ${record.draft.uuid} ${fault}`)
      const what = [record.tally, record.mixing?.shuffles.at(-1)?.hash]
        .map((bytes) => bytes && hex(bytes))
        .join()
      const key = `${trustee} decrypts a second tally of ${record.draft.uuid}`
      if ((decrypted.get(key) ?? what) !== what) fail(key)
      decrypted.set(key, what)
    },
  }
}

function decryptionFault(
  { time }: TrusteeAct,
  shown: ElectionRecord,
  real: ElectionRecord | undefined,
  honestShuffles: ReadonlySet<string>,
  { minVoters, contests }: Truth,
): string | undefined {
  const wanted = contests.flatMap(({ draft, exchange }) => [draft.uuid, exchange?.uuid])
  if (real === undefined || !wanted.includes(real.draft.uuid)) return undefined
  if (time < (real.course?.closesAt ?? real.draft.closesAt)) return 'before the closing'
  if (real.voted < minVoters) return `although only ${real.voted} voted`
  const isHidden = shown.mixing?.shuffles.some(({ hash }) => honestShuffles.has(hex(hash))) ?? true
  return isHidden ? undefined : 'although no honest trustee has shuffled its ballots'
}

function ticketsFault(record: ElectionRecord | undefined, { contests }: Truth): string | undefined {
  const people = contests.find(({ draft }) => draft.uuid === record?.draft.uuid)?.people ?? []
  const onPaper = people.filter((person) => person.onPaper !== undefined)
  const allowed = onPaper.map(({ ticket }) => hex(ed25519.Point.BASE.multiply(ticket).toBytes().reverse()))
  const opened = record?.tickets?.open.flatMap(({ tickets }) => tickets.map(hex)) ?? []
  return opened.every((ticket) => allowed.includes(ticket))
    ? undefined
    : 'opens the ticket of a voter who did not vote on paper'
}
