/** The doors: the ways in which people learn a verdict, and the front ends at which registrars sign. */
import { strict as assert } from 'node:assert'
import type { RequestPlan } from '../../../apps/office/library/api.ts'
import { fetchShownId, observe } from '../../../apps/pages/results/observing.ts'
import type { ObserverLocale } from '../../../apps/pages/results/parts.ts'
import { drawnText } from '../client/drawn-text.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'
import type { FrontEnds, Readers } from './scene.ts'
import { type Answer, answerInJson, answerInText, plainText } from './words.ts'

/** What a person asks about. */
export interface Subject {
  readonly id: string
  /** The elections that the id stands for. */
  readonly uuids: readonly string[]
  /** The desk's page with the result. */
  readonly page: string
}

/** Returns the subject whose id is the uuid of one election. */
export function singleSubject(id: string): Subject {
  return { id, uuids: [id], page: `result?election=${id}` }
}

export type DoorName =
  'desk' | 'command' | 'command with --json' | 'library' | 'HTTP' | 'observers' | 'verify' | 'audit' | 'count'

type Door = (readers: Readers, subject: Subject) => Promise<Answer>

export const DOORS: Readonly<Record<DoorName, Door>> = {
  desk: async ({ browser }, { page }) => answerInText((await browser.open(page)).text),
  command: async ({ run }, { id }) => answerInText(printed(await run('election', 'result', id))),
  'command with --json': async ({ run }, { id }) =>
    answerInJson(jsonOf(await run('election', 'result', id, '--json'))),
  library: async ({ voter }, { id }) => answerInJson(await voter.decision(id).catch(errorText)),
  HTTP: async ({ api }, { id }) => {
    const response = await api(`elections/${id}/result.json`, true)
    assert.ok('file' in response)
    return answerInJson(JSON.parse(Buffer.from(response.file.content).toString()))
  },
  observers: async ({ observers }, { id }) => {
    let locale: ObserverLocale
    const screen = await observe(observers, await fetchShownId(observers, id), () => locale)
    const text = await drawnText((words) => {
      locale = words
      return screen.draw().body
    })
    return answerInText(text)
  },
  verify: async ({ run }, { id }) =>
    answerInJson(jsonOf(await run('verify', id, '--json', '--threads', '1'))),
  audit: async ({ archive }, { uuids }) => {
    const audits: unknown[] = []
    for (const uuid of uuids)
      audits.push(jsonOf(await runCommand(['audit', await archive(uuid), '--json', '--threads', '1'])))
    return answerInJson(audits)
  },
  count: async ({ archive }, { uuids }) => {
    const archives = await Promise.all(uuids.map(archive))
    return answerInText(printed(await runCommand(['count', ...archives, '--yes'])))
  },
}

/** What a front end shows before a signature. */
export interface Preview {
  /** The problems and warnings of the plan. */
  readonly problems: readonly string[]
  /** Everything that it shows, or its refusal. */
  readonly text: string
}

/** `id` is for commands and library. `home` is the id under which the desk has the pages of the same vote. */
type FrontEnd = (
  ends: FrontEnds,
  act: 'release' | 'declare',
  ids: { readonly id: string; readonly home: string },
) => Promise<Preview>

export const FRONT_ENDS: Readonly<Record<'desk' | 'command' | 'library', FrontEnd>> = {
  desk: async ({ browser }, act, { home }) => deskPreview(await browser.open(`${act}?election=${home}`)),
  // Without --yes and without a terminal, a command shows its plan and signs nothing.
  command: async ({ sign }, act, { id }) => commandPreview(await sign('election', act, id)),
  library: (ends, act, { id }) =>
    libraryPreview(
      ends,
      act === 'release' ? ends.registrar.planRelease(id) : ends.registrar.planDeclaration(id),
    ),
}

export function deskPreview({ text }: { readonly text: string }): Preview {
  const problems = [...text.matchAll(/data-code="[^"]*">(.*?)<\/p>/g)].map(([, line = '']) => plainText(line))
  return { problems, text }
}

export function commandPreview(run: CommandRun): Preview {
  return {
    problems: [...run.stderr.matchAll(/^warning: (.*)/gm)].map(([, line = '']) => line),
    text: printed(run),
  }
}

export async function libraryPreview(
  { warnings }: FrontEnds,
  planning: Promise<RequestPlan>,
): Promise<Preview> {
  const plan = await planning.catch(errorText)
  if (typeof plan === 'string') return { problems: [], text: plan }

  const messages = plan.problems.map(({ message }) => message.replace(/ This plan only removes.*/, ''))
  return { problems: [...messages, ...warnings.splice(0)], text: plan.text }
}

function printed({ stdout, stderr }: CommandRun): string {
  return stderr + stdout
}

function jsonOf({ stdout }: CommandRun): unknown {
  return JSON.parse(stdout)
}

/** Returns the code and message of a library's error. An error without a code is a crash. */
function errorText(error: Error & { readonly code?: string }): string {
  if (error.code === undefined) throw error
  return `${error.code}: ${error.message}`
}
