/** Follows a voter from the register of all voters to the voter's ballot papers. */
import { join } from 'node:path'
import { toHex } from '../../../../core/base/index.ts'
import { isVoid, seriesIdIn } from '../../../../core/ledger/index.ts'
import { OfficeError } from '../../../office/error.ts'
import { withOffice } from '../../../office/offices.ts'
import type { Prompter } from '../../../office/prompter.ts'
import { type PapersRegisters, peopleOnPapers, type RegisteredPaper } from '../../../office/series/people.ts'
import { type StruckPapers, strikeOffPapers } from '../../../office/series/strike.ts'
import type { PaperVoter } from '../../../office/voters/paper-voters.ts'
import type { PageRequest } from '../../pages/page.ts'
import { signingOptions } from '../../store/keys.ts'
import { type DeskElection, loadElection } from '../situation.ts'
import { keptPath, keptRegister } from '../voters/kept-register.ts'
import { registerOf } from './people.ts'

/** Returns the registers that this desk has made or kept. Throws if one is missing. */
export async function papersRegisters(
  request: PageRequest,
  election: DeskElection,
): Promise<PapersRegisters> {
  const { folder } = election
  const all = await requireRegister(election)
  const isOwn = (await registerOf(election)) !== undefined
  const papers: RegisteredPaper[] = []
  const cancelled: RegisteredPaper[] = []
  const live = election.papers!.papers.filter(({ record }) => !isVoid(record))
  for (const read of [...live, ...election.papers!.cancelled]) {
    const { draft, roll } = read.record
    if (roll === undefined) continue
    const ofMember = isOwn
      ? join(folder.credentials, draft.uuid, 'register.csv')
      : keptPath(folder, roll.hash)
    const isCopy = seriesIdIn(draft.uuid) === undefined
    const group = live.includes(read) ? papers : cancelled
    group.push({
      read,
      register: isCopy ? await requireRegister((await loadElection(request, draft.uuid))!) : ofMember,
    })
  }
  return { all, papers, cancelled }
}

async function requireRegister(election: DeskElection): Promise<string> {
  const register = (await registerOf(election)) ?? (await keptRegister(election))
  if (register !== undefined) return register
  throw new OfficeError(
    'file-not-found',
    `this desk has no register of "${election.name}"; use a desk that has signed its roll`,
  )
}

/** An election in which voters cast ballots. */
export interface BallotBox {
  readonly uuid: string
  /** The name of the ballot paper, if there are several. */
  readonly paper?: string
  /** Turns a credential of the desk's register into the voter's credential here, if the voter has one. */
  readonly credentialOf: (registered: string) => string | undefined
}

/** Returns a box for each ballot paper, or the only box of an ordinary election. */
export async function boxesOf(request: PageRequest, election: DeskElection): Promise<readonly BallotBox[]> {
  if (election.papers === undefined)
    return [{ uuid: election.uuid, credentialOf: (registered) => registered }]
  return (await peopleOnPapers(await papersRegisters(request, election))).map(({ read, credentials }) => ({
    uuid: read.record.draft.uuid,
    paper: read.record.draft.name,
    credentialOf: (registered) => {
      const credential = credentials.get(registered)
      return credential && toHex(credential)
    },
  }))
}

/** Strikes voters off all their papers. */
export async function strikeAtDesk(
  request: PageRequest,
  election: DeskElection,
  voters: readonly PaperVoter[],
  prompter: Prompter,
): Promise<StruckPapers | undefined> {
  const registers = await papersRegisters(request, election)
  // The desk uses only registers that it has made or kept, and a kept one has another fingerprint.
  const options = { ...signingOptions(request, 'registrar'), despiteRegister: true }
  return withOffice('registrar', options, prompter, (connection, registrar) =>
    strikeOffPapers(connection, registrar, { registers, voters }, options, prompter),
  )
}
