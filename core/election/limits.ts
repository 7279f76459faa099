/**
 * Every limit for the values of the Belenios protocol, with its reason. The limits bound the cost of hostile
 * input. All are far above the requirements of the design (1,000,000 voters, 100 trustees, ballots of 50
 * options).
 */
import { COORDINATES_BYTES, MAX_LOGARITHM } from '../crypto/index.ts'

// ---- questions and ballots --------------------------------------------------------------------------------
/** Maximum questions of one election. Each is one screen for the voter. */
export const MAX_QUESTIONS = 64
/**
 * Maximum ciphertexts of one ballot, over all questions (a blank choice counts). The design asks for 50
 * options.
 */
export const MAX_CHOICES = 512
/** Maximum length of a name, question or answer in UTF-16 units: far more than a voter reads. */
export const MAX_TEXT_LENGTH = 8192
/**
 * Maximum length of a question's `extra` in UTF-16 units. It has the counting method and the names of grades.
 */
export const MAX_EXTRA_LENGTH: number = 64 * 1024
/** Maximum numbers in one ciphertext, one for each answer. The official tool encrypts no more (tried). */
export const MAX_NUMBERS = 30
/** Maximum length of a language tag (RFC 5646 recommends room for 35). */
export const MAX_LANGUAGE_LENGTH = 64
/** Maximum length of an election's description in UTF-16 units: several pages. */
export const MAX_DESCRIPTION_LENGTH: number = 64 * 1024
/**
 * Maximum length of an election's JSON in UTF-16 units: enough for MAX_CHOICES answers of 2,000 characters.
 */
export const MAX_ELECTION_JSON: number = 1024 * 1024
/** Minimum and maximum length of a uuid. Belenios requires at least 14 characters, and creates 14. */
export const MIN_UUID_LENGTH = 14
export const MAX_UUID_LENGTH = 64
/** Maximum length of a ballot's JSON. MAX_CHOICES ciphertexts with all their proofs take 470,000. */
export const MAX_BALLOT_JSON: number = 512 * 1024
/** Maximum size of a ballot's compact form. MAX_CHOICES ciphertexts with all their proofs take 155,000. */
export const MAX_BALLOT_BYTES: number = 192 * 1024
/** Maximum points of an accelerator: those of the largest ballot, with blank allowed in every question. */
export const MAX_ACCELERATOR_POINTS: number = 8 * MAX_CHOICES + 6 * MAX_QUESTIONS + 2
/** Maximum size of an accelerator: 287 kB for the largest ballot. */
export const MAX_ACCELERATOR_BYTES: number = MAX_ACCELERATOR_POINTS * COORDINATES_BYTES
/**
 * Maximum ballots whose equations are checked together. Twice as many would be only a few percent faster, and
 * one invalid ballot would delay twice as many.
 */
export const MAX_BATCH_BALLOTS = 256
/**
 * Maximum cost of a search for invalid ballots, counted in checks of the whole batch. That finds eight among
 * 256. Attackers who send more cannot double the work.
 */
export const MAX_SEARCH_PASSES = 6

// ---- the roll ---------------------------------------------------------------------------------------------
/** Maximum voters on a roll. The design asks for 1,000,000. */
export const MAX_ROLL_ENTRIES: number = 2 ** 20
/**
 * Maximum length of a roll's JSON. A line has 64 digits, a comma, a weight of up to 13 digits, quotes and a
 * comma.
 */
export const MAX_ROLL_JSON: number = MAX_ROLL_ENTRIES * 81 + 2

// ---- trustees and tally -----------------------------------------------------------------------------------
/**
 * Maximum items of a trustees structure, and members of one threshold item. The design asks for 100
 * validators.
 */
export const MAX_TRUSTEES = 256
/** Maximum members times threshold: 128 of 128, or 64 of 256. Verifying 256 of 256 would take a minute. */
export const MAX_THRESHOLD_COEFFICIENTS = 16384
/** Maximum length of the trustees' JSON. Enough for 256 threshold members with 64 coefficients each. */
export const MAX_TRUSTEES_JSON: number = 4 * 1024 * 1024
/**
 * Maximum size of an encrypted share. A valid one has at most 483 (two points, JSON with the longest scalars,
 * a tag).
 */
export const MAX_SHARE_BYTES = 512
/** Maximum length of a tally's JSON. A ciphertext takes 156 characters. */
export const MAX_TALLY_JSON: number = MAX_CHOICES * 160 + MAX_QUESTIONS * 4 + 16
/** Maximum length of a partial decryption's JSON. A factor and a proof take at most 250 characters. */
export const MAX_DECRYPTION_JSON: number = MAX_CHOICES * 256 + MAX_QUESTIONS * 8 + 64
/** Maximum size of a partial decryption's compact form: factors, proofs, and the offsets of two lists. */
export const MAX_DECRYPTION_BYTES: number = MAX_CHOICES * 96 + MAX_QUESTIONS * 8 + 8
/** Maximum count in a result, because counts are found as discrete logarithms. */
export const MAX_TOTAL_WEIGHT: bigint = MAX_LOGARITHM

// ---- archives ---------------------------------------------------------------------------------------------
/** Maximum files in an archive. With two for each event, 1,000,000 voters can vote four times each. */
export const MAX_ARCHIVE_FILES: number = 2 ** 23
/** Maximum size of a file in an archive: twice the largest roll, which has 1,000,000 lines of 80 bytes. */
export const MAX_ARCHIVE_FILE_BYTES: number = 160 * 1024 * 1024
/**
 * Maximum places that an audit lists for one failing check. It only counts the rest, so that a million bad
 * ballots do not produce a million lines.
 */
export const MAX_AUDIT_PLACES = 100
/** Maximum lines in the comparison of two archives. The rest is only counted. */
export const MAX_COMPARISON_LINES = 1000
