/**
 * Numbers of 64 bits, one in each lane of a vector: four with AVX2, otherwise eight. The compiler's operators
 * work on all lanes.
 */
#pragma once
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#define INLINE static inline __attribute__((always_inline))
#define NOT_INLINE static __attribute__((noinline, unused))
#define UNROLLED _Pragma("GCC unroll 20")

#ifdef WITH_AVX2
#define LANES 4
#else
#define LANES 8
#endif

typedef uint64_t Lanes __attribute__((vector_size(8 * LANES)));
/** The result of a comparison: -1 in the lanes in which it holds, otherwise 0. Also used for signed numbers. */
typedef int64_t Mask __attribute__((vector_size(8 * LANES)));
typedef double Doubles __attribute__((vector_size(8 * LANES)));

INLINE Lanes in_all_lanes(uint64_t number) { return (Lanes){0} + number; }

INLINE Lanes choose_lanes(Mask is_first, Lanes first, Lanes second) {
  return (first & (Lanes)is_first) | (second & ~(Lanes)is_first);
}

/** Exchanges rows and columns of LANES vectors. */
INLINE void transpose(Lanes rows[LANES]) {
#if LANES == 4
  Lanes twos[LANES];
  UNROLLED for (int i = 0; i < LANES; i += 2) {
    twos[i] = __builtin_shufflevector(rows[i], rows[i + 1], 0, 4, 2, 6);
    twos[i + 1] = __builtin_shufflevector(rows[i], rows[i + 1], 1, 5, 3, 7);
  }
  UNROLLED for (int i = 0; i < 2; i++) {
    rows[i] = __builtin_shufflevector(twos[i], twos[i + 2], 0, 1, 4, 5);
    rows[i + 2] = __builtin_shufflevector(twos[i], twos[i + 2], 2, 3, 6, 7);
  }
#else
  Lanes twos[LANES], fours[LANES];
  UNROLLED for (int i = 0; i < LANES; i += 2) {
    twos[i] = __builtin_shufflevector(rows[i], rows[i + 1], 0, 8, 2, 10, 4, 12, 6, 14);
    twos[i + 1] = __builtin_shufflevector(rows[i], rows[i + 1], 1, 9, 3, 11, 5, 13, 7, 15);
  }
  UNROLLED for (int k = 0; k < 4; k++) {
    int i = k + (k & 2);
    fours[i] = __builtin_shufflevector(twos[i], twos[i + 2], 0, 1, 8, 9, 4, 5, 12, 13);
    fours[i + 2] = __builtin_shufflevector(twos[i], twos[i + 2], 2, 3, 10, 11, 6, 7, 14, 15);
  }
  UNROLLED for (int i = 0; i < 4; i++) {
    rows[i] = __builtin_shufflevector(fours[i], fours[i + 4], 0, 1, 2, 3, 8, 9, 10, 11);
    rows[i + 4] = __builtin_shufflevector(fours[i], fours[i + 4], 4, 5, 6, 7, 12, 13, 14, 15);
  }
#endif
}

/** Transposes `count` groups of LANES vectors, each group by itself. */
INLINE void transpose_groups(Lanes *vectors, int count) {
  UNROLLED for (int group = 0; group < count; group++) transpose(vectors + group * LANES);
}

/** Reads a little-endian word at any address. */
INLINE uint64_t word_at(const uint8_t *at) {
  uint64_t word;
  memcpy(&word, at, sizeof word);
  return word;
}
