/**
 * The fields that each command of release 0.4 printed with `--json` in every successful run of its own tests,
 * without those that may be missing. Every test that runs a command checks that they are still there.
 * The list ends with the commands of release 0.5-late that `test/release/earlier-towns.test.ts` does not run.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'

const FIELDS = JSON.parse(
  readFileSync(new URL('../../fixtures/promises/json-fields.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, readonly string[]>>

/** Fails where a command that succeeded no longer prints a field that it used to print. */
export function assertFields(args: readonly string[], printed: unknown): void {
  const words = args.filter((word) => word !== '--json')
  const command = [3, 2, 1].map((count) => words.slice(0, count).join(' ')).find((name) => name in FIELDS)
  if (command === undefined) return
  // This option came later. If its draft has return codes, the command writes no `letters`.
  if (command === 'credentials generate' && words.includes('--draft')) return
  // Declarations came later.
  if (command === 'verify' && 'declaration' in (printed as object)) return
  if (command === 'records' && words.includes('--declaration')) return
  // Series came later. `verify` prints the fields of an election for each of their members.
  const { members } = printed as { readonly members?: readonly unknown[] }
  const answers = command === 'verify' && members !== undefined ? members : [printed]
  const missing = (FIELDS[command] ?? []).filter((path) =>
    answers.some((one) => !isThere(one, path.split('.'))),
  )
  assert.deepEqual(missing, [], `psephos ${command} --json lacks fields that it used to print`)
}

/** Whether a path leads somewhere; `name[]` goes on in every item of a list. */
export function isThere(value: unknown, [step, ...rest]: readonly string[]): boolean {
  if (step === undefined) return true
  const name = step.replace('[]', '')
  const next =
    typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined
  // What the items of a list have says nothing about an answer without the list: those of one election have
  // no electorates.
  if (next === undefined) return [step, ...rest].some((one) => one.endsWith('[]'))
  if (!step.endsWith('[]')) return isThere(next, rest)
  // Lists and rankings came later than the fields of a choice. Only their questions have a type.
  const isPromised = (item: object): boolean => name !== 'questions' || !('type' in item)
  return Array.isArray(next) && next.filter(isPromised).every((item) => isThere(item, rest))
}
