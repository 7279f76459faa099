/** Maximum number of ended ceremonies that a trustee remembers. It reads the record of any other one again. */
export const MAX_ENDED_CEREMONIES = 65_536
/** Maximum size of the young generation in a mixer's thread. With V8's default, a job takes 20 MB more. */
export const MIXER_YOUNG_MIB = 12
/** Maximum number of elections whose shares a trustee caches: as many as can be live. */
export const MAX_KNOWN_SHARES = 4096
/** Maximum number of elections that the sealing thread caches, each with a table for its key. */
export const MAX_SEALER_ELECTIONS = 32
/** Maximum number of cached ids of ballots in ended elections: more than can wait for their envelopes. */
export const MAX_ENDED_BALLOTS = 1024
