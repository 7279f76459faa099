/** Makes codes and plans rolls for programs. */

import { join } from 'node:path'
import * as z from 'zod'
import type { Client } from '../../../client/connection/client.ts'
import type { CertifiedMember } from '../../../client/group/member.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import { currentRecords, readOriginals } from '../../../client/queries/group.ts'
import { present } from '../../../core/base/present.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { hasEndedWithoutResult } from '../../../core/ledger/record/status.ts'
import { electionName } from '../acts/requests/faults.ts'
import { describeSigned, fetchSettledRolls, planSettledRolls, ROLL } from '../acts/roll/earlier-paper.ts'
import { fetchRollExchanges } from '../acts/strike/strike-keys.ts'
import { warn } from '../base/diagnostics/message.ts'
import { usageError } from '../base/error.ts'
import { readBytesAs } from '../base/files/read-write.ts'
import { CREDENTIALS_BYTES_MAX } from '../base/limits.ts'
import { openColumns, openColumnWarning } from '../importing/voters/open-columns.ts'
import { requiredScale, rescaleList } from '../importing/voters/scale.ts'
import { carryMailAddresses } from '../mail/corrected-addresses.ts'
import { fetchModel } from '../network/queries/members.ts'
import { fetchPapersAround, mayNamePapers, papersPlan, requirePapers } from '../network/queries/papers.ts'
import { copyCodes } from '../register/codes/changes/copy.ts'
import { labelOf } from '../register/codes/compare.ts'
import { generateCredentials, linksFor, tableOf } from '../register/codes/credentials.ts'
import {
  credentialsIn,
  loadAllCodes,
  readCredentials,
  registerIn,
} from '../register/codes/credentials-file.ts'
import { readRoll } from '../register/codes/roll.ts'
import { wantedSpares } from '../register/codes/wanted-spares.ts'
import { audienceColumns } from '../register/rolls/series/allot.ts'
import { generatePapers } from '../register/rolls/series/codes.ts'
import { REGISTERS_FILE } from '../register/rolls/series/registers.ts'
import type { Registrar } from './api.ts'
import { checkArgument, checkId, checkOptions, FLAG, OPTIONAL_TEXT, TEXT, TEXTS } from './arguments.ts'
import { fillAtomically, finishFilling, loadEarlierCodes, requireUnrevoked } from './codes.ts'
import { type Officer, offerAct } from './officer.ts'
import { toPaperList } from './paper.ts'
import { buildVoterList } from './voters.ts'

const MAKING = z.strictObject({ voters: z.unknown(), out: TEXT.min(1), page: OPTIONAL_TEXT })
const COPYING = MAKING.omit({ page: true }).extend({
  from: TEXT.min(1),
  same: z.record(TEXT, TEXT).optional(),
  different: TEXTS.optional(),
  areOthersNew: FLAG,
})
const ABSENT = z.undefined().optional()
const REGISTERS = z.strictObject({ roll: TEXT, register: ABSENT, oldRegister: ABSENT })
const FILES = REGISTERS.extend({ register: TEXT, oldRegister: OPTIONAL_TEXT })
/** A roll that comes from an exchange has no register. */
const ANY_FILES = FILES.partial({ register: true })
const SIGNING = z.strictObject({
  acceptDisclosure: FLAG,
  earlierPaper: z.enum(['count', 'void']).optional(),
  paperVoters: z.array(z.unknown()).optional(),
  voters: OPTIONAL_TEXT,
})

/** Returns `makeCodes` of a registrar. */
export function createCodeMaker(officer: Officer): Registrar['makeCodes'] {
  return async (id, making) => {
    const { out, page } = checkOptions(MAKING, making)
    const list = buildVoterList(making.voters)
    const voters = [...making.voters]
    const options = {
      election: checkId(id),
      voters: list.path,
      out,
      listOnly: true,
      ...(page && { page: [page] }),
    }

    const { files, credentials } = await officer.run(async ({ client, reporter }) => {
      const group = await fetchModel(client, id)
      const records = currentRecords(group)
      const papers = group.series && papersPlan(requirePapers(group))
      const files = papers
        ? { roll: join(out, REGISTERS_FILE) }
        : { roll: join(out, 'roll.json'), register: join(out, 'register.csv') }

      await finishFilling(out)
      const earlier = await loadEarlierCodes(id, out, list, records, reporter)
      if (earlier) {
        requireUnrevoked(earlier, list, records)
        return { files, credentials: earlier }
      }

      for (const member of group.members) {
        const obstacle = await fetchObstacleToCodes(client, group, member)
        if (obstacle !== undefined)
          throw usageError(`no codes were made: ${electionName(member.record)} ${obstacle}`)
      }

      const table = tableOf(rescaleList(list, requiredScale(records[0]!)))
      for (const column of openColumns(list.layout, audienceColumns(papers?.series)))
        warn(reporter, openColumnWarning(column, list.layout).message)
      const spares = wantedSpares(group.members[0]!.terms.spares)
      await fillAtomically(out, (draft) =>
        papers
          ? generatePapers(papers, table, { ...options, out: draft }, reporter)
          : generateCredentials(table, { ...options, out: draft, spares }, reporter),
      )
      return { files, credentials: await loadAllCodes(out) }
    })

    const linkOf = linksFor(options)
    const codes = voters.map((voter, i) => {
      const credential = credentials[i]!
      return { voter, credential, ...(linkOf && { link: linkOf(credential) }) }
    })
    return { files, codes }
  }
}

/** Returns `copyCodes` of a registrar. */
export function createCodeCopier(officer: Officer): Registrar['copyCodes'] {
  return async (id, copying) => {
    const { from, out, voters, ...answers } = checkOptions(COPYING, copying)
    const list = buildVoterList(voters)
    const election = checkId(id)

    return officer.run(async ({ client, reporter }) => {
      const { record } = await client.election(election)
      const original = (await readOriginals(client, record)).at(-1)?.record
      if (provisionsOf(record).returnCodes)
        throw usageError('return codes need printed letters; use psephos credentials copy')
      if (record.roll !== undefined || hasEndedWithoutResult(record))
        throw usageError(`no codes were made: ${electionName(record)} takes no other roll`)

      const oldRegister = await registerIn(from)
      const options = { election, voters: list.path, listOnly: true, oldCodes: from, oldRegister, answers }
      let labels = new Set<string>()
      await finishFilling(out)
      await fillAtomically(out, async (draft) => {
        labels = new Set((await copyCodes(client, list, { ...options, out: draft }, reporter)).newLetters)
      })
      await carryMailAddresses(from, out)

      const holders = await readBytesAs(await credentialsIn(out), CREDENTIALS_BYTES_MAX, readCredentials)
      const files = { roll: join(out, 'roll.json'), register: await registerIn(out) }
      return {
        files: original?.roll ? { ...files, oldRegister } : files,
        codes: holders
          .filter((holder) => labels.has(labelOf(holder)))
          .map(({ name, id, email, credential }) => ({ voter: { name, id, email }, credential })),
      }
    })
  }
}

/** Says why new codes that a program hands out would be the wrong ones for this election. */
async function fetchObstacleToCodes(
  client: Client,
  { only, addsUp }: GroupModel,
  member: CertifiedMember,
): Promise<string | undefined> {
  const { record, status, roll, corrects, terms, isExchange } = member
  const papers = only && !corrects && (await fetchPapersAround(client, record))
  if (papers) return `is a ballot paper; give the id of all, ${papers.id}`
  if (addsUp) return 'is one electorate of this poll; make the codes for the uuid of each'

  if (hasEndedWithoutResult(member)) return `is ${status}; it needs a new draft`
  if (roll) return 'has accepted its roll already, and "out" does not have its codes'
  if (corrects) return 'is a corrected copy; use copyCodes'
  if (terms.returnCodes)
    return 'has return codes, which need printed letters; use psephos credentials generate'

  const hasExchanges = isExchange || (await client.exchanges(member)).length > 0
  return hasExchanges ? 'needs tickets for an exchange; use psephos credentials tickets' : undefined
}

/** Returns `planRoll` or `planRollSignature` of a registrar. */
export function createRollPlanner(officer: Officer, publishes: boolean): Registrar['planRoll'] {
  return async (id, files, voters, options = {}) => {
    const { earlierPaper, paperVoters, voters: ownList, ...accepting } = checkOptions(SIGNING, options)
    const { roll, register, oldRegister } = mayNamePapers(checkId(id))
      ? checkArgument('files', REGISTERS, files)
      : checkArgument('files', ANY_FILES, files)
    const list = buildVoterList(voters)

    const sign: typeof ROLL.sign = async (plan, session) => {
      const signed = await ROLL.sign(plan, session)
      if (typeof plan.earlier === 'object' && plan.earlier.voters.length > 0 && !signed.strikes)
        session.reporter.warn(
          'Once the copy has its roll and its key, sign the earlier strikes with planCarry.',
        )
      return signed
    }
    return offerAct(
      officer,
      { ...ROLL, sign },
      {
        plan: async (session) => {
          const { key, client } = session
          if (register === undefined && !mayNamePapers(id)) {
            const { record } = await client.election(id)
            const exchanges = await fetchRollExchanges(client, record, (await readRoll(roll)).voters)
            if (exchanges.length === 0) checkArgument('files', FILES, files)
          }
          const input = {
            registrar: key.publicKey,
            signer: { key: officer.keyFile, signingKey: key },
            list,
            register: register === undefined ? undefined : [register],
            ...present({ oldRegister }),
            publishes,
            isRepeatable: true,
            notesPath: true,
            earlierPaper,
            paperList: toPaperList(id, paperVoters),
            voters: ownList,
          }
          return planSettledRolls(session, id, roll, input)
        },
        earlier: async (plan, session) => {
          const signed = await fetchSettledRolls(plan, session)
          return signed && { outcome: describeSigned(signed) }
        },
      },
      accepting,
    )
  }
}
