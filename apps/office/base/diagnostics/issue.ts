/** Words what a schema has found in a file that a person has written. */
import type { z } from 'zod'

/** Describes the first fault with its field. An unknown field comes first, because it may be a missing one, misspelt. */
export function describeIssue({ issues }: z.ZodError, known?: object): string {
  const issue = issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0]!
  const field = issue.path.join('.')
  if (field && /received (?:undefined|null)$/.test(issue.message)) return `"${field}" is missing`

  const fault =
    issue.code === 'unrecognized_keys'
      ? `unknown field "${issue.keys.join('", "')}"`
      : issue.message
          .replace('Invalid input: ', '')
          .replace(/^Too big: expected number to be <=/, 'give at most ')
          .replace(/^Too small: expected number to be >=/, 'give at least ')
  if (field) return `"${field}": ${fault}`
  return known ? `${fault}; known are ${Object.keys(known).join(', ')}` : fault
}
