/**
 * Validity of every finalised block: it continues its parent in this network, its time and its protocol
 * version are right, a quorum signed it, and its transactions are ones that were valid: ballots that voters
 * made, in time, each once, in the order that hides arrival; partial decryptions after the closing, signed by
 * their trustee, one each; evidence, one piece a validator.
 *
 * A block is committed under different certificates by different nodes: each certificate is judged, the block
 * once.
 */
import type { CreateSimulationChecker, SimulatedBallot, SimulationFacts } from '../types.ts'
import {
  BALLOT,
  EVIDENCE,
  PARTIAL_DECRYPTIONS,
  readAccusation,
  readBallot,
  readBlock,
  readDecryption,
  readTicketAct,
  type SeenBlock,
  TICKET_STRIKE,
  TICKET_WORK,
} from './blocks.ts'
import { ACCEPTANCE, APPROVAL, MOTION } from './motions.ts'
import { Sets } from './sets.ts'
import { hex, sha256, UnreadableBytes } from './ssz.ts'
import { quorumOf, readCertificate, type VoteVerifier, voteVerifier } from './wire.ts'

/** These are the concern of the checker of membership. */
const GOVERNING: readonly number[] = [MOTION, APPROVAL, ACCEPTANCE]

interface Place {
  readonly id: string
  readonly time: number
}

export const validity: CreateSimulationChecker = (facts, convict) => {
  const sets = new Sets(facts)
  const isGood = voteVerifier(facts)
  const chain = new Map<number, Place>([[facts.startHeight, { id: facts.startId, time: facts.startTime }]])
  const judgeTransactions = transactionJudge(facts)
  const offered = new Map<string, SimulatedBallot>()
  return {
    observe: (happening) => {
      if (happening.type === 'cast') offered.set(hex(sha256(happening.ballot.bytes)), happening.ballot)
      if (happening.type !== 'committed' || happening.height <= facts.startHeight) return
      const { seat, height } = happening
      const flaws: string[] = []
      try {
        const block = readBlock(happening.block)
        sets.observe(happening)
        flaws.push(...certificateFlaws(sets.at(height), isGood, block, happening.certificate))
        if (chain.get(height)?.id !== block.id) {
          flaws.push(...headerFlaws(facts, block, chain.get(height - 1), height))
          flaws.push(...judgeTransactions(block, offered))
          if (!chain.has(height)) chain.set(height, block)
        }
      } catch (error) {
        if (!(error instanceof UnreadableBytes)) throw error
        flaws.push(error.message)
      }
      for (const flaw of flaws) convict(`${seat} finalises a bad block of height ${height}: ${flaw}`)
    },
  }
}

function certificateFlaws(
  members: readonly number[],
  isGood: VoteVerifier,
  block: SeenBlock,
  bytes: Uint8Array,
): readonly string[] {
  const flaws: string[] = []
  const certificate = readCertificate(bytes)
  const { height, round, signatures } = certificate
  if (certificate.block !== block.id || height !== block.height)
    flaws.push(`its certificate is for ${certificate.block.slice(0, 16)} of height ${height}`)
  const authors = new Set(signatures.map(({ validator }) => validator))
  if (authors.size !== signatures.length) flaws.push('its certificate counts a validator twice')
  if (authors.size < quorumOf(members.length))
    flaws.push(
      `its certificate has ${authors.size} validators of ${members.length}, not ${quorumOf(members.length)}`,
    )
  for (const { validator, signature } of signatures)
    if (!isGood({ kind: 'commit', height, round, block: certificate.block }, members[validator], signature))
      flaws.push(`its certificate has a false signature of validator ${validator}`)
  return flaws
}

function headerFlaws(
  { networkId, version: first, upgradeFrom = Number.POSITIVE_INFINITY }: SimulationFacts,
  block: SeenBlock,
  parent: Place | undefined,
  height: number,
): readonly string[] {
  const flaws: string[] = []
  if (block.networkId !== hex(networkId)) flaws.push('it is of another network')
  if (block.height !== height) flaws.push(`its header says height ${block.height}`)
  const version = height < upgradeFrom ? first : 2
  if (block.version !== version) flaws.push(`it is of protocol version ${block.version}, not ${version}`)
  if (parent === undefined) flaws.push('nobody finalised its parent')
  else {
    if (block.parent !== parent.id)
      flaws.push(`its parent is ${block.parent.slice(0, 16)}, not the block before`)
    if (block.time <= parent.time) flaws.push(`its time ${block.time} is not above ${parent.time}`)
  }
  if (block.transactionsRoot !== block.computedTransactionsRoot)
    flaws.push('its header is not that of its transactions')
  return flaws
}

type Judge = (block: SeenBlock, offered: ReadonlyMap<string, SimulatedBallot>) => readonly string[]

/** Judges one block after the other: what was final once may not come again. */
function transactionJudge({ election, networkId, tickets }: SimulationFacts): Judge {
  const finalised = new Set<string>()
  const trustees = new Set<string>()
  const accused = new Set<string>()

  function ballotFlaw(
    bytes: Uint8Array,
    ballot: SimulatedBallot | undefined,
    time: number,
  ): string | undefined {
    const { uuid, credential } = readBallot(bytes)
    if (ballot === undefined) return `a ballot of ${credential.slice(0, 16)} that no voter made`
    if (!ballot.isValid) return `the forged ballot ${ballot.id.slice(0, 16)}`
    if (uuid !== election.uuid || credential !== ballot.credential)
      return `the ballot ${ballot.id.slice(0, 16)} for another election or voter`
    if (time < election.opensAt || time >= election.closesAt)
      return `the ballot ${ballot.id.slice(0, 16)} at ${time}, open from ${election.opensAt} to ${election.closesAt}`
    return undefined
  }

  function decryptionFlaw(bytes: Uint8Array, time: number): string | undefined {
    const { uuid, trustee, isSigned } = readDecryption(bytes, networkId)
    if (uuid !== election.uuid || !isSigned)
      return 'a partial decryption that is not signed by its trustee for this election'
    if (time < election.closesAt) return 'a partial decryption before the closing'
    if (trustees.has(trustee)) return `two partial decryptions of ${trustee.slice(0, 16)}`
    trustees.add(trustee)
    return undefined
  }

  /** Whether it is true is the concern of the checker of evidence. */
  function evidenceFlaw(bytes: Uint8Array): string | undefined {
    const { validator } = readAccusation(bytes, networkId)
    if (accused.has(validator)) return `two pieces of evidence against ${validator.slice(0, 16)}`
    accused.add(validator)
    return undefined
  }

  /** Checks a transaction that is no ballot. */
  function otherFlaws(bytes: Uint8Array, time: number): readonly (string | undefined)[] {
    const kind = bytes[0]!
    if (PARTIAL_DECRYPTIONS.includes(kind)) return [decryptionFlaw(bytes, time)]
    if (kind === EVIDENCE) return [evidenceFlaw(bytes)]
    if (tickets === undefined || (kind !== TICKET_STRIKE && !TICKET_WORK.includes(kind)))
      return GOVERNING.includes(kind) ? [] : [`a transaction of kind ${kind}, which nobody makes here`]

    const isLate = kind === TICKET_STRIKE && time >= election.closesAt
    return [
      readTicketAct(bytes, networkId).isSigned
        ? undefined
        : 'what is said of tickets is not signed by its author',
      isLate ? 'a voter on paper named after the closing' : undefined,
    ]
  }

  return (block, offered) => {
    const flaws: (string | undefined)[] = []
    let previous = ''
    for (const bytes of block.transactions) {
      const name = hex(sha256(bytes))
      if (finalised.has(name)) flaws.push(`transaction ${name.slice(0, 16)} is final for the second time`)
      finalised.add(name)
      const kind = bytes[0]
      if (kind === BALLOT) {
        const ballot = offered.get(name)
        flaws.push(ballotFlaw(bytes, ballot, block.time))
        if (ballot !== undefined && ballot.id <= previous) flaws.push('ballots out of order')
        previous = ballot?.id ?? previous
      } else if (previous !== '') flaws.push('another transaction after a ballot')
      else flaws.push(...otherFlaws(bytes, block.time))
    }
    return flaws.filter((flaw) => flaw !== undefined)
  }
}
