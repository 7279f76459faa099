/**
 * Casts the voter's ballots. Each has three possible outcomes: the ballot arrived, it was refused, or its
 * state is unknown. The client keeps the signed ballot until that ballot is in a final block, so a retry
 * sends the same ballot.
 */
import type {
  CastOptions,
  CastProgress,
  PreparedBallot,
  PsephosError,
  PsephosErrorCode,
} from '../../../client/pages.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { codeOf } from '../parts/errors.ts'
import { fetchAnswer } from './answer.ts'
import { encodeChoice, NO_CHOICE } from './choices.ts'
import type { ArrivedBallot, OwnBallot } from './receipts.ts'
import {
  askIfPossible,
  type BallotAnswer,
  type CastingState,
  type CastOutcome,
  electionOf,
  emptyMemory,
  kindAt,
  type SessionMemory,
  type VoterSession,
} from './session.ts'

/** How often the page tells the voter that it is still casting the ballot. */
const PROGRESS_EVERY_MS = 10_000

/**
 * The errors after which the ballot can no longer reach the bulletin board. After any other error, the ballot
 * may still arrive.
 */
const REFUSALS: ReadonlySet<PsephosErrorCode | undefined> = new Set([
  'refused',
  'not-open',
  'unknown-credential',
  'struck-off',
  'answers-invalid',
  'earlier-not-final',
  'code-invalid',
  'already-voted',
  'other-ballot',
  'slowed-down',
  'board-full',
] as const)

/**
 * Encrypts the voter's choices, as shown on the check screen (where the voter reviews them before casting).
 * The encrypted ballot is reused until a choice changes.
 */
export function prepareVoterBallot(session: VoterSession): Promise<PreparedBallot> {
  const { memory } = session
  const { uuid, questions } = electionOf(session)
  const answers = questions.map((question, index) => {
    const choice = memory.choices[index] ?? NO_CHOICE
    return kindAt(session, index)?.numbers(question, choice) ?? encodeChoice(question, choice)
  })

  memory.prepared ??= session
    .voter()
    .then((voter) => voter.prepare({ election: uuid, credential: memory.typed, answers }))
  return memory.prepared
}

/**
 * Identifies the voter whose ballot is being cast. The fields are copied from the `VoterSession`, because the
 * next voter might open a link on this device before the ballot arrives.
 */
interface Caster extends Pick<OwnBallot, 'election' | 'owner'> {
  readonly memory: SessionMemory
}

/**
 * Casts the ballot that is shown on the check screen. If an earlier attempt got no answer, resends the same
 * ballot.
 */
export async function castNow(session: VoterSession): Promise<void> {
  const { memory, owner } = session
  if (memory.casting?.kind === 'under-way') return

  const { uuid } = electionOf(session)
  await castTogether(session, [session], (outcome) => {
    if (outcome.kind !== 'arrived') {
      memory.casting = outcome
      if (session.memory === memory) session.replace({ name: 'casting' })
    } else if (session.memory === memory || session.owner === owner) {
      session.memory = { ...emptyMemory(), hasJustArrived: outcome.counts }
      if (session.guide === undefined) session.replace({ name: 'done' })
      else if (outcome.counts) session.guide.arrived(uuid, outcome.arrival)
      else void session.restart()
    }
  })
}

/**
 * Casts the ballots of one or more papers, shows their progress, and reports each outcome. The device stores
 * all ballots before it sends the first, so that a page that is closed halfway can finish the rest.
 */
export async function castTogether(
  session: VoterSession,
  papers: readonly VoterSession[],
  onOutcome: (outcome: CastOutcome, index: number) => void,
): Promise<void> {
  const { owner } = session
  const progress = startProgress(session, papers.length)
  const ballots = papers.map((paper) => prepareWithRetry(paper))
  const markStored: (() => void)[] = []
  const allStored = Promise.all(papers.map(() => new Promise<void>((resolve) => markStored.push(resolve))))

  const cast = async (paper: VoterSession, index: number): Promise<void> => {
    const caster: Caster = { election: electionOf(paper).uuid, owner, memory: paper.memory }
    const options: CastOptions = {
      leaving: progress.leaving,
      replaces: caster.memory.replaces ?? null,
      onProgress: (step) => progress.report(index, step),
      beforeSending: ({ tracker, opening }) => {
        caster.memory.sent = tracker
        if (opening !== undefined) session.digits?.keep(caster, tracker, opening)
        keepSent(session, caster, tracker)
        markStored[index]!()
        return allStored
      },
    }

    // A ballot's time limit must not run while another ballot is being encrypted.
    await Promise.allSettled(ballots)
    const outcome = await ballots[index]!.then(async (ballot) => {
      const { tracker, receipt } = await ballot.cast(undefined, options)
      const { time, counts } = (await session.voter()).verify(receipt)
      return recordArrival(session, caster, { tracker, receipt, time }, counts)
    }).catch((error: unknown) => {
      markStored[index]!()
      return explainFailure(session, caster, error)
    })
    caster.memory.mayResend = (await session.voter()).mayResend?.(electionOf(paper))
    onOutcome(outcome, index)
  }

  await Promise.all(papers.map(cast)).finally(progress.stop)
}

/** Prepares the ballot once more if the check screen has failed to, for example without a connection. */
function prepareWithRetry(paper: VoterSession): Promise<PreparedBallot> {
  const { memory } = paper
  return prepareVoterBallot(paper).catch((error: unknown) => {
    memory.prepared = undefined
    if (paper.memory !== memory) throw error
    return prepareVoterBallot(paper)
  })
}

interface ShownProgress {
  /** Aborted when the page is hidden. */
  readonly leaving: AbortSignal
  report(index: number, progress: CastProgress): void
  stop(): void
}

/** Goes to the screen on which the voter waits for `count` ballots, and keeps it up to date. */
function startProgress(session: VoterSession, count: number): ShownProgress {
  const { memory } = session
  memory.casting = { kind: 'under-way', step: 'encrypting' }
  if (session.step.name === 'casting') session.replace({ name: 'casting' })
  else session.go({ name: 'casting' })

  const accepted = new Set<number>()
  let isInLine = false
  const timer = setInterval(
    () => showProgress(session, memory, !navigator.onLine ? 'offline' : isInLine ? 'inLine' : 'waiting'),
    PROGRESS_EVERY_MS,
  )

  const leaving = new AbortController()
  const onHidden = (): unknown => document.hidden && leaving.abort()
  document.addEventListener('visibilitychange', onHidden)
  onHidden()

  return {
    leaving: leaving.signal,
    report: (index, progress) => {
      if (progress.step === 'sent' && progress.attempt > 1) return
      // One node's word must not send the voter away, because that node may drop the ballot.
      if (progress.step === 'accepted' && (progress.peers < 2 || accepted.add(index).size < count)) return
      const step = STEPS[progress.step]
      if (step === undefined) return
      isInLine = step === 'inLine'
      showProgress(session, memory, step)
    },
    stop: () => {
      clearInterval(timer)
      document.removeEventListener('visibilitychange', onHidden)
    },
  }
}

const STEPS: Readonly<Partial<Record<CastProgress['step'], CastingStep>>> = {
  sent: 'sent',
  accepted: 'accepted',
  earlier: 'earlier',
  'in-line': 'inLine',
}

type CastingStep = Extract<CastingState, { readonly kind: 'under-way' }>['step']

/** Shows the progress of the ballot, and announces it to screen readers. */
function showProgress(session: VoterSession, memory: SessionMemory, step: CastingStep): void {
  if (session.memory !== memory) return
  memory.casting = { kind: 'under-way', step }
  const text = session.texts().steps[step]
  const line = document.getElementById('progress')
  if (line !== null) line.textContent = text
  session.frame.say(text)
}

function keepSent({ ownBallots }: VoterSession, { election, owner }: Caster, sent: string | undefined): void {
  ownBallots.keep({ ...ownBallots.of(election, owner), election, owner, sent })
}

/** Stores the receipt. */
function recordArrival(
  session: VoterSession,
  { election, owner }: Caster,
  arrival: ArrivedBallot,
  counts: boolean,
): CastOutcome {
  session.ownBallots.keep({ election, owner, arrived: arrival })
  return { kind: 'arrived', arrival, counts }
}

async function explainFailure(session: VoterSession, caster: Caster, error: unknown): Promise<CastOutcome> {
  const { election, memory } = caster
  const tracker = memory.sent
  const code = codeOf(error)
  const earlier = code === 'already-voted' ? await fetchEarlierArrival(session, caster) : undefined
  if (earlier !== undefined) return recordArrival(session, caster, earlier, true)

  if (tracker !== undefined) {
    if (!REFUSALS.has(code)) return { kind: 'unknown', error }
    // Look for the ballot despite the refusal, because an earlier attempt to send it may have succeeded.
    const standing = await askIfPossible(session, (voter) => voter.find({ election, tracker }))
    if (standing?.counts) return recordArrival(session, caster, { tracker, time: standing.time }, true)
    keepSent(session, caster, undefined)
  }

  const instead = code === 'not-open' ? await fetchInstead(session, caster).catch(ignoreError) : undefined
  // The next screen tells the voter about this ballot, and does not go on by itself.
  if (code === 'other-ballot')
    Object.assign(memory, { standing: 'voted', replaces: (error as PsephosError).tracker })
  return { kind: 'refused', error, instead }
}

/** Finds out what counts for the voter's code, and whether the election has ended or was cancelled. */
async function fetchInstead(
  session: VoterSession,
  { election, owner, memory }: Caster,
): Promise<BallotAnswer> {
  const status = await (await session.voter()).ballotOf({ election, credential: memory.typed })
  return fetchAnswer(session, status, session.ownBallots.of(election, owner)?.arrived?.tracker)
}

/** Returns the ballot that counts if it is an earlier one of this tab, whose check numbers are due. */
async function fetchEarlierArrival(
  session: VoterSession,
  { election, owner, memory }: Caster,
): Promise<ArrivedBallot | undefined> {
  if (session.digits === undefined) return undefined
  const status = await askIfPossible(session, (voter) =>
    voter.ballotOf({ election, credential: memory.typed }),
  )
  return status && session.digits.claim(status, owner)
}
