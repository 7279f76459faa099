/**
 * The files that the usual run leaves out, each with the usual file that has its behaviour. A file belongs here
 * only if it repeats that behaviour in another setting. Paths begin below `test/`.
 */
const REPEATS: Readonly<Record<string, string>> = {
  // Other ways to install.
  'release/container': 'release/installed',
  'release/files': 'release/installed',
  'release/debian/maintenance': 'e2e/journeys/operator',
  'release/debian/upgrade': 'release/upgrade',
  'e2e/ansible': 'e2e/setup',
  'interop/apt': 'e2e/setup',
  'e2e/desk-archive': 'e2e/desk-runtime',
  'browser/desk/practice': 'e2e/practice',

  // Other browsers, and another identity provider.
  'browser/engines': 'browser/election',
  'e2e/glewlwyd': 'e2e/log-in',

  // The same commands, typed at a terminal.
  'e2e/journeys/corrections': 'integration/cli/early-copy',
  'e2e/journeys/demo': 'e2e/demo',
  'e2e/journeys/disposal': 'release/disposal',
  'e2e/journeys/exchange': 'integration/cli/exchange-commands',
  'e2e/journeys/log-in': 'e2e/log-in',
  'e2e/journeys/meeting': 'integration/cli/meeting',
  'e2e/journeys/members': 'e2e/setup',
  'e2e/journeys/paper': 'integration/cli/paper-commands',
  'e2e/journeys/return-codes': 'browser/vote/digits',
  'e2e/journeys/trustee': 'integration/cli/trustee-commands',
}

export const DEEP_ONLY: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(REPEATS).map((pair) => pair.map((name) => `test/${name}.test.ts`)),
)
