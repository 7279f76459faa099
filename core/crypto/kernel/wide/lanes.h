/**
 * Eight numbers of 64 bits, one in each lane of a vector. The compiler's operators work on all lanes. Only
 * the two halves of a product need special instructions (AVX-512 IFMA). A build without these instructions
 * computes the same results lane by lane, so that tests run on every processor.
 */
#pragma once
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#define INLINE static inline __attribute__((always_inline))
#define NOT_INLINE static __attribute__((noinline, unused))
#define UNROLLED _Pragma("GCC unroll 20")

enum { LANES = 8 };

typedef uint64_t Lanes __attribute__((vector_size(64)));
/** The result of a comparison: -1 in the lanes in which it holds, otherwise 0. Also used for signed numbers. */
typedef int64_t Mask __attribute__((vector_size(64)));

#ifdef __AVX512IFMA__
#include <immintrin.h>
/**
 * Inlines the field's operations into the formulas that use them, so that their operands stay in registers.
 */
#define FIELD_OPERATION INLINE

/** Returns the sum plus bits 0 to 51 of a b. Both factors are below 2^52. */
INLINE Lanes plus_low(Lanes sum, Lanes a, Lanes b) {
  return (Lanes)_mm512_madd52lo_epu64((__m512i)sum, (__m512i)a, (__m512i)b);
}

/** Returns the sum plus bits 52 to 103 of a b. */
INLINE Lanes plus_high(Lanes sum, Lanes a, Lanes b) {
  return (Lanes)_mm512_madd52hi_epu64((__m512i)sum, (__m512i)a, (__m512i)b);
}
#else
#define FIELD_OPERATION NOT_INLINE

/**
 * Emulates the IFMA instructions, which read only the low 52 bits of a factor. This function traps if a
 * higher bit is set, so that tests notice a wrong bound.
 */
NOT_INLINE Lanes plus_half(Lanes sum, Lanes a, Lanes b, int from) {
  for (int lane = 0; lane < LANES; lane++) {
    if ((a[lane] | b[lane]) >> 52) __builtin_trap();
    sum[lane] += (uint64_t)(((unsigned __int128)a[lane] * b[lane]) >> from) & ((1ull << 52) - 1);
  }
  return sum;
}
INLINE Lanes plus_low(Lanes sum, Lanes a, Lanes b) { return plus_half(sum, a, b, 0); }
INLINE Lanes plus_high(Lanes sum, Lanes a, Lanes b) { return plus_half(sum, a, b, 52); }
#endif

INLINE Lanes in_all_lanes(uint64_t number) { return (Lanes){0} + number; }

INLINE Lanes choose_lanes(Mask is_first, Lanes first, Lanes second) {
  return (first & (Lanes)is_first) | (second & ~(Lanes)is_first);
}

/** Exchanges rows and columns of eight vectors. */
INLINE void transpose(Lanes rows[LANES]) {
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
}

/** Reads a little-endian word at any address. */
INLINE uint64_t word_at(const uint8_t *at) {
  uint64_t word;
  memcpy(&word, at, sizeof word);
  return word;
}
