/**
 * Limits on the values in the Belenios protocol. They bound the cost of handling hostile input. They all
 * exceed what the design requires: 1,000,000 voters, 100 trustees, and ballots with 50 options.
 */
import { assert } from '../base/assert.ts'
import { COORDINATES_BYTES } from '../crypto/coordinates.ts'
import { MAX_LOGARITHM } from '../crypto/limits.ts'

// ---- questions and ballots --------------------------------------------------------------------------------
/** Maximum number of questions in one election. The voter sees one screen per question. */
export const MAX_QUESTIONS = 64
/**
 * Maximum number of ciphertexts in one ballot, over all questions, including the ciphertexts for blank votes.
 * The design asks for 50 options.
 */
export const MAX_CHOICES = 512
/**
 * Maximum number of return codes on a letter for one election. The voter's telephone verifies an envelope for
 * each of them from each of several trustees.
 */
export const MAX_RETURN_LINES = 64
/** Maximum length of a name, question or answer in UTF-16 units: far more than a voter reads. */
export const MAX_TEXT_LENGTH = 8192
/**
 * Maximum length of a question's `extra` in UTF-16 units. `extra` holds the counting method and the names of
 * grades.
 */
export const MAX_EXTRA_LENGTH: number = 64 * 1024
/**
 * Maximum number of answers in a question with ranks or grades. A single ciphertext holds the numbers for all
 * answers, and the official Belenios tool encrypts at most 30 numbers (found by running the tool).
 */
export const MAX_NUMBERS = 30
/** Maximum length of a language tag (RFC 5646 recommends room for 35). */
export const MAX_LANGUAGE_LENGTH = 64
/** Maximum length of an election's description in UTF-16 units: several pages. */
export const MAX_DESCRIPTION_LENGTH: number = 64 * 1024
/**
 * Maximum length of an election's JSON in UTF-16 units: enough for MAX_CHOICES answers of 2,000 characters.
 */
export const MAX_ELECTION_JSON: number = 1024 * 1024
/**
 * Minimum and maximum length of a uuid. Belenios requires at least 14 characters, and its own uuids have
 * exactly 14.
 */
export const MIN_UUID_LENGTH = 14
export const MAX_UUID_LENGTH = 64
/** Maximum number of templates for batch plans that a thread keeps. The largest takes a few megabytes. */
export const MAX_PLAN_TEMPLATES = 8
/**
 * Maximum length of a ballot's JSON. MAX_CHOICES ciphertexts with all their proofs take 470,000 characters.
 */
export const MAX_BALLOT_JSON: number = 512 * 1024
/**
 * Maximum size of a ballot's compact form. MAX_CHOICES ciphertexts with all their proofs take 155,000 bytes.
 */
export const MAX_BALLOT_BYTES: number = 192 * 1024
/**
 * Maximum number of points in an accelerator. The largest ballot has this many points if every question
 * allows a blank vote.
 */
export const MAX_ACCELERATOR_POINTS: number = 8 * MAX_CHOICES + 6 * MAX_QUESTIONS + 2
/** Maximum size of an accelerator: 287 kB for the largest ballot. */
export const MAX_ACCELERATOR_BYTES: number = MAX_ACCELERATOR_POINTS * COORDINATES_BYTES
/**
 * Maximum number of ballots whose equations are checked together. Doubling the batch would be only a few
 * percent faster, and one invalid ballot would then delay twice as many other ballots.
 */
export const MAX_BATCH_BALLOTS = 256
/**
 * Maximum cost of a search for invalid ballots, as a multiple of the cost of checking the whole batch once.
 * This is enough to find eight invalid ballots among 256. If an attacker sends more, the search stops and the
 * undecided ballots are verified one by one. So a full batch costs less than twice as much as verifying all
 * its ballots one by one.
 */
export const MAX_SEARCH_PASSES = 6

// ---- the roll ---------------------------------------------------------------------------------------------
/** Maximum number of voters on a roll. The design asks for 1,000,000. */
export const MAX_ROLL_ENTRIES: number = 2 ** 20
/**
 * Maximum length of a roll's JSON. Each voter takes up to 81 characters: 64 digits, a weight of up to 13
 * digits, two quotes and two commas.
 */
export const MAX_ROLL_JSON: number = MAX_ROLL_ENTRIES * 81 + 2

// ---- trustees and tally -----------------------------------------------------------------------------------
/**
 * Maximum number of items (single trustees or threshold groups) in the list of trustees, and of members in
 * one threshold group. The design asks for 100 validators.
 */
export const MAX_TRUSTEES = 256
/**
 * Maximum product of a threshold group's size and its threshold. It allows a threshold of 128 with 128
 * members, or a threshold of 64 with 256 members. Verifying a key ceremony with 256 members and a threshold
 * of 256 would take a minute.
 */
export const MAX_THRESHOLD_COEFFICIENTS = 16384
/**
 * Maximum length of the trustees' JSON. Enough for a threshold group of 256 members with 64 coefficients
 * each.
 */
export const MAX_TRUSTEES_JSON: number = 4 * 1024 * 1024
/**
 * Maximum size of an encrypted share. A valid share takes at most 483 bytes: two points, the share's JSON
 * when its scalars are as long as possible, and an authentication tag.
 */
export const MAX_SHARE_BYTES = 512
/** Maximum length of a tally's JSON. A ciphertext takes 156 characters. */
export const MAX_TALLY_JSON: number = MAX_CHOICES * 160 + MAX_QUESTIONS * 4 + 16
/** Maximum length of a partial decryption's JSON. A factor and a proof take at most 250 characters. */
export const MAX_DECRYPTION_JSON: number = MAX_CHOICES * 256 + MAX_QUESTIONS * 8 + 64
/** Maximum size of a partial decryption's compact form: factors, proofs, and the offsets of two lists. */
export const MAX_DECRYPTION_BYTES: number = MAX_CHOICES * 96 + MAX_QUESTIONS * 8 + 8
/**
 * Maximum total weight of all voters, and so the maximum number of votes for one option. Decrypting a number
 * of votes needs a search for a discrete logarithm, and that search has this limit.
 */
export const MAX_TOTAL_WEIGHT: bigint = MAX_LOGARITHM

// ---- archives ---------------------------------------------------------------------------------------------
/** Maximum number of files in an archive that is read. */
export const MAX_ARCHIVE_FILES: number = 2 ** 23
/**
 * Maximum number of ballots in an archive, replaced ones included, so that 1,000,000 voters can vote four
 * times each. From protocol version 5 on the ledger takes no more, so a change needs a new protocol version.
 */
export const MAX_ARCHIVE_BALLOTS: number = 2 ** 22 - 2048
/**
 * Maximum number of an archive's other files. Setup has five, the tally three and the result two, and two
 * events have no data. A trustee's shuffle and its decryption have three each.
 */
const MAX_OTHER_FILES: number = 12 + 6 * MAX_TRUSTEES
assert(2 * MAX_ARCHIVE_BALLOTS + MAX_OTHER_FILES <= MAX_ARCHIVE_FILES, 'the audit reads the fullest board')
/**
 * Maximum size of a file in an archive. The largest file is a shuffle of 2^22 ciphertexts, each with up to
 * 510 bytes. Node.js reads or hashes less than 2 GiB in one call.
 */
export const MAX_ARCHIVE_FILE_BYTES: number = 2044 * 1024 * 1024
/**
 * Maximum size of a file that is decoded as one text. The largest such file is a result with 2^22 rankings,
 * each with up to 122 bytes. A string in Node.js has less than 512 MiB.
 */
export const MAX_ARCHIVE_TEXT_BYTES: number = 500 * 1024 * 1024
/**
 * Maximum number of failures that an audit lists for one check. Further failures are only counted, so that a
 * million bad ballots do not produce a million lines.
 */
export const MAX_AUDIT_FAILURES = 100
/**
 * Maximum number of differences listed in the comparison of two archives. Further differences are only
 * counted.
 */
export const MAX_COMPARISON_LINES = 1000

/** Length of a factor proof: its challenge and its response. */
export const FACTOR_PROOF_BYTES = 64

/** Maximum size of a translation file in bytes. It is enough for a long ballot in thirty languages. */
export const TRANSLATIONS_BYTES_MAX: number = 256 * 1024
