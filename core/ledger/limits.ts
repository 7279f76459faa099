/**
 * Every limit of the ledger, with its reason. The limits are protocol constants: nodes with different limits
 * would disagree about blocks, so a change needs a new protocol version. The assertions below check how the
 * limits relate when the module loads.
 */
import { assert } from '../base/index.ts'

// ---- genesis ----------------------------------------------------------------------------------------------

/**
 * Size of a genesis file. Even with 300 parties in each list, with names and addresses, it is far smaller.
 */
export const MAX_GENESIS_BYTES: number = 1 << 20
/**
 * The design asks for 100 validators. Every validator verifies every other validator's vote, so the work
 * grows quadratically.
 */
export const MAX_VALIDATORS = 256
/** Administrators, and registrars: people and offices that operators list by hand. */
export const MAX_PARTIES = 1024
/** Length of a name that people can read in one line. Characters (UTF-16 units). */
export const MAX_NAME_LENGTH = 64
/** The same limit in bytes of UTF-8: at most three for each unit. */
export const MAX_NAME_BYTES: number = 3 * MAX_NAME_LENGTH
/** Listening addresses of one validator: a few interfaces and transports. */
export const MAX_ADDRESSES = 16
export const MAX_ADDRESS_LENGTH = 256
/** One hour. A network with longer pauses between blocks or longer rounds has stopped. */
export const MAX_PARAMETER_MS = 3_600_000

// ---- governance -------------------------------------------------------------------------------------------

/**
 * Open motions of one validator: one, and another that corrects it. The limit applies to each validator, so
 * that none can use up the room of the others.
 */
export const MAX_MOTIONS_PER_VALIDATOR = 2
export const MAX_MOTIONS: number = MAX_MOTIONS_PER_VALIDATOR * MAX_VALIDATORS
/** An encoded measure: an institution with its keys for every office and a few addresses. */
export const MAX_MEASURE_BYTES = 1024
/**
 * Seats that one measure changes. An institution may hold one seat in each office, and another institution
 * may take over all of them.
 */
export const MAX_OFFICE_CHANGES = 8
/** All of governance: every possible open motion with the approvals of all validators (two bytes each). */
export const MAX_GOVERNANCE_BYTES: number = 1 << 20
/** Amendments of a genesis file: one a fortnight for twenty years. */
export const MAX_AMENDMENTS = 512
export const MAX_AMENDMENTS_BYTES: number = MAX_AMENDMENTS * (MAX_MEASURE_BYTES + 17)
/** A proof of governance and amendments, with a branch and the keys of all validators. */
export const MAX_GOVERNANCE_PROOF_BYTES: number =
  MAX_GOVERNANCE_BYTES + MAX_AMENDMENTS_BYTES + 32 * MAX_VALIDATORS + 256
/**
 * Default number of blocks between a decision and its effect, if the genesis file does not set one: an hour
 * on a quiet network.
 */
export const NOTICE_BLOCKS = 3600
/**
 * The votes at a height, and the header before it, already depend on the rules of that height. So no change
 * can take effect sooner.
 */
export const MIN_NOTICE_BLOCKS = 2
/**
 * The longest notice: twelve days on a quiet network. With a longer one, decisions would come too late to be
 * useful.
 */
export const MAX_NOTICE_BLOCKS: number = 2 ** 20
/** Headers have the version as a number of 16 bits. */
export const MAX_PROTOCOL_VERSION = 65_535
/**
 * The furthest height at which a measure may take effect, and so the longest time that a motion may stay
 * open: a year on a quiet network.
 */
export const MAX_AHEAD_BLOCKS: number = 2 ** 25

// ---- drafts -----------------------------------------------------------------------------------------------

/** Belenios requires at least 14 base58 characters; longer ones have no use. */
export const MAX_UUID_LENGTH = 64
/** Names, questions and answers, in bytes of UTF-8. Voters see them as a heading or a line. */
export const MAX_TEXT_BYTES = 1024
/** The description of an election in bytes of UTF-8: a page of text. */
export const MAX_DESCRIPTION_BYTES = 8192
export const MAX_QUESTIONS = 64
/** Answers to one question. The design asks for 50. */
export const MAX_ANSWERS = 256
/**
 * Ciphertexts of one ballot, over all questions (a blank choice counts). Keeps a ballot below
 * MAX_TRANSACTION_BYTES.
 */
export const MAX_CHOICES = 512
/** A whole encoded draft. It travels in one transaction and is part of the election's record. */
export const MAX_DRAFT_BYTES = 131_072
/**
 * Electorates of one poll: the communes of a district. A full poll uses a sixteenth of all live elections.
 */
export const MAX_ELECTORATES = 256
/** Registrars of one election: offices that sign by hand. */
export const MAX_REGISTRARS = 32
/** Trustees of one election, including mandatory ones: every validator may be one. */
export const TRUSTEES_DEPTH = 8
export const MAX_TRUSTEES: number = 2 ** TRUSTEES_DEPTH
/**
 * Threshold times trustees, which is the number of coefficients in one ceremony: 128 of 128, or 64 of 256.
 * More would take minutes to verify.
 */
export const MAX_COEFFICIENTS = 16_384
/**
 * Elections of a network over its whole life. Each is a leaf of the state, and the depth (20) is that of its
 * Merkle branch.
 */
export const ELECTIONS_DEPTH = 20
export const MAX_ELECTIONS: number = 2 ** ELECTIONS_DEPTH
/**
 * Elections that are neither tallied nor abandoned. Each block checks all of them for openings and closings.
 */
export const MAX_LIVE_ELECTIONS = 4096
/**
 * Maximum places (draft-places.ts) of one administrator's live elections for each place that is free: 3,072
 * for one alone.
 */
export const LIVE_SHARE = 3
/** Places that an administrator may use however many the others use. */
export const MIN_LIVE_SHARE = 256
/**
 * Maximum places that one administrator drafts in a day: less than 100 MB of every node's memory, for good.
 */
export const MAX_PLACES_PER_DAY = 4096
/** Maximum places that one administrator ever drafts. Fewer than 16 cannot use up the network's elections. */
export const MAX_PLACES_EVER: number = MAX_ELECTIONS / 16
/** Maximum closing time: the end of the year 9999. Later times have no ordinary written form. */
export const MAX_CLOSING_MS = 253_402_300_799_999
/**
 * In the first attempt, each step may take a third of the time until the opening. After four steps, about a
 * fifth remains for further attempts.
 */
export const FIRST_ATTEMPT_FRACTION = 3
/**
 * A step takes at most a day. Trustees are daemons, so a missing one needs an operator, who should know soon.
 */
export const MAX_CEREMONY_STEP_MS = 86_400_000
/** The reason why an election was abandoned, in bytes of UTF-8. */
export const MAX_REASON_BYTES = 2048

// ---- rankings and grades ----------------------------------------------------------------------------------

/**
 * Ciphertexts that a mixnet shuffles, over all questions for rankings and grades: 16,384 voters with one such
 * question. A validator verifies a shuffle while it executes a block, in 0.12 ms for each.
 */
export const MAX_MIXED: number = 2 ** 14
/** The counting method of a question, as JSON with the names of the grades, in bytes of UTF-8. */
export const MAX_EXTRA_BYTES = 8192
/**
 * Maximum levels of arrays and objects in that JSON. Writing JSON takes time by the square of its depth, and
 * fails at a depth that depends on the stack.
 */
export const MAX_EXTRA_DEPTH = 32
/** Answers to a question for rankings or grades. So many numbers fit into one point of the group. */
export const MAX_NUMBERS = 30
/** A part of a shuffle or a decryption: a shuffle of 1,000 ciphertexts. */
export const MAX_MIXING_PART_BYTES = 245_760
/** Time in a trustee's turn for each ciphertext: to verify its ballot and to shuffle it on a slow machine. */
export const MIXING_MS = 20
/** The votes of one election, with MAX_NUMBERS bytes for each ciphertext. */
export const MAX_VOTES_BYTES: number = MAX_MIXED * MAX_NUMBERS

// ---- rolls ------------------------------------------------------------------------------------------------

/** The design asks for 1,000,000 voters. */
export const ROLL_DEPTH = 20
export const MAX_VOTERS: number = 2 ** ROLL_DEPTH
/**
 * The result is a discrete logarithm up to the total weight. Validators compute it while they execute a
 * block, in about 2^16 steps.
 */
export const MAX_TOTAL_WEIGHT: bigint = 2n ** 32n
/**
 * Entries of each chunk of a roll except the last. Each entry is a point whose subgroup is checked (13 us
 * with the kernel, half a millisecond without), for all chunks of a block within one round. A power of two,
 * so that a chunk is a subtree of the roll's Merkle tree and can be hashed when it arrives.
 */
export const CHUNK_DEPTH = 9
export const CHUNK_ENTRIES: number = 2 ** CHUNK_DEPTH
/** Number of chunks in the largest roll. */
export const ROLL_CHUNKS_DEPTH: number = ROLL_DEPTH - CHUNK_DEPTH
export const MAX_ROLL_CHUNKS: number = 2 ** ROLL_CHUNKS_DEPTH
/** Maximum times that a registrar replaces its roll. Each roll costs every node work and space. */
export const MAX_ROLL_REPLACEMENTS = 8
/**
 * Maximum chunks of one registrar's rolls that are not accepted yet, over all elections: four of the largest
 * rolls, or about 200 MB of every node's memory.
 */
export const MAX_PENDING_CHUNKS: number = 4 * MAX_ROLL_CHUNKS

// ---- paper ------------------------------------------------------------------------------------------------

/**
 * Voters that one transaction, and one block, can strike off. For each, a validator subtracts a ballot from
 * disk, which takes some milliseconds.
 */
export const MAX_STRIKES = 128
/** The highest number of a registrar's statement of paper totals. Every report reads all statements. */
export const MAX_PAPER_STATEMENTS = 64
/**
 * Ballots that a block sorts after closings, over all elections. Each ballot is one event of the board and
 * takes 10 to 20 us.
 */
export const MAX_BLOCK_SORTED = 16_384

/** Maximum exchanges of one election, with their reserves: as many as a poll has electorates. */
export const MAX_EXCHANGES = 256
/**
 * Tickets that one transaction names, and that trustees open together: a shuffle of them fits one
 * transaction, and what comes out one block.
 */
export const MAX_BATCH_TICKETS = 128
/**
 * So many tickets wait for each other before the closing, because a voter hides only among those of the same
 * batch.
 */
export const MIN_BATCH_TICKETS = 20
/**
 * Batches that trustees open at the same time, one for each exchange. They are part of the election's record.
 */
export const MAX_OPEN_BATCHES = 16
/** A shuffle of a batch, and a partial decryption of it; see core/election/mixnet/bytes.ts. */
export const MAX_TICKET_SHUFFLE_BYTES: number = 32 * (9 + 7 * MAX_BATCH_TICKETS)
export const MAX_TICKET_DECRYPTION_BYTES: number = 96 * MAX_BATCH_TICKETS

// ---- boards -----------------------------------------------------------------------------------------------

/** Ballots on one board, including replaced ones: 500 a second for 24 days. */
export const BOARD_DEPTH = 30
export const MAX_BALLOTS: number = 2 ** BOARD_DEPTH
/**
 * Maximum ballots of one credential in one minute of block time. A person who corrects a mistake needs two or
 * three.
 */
export const MAX_BALLOTS_PER_MINUTE = 6

// ---- transactions and blocks ------------------------------------------------------------------------------

/** One encoded transaction. The largest is a ballot of MAX_CHOICES (about 155 kB). */
export const MAX_TRANSACTION_BYTES = 262_144
/**
 * A ballot in compact form. Each choice has 64 bytes of ciphertext, two 64-byte branches of its own proof,
 * and one branch of the overall proof.
 */
export const MAX_BALLOT_BYTES = 196_608
/** A trustee's key with its proof, in compact form. */
export const MAX_TRUSTEE_KEY_BYTES = 512
/**
 * A certificate, a member's key and a complaint of the key ceremony, in compact form; see election/ceremony.
 */
export const CERTIFICATE_BYTES = 128
export const MEMBER_KEY_BYTES = 160
export const COMPLAINT_BYTES = 96
/** A polynomial has two signatures, then one point for each coefficient. */
export const POLYNOMIAL_OVERHEAD_BYTES = 128
export const MAX_POLYNOMIAL_BYTES: number = POLYNOMIAL_OVERHEAD_BYTES + 32 * MAX_TRUSTEES
/**
 * An encrypted share: two points, and a signed message of at most 419 bytes that contains a scalar; see
 * core/election/limits.ts.
 */
export const MAX_SHARE_BYTES = 512
/** A whole ceremony: the publications of all members, all coefficients, and the mandatory keys. */
export const MAX_CEREMONY_BYTES: number = 1 << 20
/**
 * A partial decryption: for each choice a 32-byte factor and a 64-byte proof, plus the framing of the
 * questions.
 */
export const MAX_DECRYPTION_BYTES = 65_536
/**
 * The statement that a validator signs in agreement: domain tag, network id, slot (kind, height, round), and
 * content; see consensus/README.md.
 */
export const STATEMENT_BYTES = 114
export const STATEMENT_TAG_BYTES = 32
export const STATEMENT_SLOT_BYTES = 13
export const STATEMENT_CONTENT_BYTES = 37
/**
 * Evidence has a key, a slot, and two contents with their signatures. A conviction has a key, a slot, a
 * height and a transaction's id.
 */
export const EVIDENCE_BODY_BYTES: number = 32 + STATEMENT_SLOT_BYTES + 2 * (STATEMENT_CONTENT_BYTES + 64)
export const CONVICTION_BYTES: number = 32 + STATEMENT_SLOT_BYTES + 8 + 32
/** A tally: two 32-byte points for each choice, plus the framing of the questions. */
export const MAX_TALLY_BYTES = 65_536
/** An encoded block. It must fit one gossip message, and every validator must execute it within one round. */
export const MAX_BLOCK_BYTES: number = 1 << 20
/**
 * Transactions of one block. The smallest ballots (about 500 bytes) fill a block's bytes before they reach
 * this number.
 */
export const MAX_BLOCK_TRANSACTIONS = 4096
/**
 * Points of one block whose subgroup is checked (roll entries, dealings), and other work converted into
 * points. Without the kernel they take half a second, which is less than the first timeout of a round.
 */
export const MAX_BLOCK_POINTS = 1024
/** An election's record: the draft, the decryptions of all trustees, the tally. */
export const MAX_RECORD_BYTES: number = 1 << 25
/**
 * A proof of a record: the record, its ceremony, a branch and offsets. The path in the set of uuids, for an
 * absent election, is smaller.
 */
export const MAX_ELECTION_PROOF_BYTES: number = MAX_RECORD_BYTES + MAX_CEREMONY_BYTES + 8192
/** A proof with an outline of a record: its small fields, five branches, and a path of at most 960 hashes. */
export const MAX_SMALL_PROOF_BYTES = 65_536

/** Bytes of a block besides its transactions: the header, and one offset for each transaction. */
export const BLOCK_OVERHEAD_BYTES = 256
export const TRANSACTION_OVERHEAD_BYTES = 4

assert(
  MAX_TRANSACTION_BYTES + BLOCK_OVERHEAD_BYTES + TRANSACTION_OVERHEAD_BYTES <= MAX_BLOCK_BYTES,
  'every transaction fits a block',
)
assert(CHUNK_ENTRIES <= MAX_BLOCK_POINTS, 'every roll chunk fits a block')
assert(MAX_BLOCK_POINTS % MAX_STRIKES === 0, 'a full list of strikes fills a block')
assert(MAX_COEFFICIENTS / MAX_TRUSTEES + 2 * MAX_TRUSTEES <= MAX_BLOCK_POINTS, 'every dealing fits a block')
assert(
  MAX_TRUSTEES * (MAX_SHARE_BYTES + 4) + MAX_POLYNOMIAL_BYTES + 256 < MAX_TRANSACTION_BYTES,
  'every dealing fits a transaction',
)
assert(
  32 * MAX_COEFFICIENTS +
    MAX_TRUSTEES * (128 + CERTIFICATE_BYTES + MEMBER_KEY_BYTES + MAX_TRUSTEE_KEY_BYTES + 256) <=
    MAX_CEREMONY_BYTES,
  'every ceremony fits its limit',
)
assert(CHUNK_ENTRIES * MAX_ROLL_CHUNKS === MAX_VOTERS, 'the largest roll can be published')
assert(CHUNK_ENTRIES * 40 + 256 < MAX_TRANSACTION_BYTES, 'every roll chunk fits a transaction')
assert(MAX_CHOICES * (64 + 2 * 64 + 64) + 4096 <= MAX_BALLOT_BYTES, 'every ballot fits its limit')
assert(MAX_DRAFT_BYTES + 256 < MAX_TRANSACTION_BYTES, 'every draft fits a transaction')
assert(MAX_BALLOT_BYTES < MAX_TRANSACTION_BYTES, 'every ballot fits a transaction')
assert(MAX_CHOICES * 96 + 4096 <= MAX_DECRYPTION_BYTES, 'every partial decryption fits its limit')
assert(
  MAX_MOTIONS * (MAX_MEASURE_BYTES + 2 * MAX_VALIDATORS + 128) <= MAX_GOVERNANCE_BYTES,
  'all open motions fit their limit',
)
assert(MAX_NOTICE_BLOCKS < MAX_AHEAD_BLOCKS, 'something can be decided whatever the notice')
assert(
  STATEMENT_TAG_BYTES + 32 + STATEMENT_SLOT_BYTES + STATEMENT_CONTENT_BYTES === STATEMENT_BYTES,
  'the parts of a statement make a statement',
)
assert(MAX_MIXING_PART_BYTES + 512 < MAX_TRANSACTION_BYTES, 'every part of a shuffle fits a transaction')
assert(MAX_DECRYPTION_BYTES < MAX_TRANSACTION_BYTES, 'every partial decryption fits a transaction')
assert(MAX_BATCH_TICKETS <= MAX_STRIKES, 'the credentials of every batch can be struck off in one block')
assert(
  MAX_OPEN_BATCHES *
    (MAX_BATCH_TICKETS * (128 + 32 * MAX_REGISTRARS) + MAX_TRUSTEES * (32 * MAX_BATCH_TICKETS + 64)) +
    2 * MAX_TRANSACTION_BYTES <=
    MAX_RECORD_BYTES,
  'every record with open batches fits its limit',
)
assert(
  MAX_TRUSTEES * (MAX_DECRYPTION_BYTES + 8) + MAX_VOTES_BYTES + 2 * MAX_TRANSACTION_BYTES <= MAX_RECORD_BYTES,
  'every record fits its limit',
)
