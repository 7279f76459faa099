/** Brings elections of protocol version 5 towards their end on a desk's network. */
import { toHex } from '../../../core/base/bytes.ts'
import type { Companion } from '../../../core/election/rules/companion.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import type { ElectionDraft, ElectionOffice, PaperTotals } from '../../../core/ledger/types.ts'
import { aVote, credentialOf, frozenPoll } from '../ledger/changes.ts'
import { aDraftWith } from '../ledger/companions.ts'
import { agreeOn } from '../ledger/endings.ts'
import { aChange, aMotionFor, anApproval } from '../ledger/governance-builders.ts'
import { extend, keyOf, type TestChain } from '../ledger/ledger-builders.ts'
import type { DeskBrowser, DeskReply } from './desk.ts'
import { dayIn, formFields } from './desk-drafts.ts'
import { visibleHtml } from './page-rules.ts'

/** The answers "Yes" and "No" compete for one seat, so equal votes are a tie. */
export const ONE_SEAT: Companion = { rules: { questions: [{ kind: 'seats', seats: 1 }] } }

/** Returns the terms of an election that two registrars hold within the next seconds. */
export function soon(chain: TestChain): Partial<ElectionDraft> {
  extend(chain, [], Math.max(Date.now(), chain.state.head.time + 1))
  const { time } = chain.state.head
  return {
    registrars: [keyOf('registrar 1'), keyOf('registrar 2')],
    opensAt: time + 2000,
    closesAt: time + 4000,
  }
}

/** Opens these elections. In each, the first `yes` voters vote Yes, and the next `no` voters vote No. */
export function voted(
  chain: TestChain,
  drafts: readonly AccompaniedDraft[],
  yes: number,
  no: number,
): string[] {
  const uuids = frozenPoll(chain, drafts)
  extend(chain, [], drafts[0]!.opensAt)
  for (const uuid of uuids)
    extend(
      chain,
      Array.from({ length: yes + no }, (_, voter) => aVote(chain, uuid, voter, voter < yes ? 'Yes' : 'No')),
    )
  return uuids
}

/** Holds an election with one seat up to its closing, and returns its uuid. */
export function aClosedVote(
  chain: TestChain,
  provisions: NonNullable<Companion['provisions']>,
  [yes, no]: readonly [number, number],
): string {
  const draft = aDraftWith({ ...ONE_SEAT, provisions }, soon(chain))
  voted(chain, [draft], yes, no)
  extend(chain, [], draft.closesAt)
  return draft.uuid
}

export function paperTotals(yes: number, no: number): PaperTotals {
  const details = { weight: BigInt(yes + no), invalid: [0n], numbers: [[]] }
  return { ballots: yes + no, counts: [[BigInt(yes), BigInt(no)]], details }
}

/** Returns the line of a test voter in another registrar's file of voters on paper. */
export function paperLine(voter: number): string {
  return `Voter ${voter},,${toHex(credentialOf(voter))},`
}

export function replaceRegistrar(chain: TestChain, leaving: string, joining: string): void {
  replaceOfficer(chain, 'registrar', leaving, joining)
}

/** Lets the validators put one party in the place of another, and adds blocks until that is in force. */
export function replaceOfficer(
  chain: TestChain,
  office: ElectionOffice,
  leaving: string,
  joining: string,
): void {
  const from = chain.state.head.height + chain.genesis.parameters.noticeBlocks! + 3
  const changes = [aChange(office, { leaving, joining })]
  const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  while (chain.state.head.height < from) extend(chain, [])
}

/** Returns the pages to which the due tasks of an election lead, in order. */
export async function duePages(browser: DeskBrowser, uuid: string): Promise<readonly string[]> {
  const page = visibleHtml((await browser.open(`election?election=${uuid}`)).text)
  const due = /id="due".*?<\/ul>/s.exec(page)?.[0] ?? ''
  return [...due.matchAll(/href="([\w-]+)\?|action="(result|letters)"/g)].map(
    ([, path, action]) => (path ?? action)!,
  )
}

/** Publishes the copy that an election's page offers, and returns its uuid. */
export async function publishCopy(browser: DeskBrowser, { text }: DeskReply, more = {}): Promise<string> {
  const copy = await browser.send('copy', { ...formFields(text), ...more })
  const times = { 'opens-date': dayIn(3), 'closes-date': dayIn(5) }
  await browser.send('draft', { ...formFields(copy.text), ...times, does: 'save' })
  const id = formFields(copy.text).election!
  await browser.send('draft', {
    ...formFields((await browser.open(`draft?election=${id}&step=letters`)).text),
    does: 'save',
  })
  await browser.sign(await browser.open(`publish?election=${id}`))
  return id
}

export function agreeOnTotals(chain: TestChain, uuid: string, yes: number, no: number): void {
  agreeOn(chain, uuid, { kind: 'totals', totals: paperTotals(yes, no) })
}
