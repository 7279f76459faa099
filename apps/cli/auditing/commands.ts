/** Defines the commands `export`, `records`, `audit`, `verify` and `compare`. */

import { REPORT_LANGUAGES } from '../../office/documents/report/languages.ts'
import type { Command } from '../command.ts'
import { THREADS_MAX } from '../limits.ts'

const REPORT =
  'write a report to keep: result, turnout and every check in plain words, as one page that loads nothing'
const LANGUAGE = ['--language <tag>', 'the language of the report (default: en)', REPORT_LANGUAGES] as const

export function defineAuditing(program: Command): void {
  program
    .subcommand(
      'export',
      'write the Belenios archive of an election, whose last event a quorum has certified',
      'save the archive of an election',
    )
    .network()
    .argument('<uuid>', 'the election, or a poll or series: then --out names a directory')
    .requiredOption('--out <file>', 'the archive; if there is an earlier archive, the new one must extend it')
    .option('--hints', 'also write hints beside the archive (election.hints), with which an audit is faster')
    .explain(`
When trustees have decrypted, the command also writes the proofs of their decryptions beside the archive
(election.proofs). That file also proves that each ballot keeps a budget's limits. Keep the two files together.
Networks before protocol version 4 have no such proofs.`)
    .examples('psephos export UUID --out election.bel --home ./town/node-1', 'psephos audit election.bel')
    .runs(async () => (await import('./records.ts')).runExport)

  program
    .subcommand(
      'records',
      'print every act of an election in order: who did what, when, and the blocks that prove it',
      'who did what and when, with proof; a report to keep',
    )
    .network()
    .argument('<uuid>', 'the election, or a poll or series for all its parts in one report')
    .option('--html <file>', REPORT)
    .option('--declaration <file>', 'write one page for each declared result, with its proof (FILE.html)')
    .choice(...LANGUAGE)
    .explain(`
The acts are the draft, key ceremony, roll, signatures, changes, opening, closing, decryptions, result, and
evidence against validators from that time. The command asks two peers where the acts are. The record of the
election, which a quorum certified, shows that none is missing. Ballots are only counted, not listed.`)
    .examples(
      'psephos records UUID --home ./town/node-1',
      'psephos records UUID --html report.html --home ./town/node-1',
      'psephos records UUID --declaration declaration.html --home ./town/node-1',
    )
    .runs(async () => (await import('./records.ts')).runRecords)

  program
    .subcommand(
      'audit',
      'verify every proof, every hash and the count of any Belenios archive (version 1, Ed25519)',
      'check an archive: every proof, and the count',
    )
    .argument('<file>', 'an archive (.bel), or a dossier (.zip) for each archive in it')
    .number('--threads <n>', 'number of cores that verify (default: all)', { max: THREADS_MAX })
    .option(
      '--proofs <file>',
      'proofs of decryptions and limits (default: the .proofs file beside the archive)',
    )
    .option('--hints <file>', 'hints of psephos export, for speed; wrong ones cannot make a check pass')
    .option('--html <file>', REPORT)
    .choice(...LANGUAGE)
    .explain(`
The command reports every failed check with its place, and exits with 1 if there is one. It needs no network,
and no other party has to be trusted. An archive alone does not fully prove its decryptions: without the
.proofs file of psephos export, the audit fails if rankings or grades that look forged could change the verdict.`)
    .examples('psephos audit election.bel', 'psephos audit election.bel --json')
    .runs(async () => (await import('./audit.ts')).runAudit)

  program
    .subcommand(
      'verify',
      'fetch the certified record of an election, and run every check of audit on it',
      'export and audit in one step; check a dossier',
    )
    .network()
    .argument(
      '<uuid>',
      'the election; a poll or series for all its parts; or a dossier, declaration, report or archive',
    )
    .option(
      '--archive <path>',
      'with a declaration: also check that this archive, dossier or directory is its own',
    )
    .number('--threads <n>', 'number of cores that verify (default: all)', { max: THREADS_MAX })
    .explain(`
A declaration is verified without a network: the validators' signatures in the file, against the genesis file,
and every word and figure of its pages. So is the report of a declared result. In the desk's dossier (.zip), each
archive is also audited, and every other file is checked. Without a declaration, the command asks the network.

If validators have joined or left, the command needs the network's checkpoint.json.`)
    .examples(
      'psephos verify UUID --genesis genesis.json --peer /dns4/votes.example/tcp/7001',
      'psephos verify dossier.zip --genesis genesis.json',
      'psephos verify declaration.html --genesis genesis.json --archive election.bel',
    )
    .runs(async () => (await import('./verify.ts')).runVerify)

  program
    .subcommand(
      'compare',
      'check that a later archive extends an earlier one; name what is missing, changed or moved',
      'what is missing or changed between two archives',
    )
    .argument('<earlier>', 'a .bel archive')
    .argument('<later>', 'a .bel archive of the same election, taken later or by others')
    .explain(`
The exit code is 1 if the later archive does not begin with all that the earlier one has. This also happens
if people voted on paper, because an election drops their electronic ballots when it closes: psephos verify
says whether only those are missing. psephos audit says whether an archive is sound.`)
    .examples('psephos compare monday.bel tuesday.bel')
    .runs(async () => (await import('./verify.ts')).runCompare)
}
