/** Connects a program's key to the network, and hands the office's plans to the program. */

import * as z from 'zod'
import { without } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { hasStableCode } from '../../../node/system/error.ts'
import { withConsequences } from '../acts/consequences/consequences.ts'
import { type ActPlan, approve, hashOfPlan, requireSignable } from '../acts/plan.ts'
import { acceptDisclosure, type DisclosureOptions } from '../acts/requests/disclosure.ts'
import { fetchSituation } from '../acts/situation.ts'
import type { Situation } from '../acts/situation-types.ts'
import { type Act, type UnreportedAct, wordView } from '../acts/view.ts'
import { ENGLISH_VIEWS, viewerOf, viewLines } from '../acts/view-lines.ts'
import { type Problem, problemLine } from '../base/diagnostics/problem.ts'
import type { Remedy } from '../base/diagnostics/refusal.ts'
import { isFailure, OfficeError } from '../base/error.ts'
import { FINALITY_TIMEOUT_S } from '../base/limits.ts'
import { choosePeers, openClient, readTrust } from '../network/connection.ts'
import { openSession, type SigningOffice, type SigningSession } from '../network/session.ts'
import { pollUntil } from '../network/transactions.ts'
import type * as api from './api.ts'
import { checkId, checkOptions, OPTIONAL_TEXT, TEXT, TEXTS } from './arguments.ts'

const LISTENER = z.custom<(line: string) => void>((value) => typeof value === 'function').optional()
const OPTIONS = z.strictObject({
  genesisFile: TEXT,
  keyFile: TEXT,
  passphrase: OPTIONAL_TEXT,
  checkpointFile: OPTIONAL_TEXT,
  peers: TEXTS.min(1).optional(),
  timeoutMs: z
    .number()
    .positive()
    .default(1000 * FINALITY_TIMEOUT_S),
  onWarning: LISTENER,
  onProgress: LISTENER,
  signal: z.instanceof(AbortSignal).optional(),
})
export const SIGNING = z.strictObject({ accept: TEXTS.default([]) })

export interface Officer {
  readonly keyFile: string
  /** Runs `work` if the key still holds its office. */
  run<T>(work: (session: SigningSession) => Promise<T>): Promise<T>
  situation(id: string): Promise<Situation>
  close(): Promise<void>
}

/** Opens a key and connects. Fails unless the key holds this office. */
export async function openOfficer(office: SigningOffice, options: api.OfficeOptions): Promise<Officer> {
  const {
    genesisFile,
    keyFile,
    passphrase,
    checkpointFile,
    peers,
    timeoutMs,
    onWarning,
    onProgress = () => {},
    signal,
  } = checkOptions(OPTIONS, options)

  const askPassphrase = async (): Promise<string> => {
    if (passphrase !== undefined) return passphrase
    throw new OfficeError('passphrase-missing', `${keyFile} is encrypted; give the option "passphrase"`)
  }
  const key = {
    office,
    privateKey: await loadKey(keyFile, office, askPassphrase).catch(rethrowAsOfficeError),
    path: keyFile,
  }
  const trust = await readTrust(genesisFile, checkpointFile).catch(rethrowAsOfficeError)

  const closing = new AbortController()
  const reporter = {
    progress: onProgress,
    warn: (line: string) => (onWarning ?? process.emitWarning)(line),
    signal: () => closing.signal,
  }
  const { peers: addresses, ...following } = choosePeers(trust, peers)
  const connection = await openClient(trust, addresses, reporter, following).catch(rethrowAsOfficeError)

  const requireUnstopped = (cause?: unknown): void => {
    if (signal?.aborted)
      throw new OfficeError(
        'interrupted',
        'stopped by the signal; open the key again, and repeat the step',
        cause,
      )
  }
  const officer: Officer = {
    keyFile,
    run: async (work) => {
      requireUnstopped()
      if (closing.signal.aborted) throw new OfficeError('closed', `this ${office} was closed; open it again`)
      return openSession(connection, key, { timeoutS: timeoutMs / 1000, reporter })
        .then(work)
        .catch((error: unknown) => {
          requireUnstopped(error)
          return rethrowAsOfficeError(error)
        })
    },
    situation: (id) =>
      officer.run((session) => fetchSituation(session, checkId(id), { [office]: session.key.publicKey })),
    close: () => {
      signal?.removeEventListener('abort', officer.close)
      closing.abort()
      return connection.close()
    },
  }
  signal?.addEventListener('abort', officer.close)

  try {
    return await officer.run(async () => officer)
  } catch (error) {
    await officer.close()
    throw error
  }
}

/** Says how a program takes the office's remedies. Other remedies need no option. */
const REMEDIES: Readonly<Partial<Record<Remedy, string>>> = {
  'accept-disclosure':
    'If the law or the verdict needs these figures, plan with "acceptDisclosure" and a "reason".',
  'open-sealed': 'To open them, call planRelease with "acceptDisclosure" and a "reason".',
  'count-opened': 'Sign the totals of all paper ballots with planTotals.',
  'join-disclosure': 'To accept that, plan with "acceptDisclosure".',
  'give-reason': 'Give a "reason".',
  'upgrade-network': 'Upgrade the network, or use psephos 0.9.',
  'mail-again':
    'To repeat these e-mails, plan with "again". To correct an address, give "voter" and "address".',
  'identify-names': 'Name former voters in "same". If all other names are other people, give "areOthersNew".',
  // Paper
  'give-register': 'Give it as "registers".',
  'settle-paper': 'Say in "earlierPaper" whether these ballots still count: "count" or "void".',
  'carry-paper':
    'Strike them off with planCarry. If their ballots are void, give planRelease "earlierPaper": "void".',
  'compare-paper':
    'Use planCarry for each earlier election. If that is not enough, compare the names yourself, and give planRelease "earlierPaper".',
  'give-both-registers': 'Give your register of the original as "oldRegister".',
  'name-paper-voters': 'Give the names of all paper voters as "paperVoters", or void their ballots.',
  'give-paper-list': 'Give all who did as "paperVoters", which may be empty.',
  // Requests
  'release-instead': 'To do that, use planRelease.',
  'choose-candidate': 'Give the name as on the ballot, and its "question" if several have it.',
  'accept-difference': 'To declare the result as it was counted, give "acceptDifference" and a "reason".',
  'give-lot': 'Give all names of a tie as "lot", in the order in which they win, or else "leaveTie".',
  // Disposals
  'give-evidence': 'Call planDisposal with "dossier", or with "keepNoDossier".',
  'add-archives': 'Name each archive that is stored beside it in "dossier", too.',
  'retract-first': 'To do that, use planRetraction.',
  'fill-seats': 'Use planSuccessor.',
  // Drafts and rolls
  'new-uuid': 'For a new election, give another "uuid", or none.',
  'strike-by-name': 'If the copy has this voter under another name, use planStrike.',
  'new-nonce': 'To draft all papers anew, add a field such as "nonce: 2".',
}

/** Gives the errors of all layers one class, and words their remedies. */
function rethrowAsOfficeError(error: unknown): never {
  if (error instanceof OfficeError && error.remedy) {
    const advice = REMEDIES[error.remedy as Remedy]
    if (advice) error.message += ` ${advice}`
    if (error.remedy === 'correct-setting') error.message = `${error.values.setting}: ${error.message}`
  }
  if (error instanceof OfficeError || !hasStableCode(error)) throw error
  throw new OfficeError(error.code, error.message, error)
}

/** The refusals that a transaction gets if an equal one has just become final. */
const TOO_LATE = [
  'election-exists',
  'roll-exists',
  'already-signed',
  'wrong-step',
  'wrong-phase',
  'change-invalid',
]

/** The steps of an act. */
interface Steps<P extends ActPlan, Shown, Outcome> {
  /** Runs again before the signature, because a program can keep a plan for long. */
  plan(session: SigningSession): Promise<P>
  /** Returns the fields that only this act's plan has. */
  show?(plan: P, session: SigningSession): Shown
  /** Returns the outcome if the chain already has the whole act that was shown. Sends nothing. */
  earlier?(plan: P, session: SigningSession): Promise<{ readonly outcome: Outcome } | undefined>
}

/** Offers an act to a program. `sign` can be repeated. It returns the act's JSON, or else its outcome. */
export function offerAct<P extends ActPlan, Outcome, Json = Outcome, Shown extends object = object>(
  officer: Officer,
  act: UnreportedAct<P, Outcome> & Partial<Pick<Act<P, Outcome, Json>, 'report'>>,
  steps: Steps<P, Shown, NoInfer<Json>>,
  accepting: DisclosureOptions = {},
): Promise<api.Plan<Json> & Shown> {
  const makePlan = async (session: SigningSession): Promise<P> => {
    const plan = await withConsequences(session.client, await steps.plan(session), session.reporter)
    return acceptDisclosure(plan, accepting, session.key)
  }

  return officer.run(async (session) => {
    const plan = await makePlan(session)
    const { reason, isOptional, codes } = plan.disclosure ?? {}
    const refused = reason === undefined && !isOptional ? codes : undefined
    const binding = plan.problems.filter(({ code, isAdvisory }) => !isAdvisory || refused?.includes(code))
    const advisory = without(plan.problems, binding)
    for (const warning of [...advisory, ...(plan.warnings ?? [])]) session.reporter.warn(problemLine(warning))

    const viewer = viewerOf(session)
    const view = wordView(act.view(plan, viewer), viewer, ENGLISH_VIEWS)
    const hash = hashOfPlan(plan)
    const problems = binding.map((problem) =>
      present({ code: problem.code, message: describeProblem(problem), field: problem.field }),
    )

    const sign: api.Plan<Json>['sign'] = async (options = {}) => {
      const { accept } = checkOptions(SIGNING, options)
      return officer.run(async (now) => {
        const earlier = async () => steps.earlier?.(plan, now)
        const before = await earlier()
        if (before) return before.outcome

        requireSignable(plan)
        requireAccepted(binding, accept)
        try {
          const approved = approve(await makePlan(now), hash)
          const outcome = await act.sign(approved, now)
          return (act.report ? act.report(outcome, approved, viewer).json : outcome) as Json
        } catch (error) {
          // A transaction that an interrupted run has sent can become final at any moment.
          const since = isFailure(error, ...TOO_LATE) ? pollUntil(earlier, Boolean) : earlier()
          const made = await since.catch(ignoreError)
          if (made) return made.outcome
          throw error
        }
      })
    }

    return {
      ...structuredClone({
        ...(steps.show?.(plan, session) as Shown),
        elections: plan.elections,
        problems,
        view,
      }),
      text: viewLines(view).join('\n'),
      hash,
      sign,
    }
  })
}

/** Returns a problem's line, and tells a program what a command does by itself after a removal. */
function describeProblem(problem: Problem): string {
  const line = problemLine(problem)
  if (problem.code !== 'revoked-ballot') return line
  return `${line} This plan only removes that ballot. Sign it, then plan the release again.`
}

export function requireAccepted(problems: ActPlan['problems'], accepted: readonly string[]): void {
  const open = problems.filter(({ code }) => !accepted.includes(code))
  if (open.length === 0) return

  const lines = open.map((problem) => `\n${problem.code}: ${describeProblem(problem)}`).join('')
  throw new OfficeError(
    'not-accepted',
    `nothing was sent. Solve these problems, or name their codes in { accept: [...] }:${lines}`,
  )
}
