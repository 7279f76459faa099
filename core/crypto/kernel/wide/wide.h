/**
 * The wide kernel: the most costly functions of the kernel (`assembly/index.ts`) with more than two lanes:
 * eight with AVX-512 IFMA, four with AVX2. These functions work in the memory of the `fused` build, and have
 * the same contracts as that build's functions of the same names. For PUBLIC data only.
 *
 * `binding.c` checks all addresses and counts, which only psephos chooses. Received bytes are points and
 * scalars of a fixed length. Received bytes influence no address, except that the digits of scalars choose
 * among the buckets of `multiples.h`.
 */
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/**
 * Sizes of an encoded point, a scalar, the affine coordinates of a point, a pair of field elements, and a
 * pair of points or addends.
 */
enum { ENCODED_BYTES = 32, SCALAR_BYTES = 32, AFFINE_BYTES = 64, FIELD_BYTES = 80, POINT_BYTES = 320 };

/**
 * Maximum number of items in one call. The limit keeps all size calculations far from an overflow, and
 * exceeds the number of points that fit into MAX_KERNEL_BYTES.
 */
enum { MAX_COUNT = 1 << 21 };

/**
 * The addresses of the operands and the result of out = [a]P + [b]Q, for pairs of points. Each lane has its
 * own scalars, which are below 2^253. `out` may be the address of this combination's P or Q.
 */
typedef struct {
  uint32_t out, p, a[2], q, b[2];
} Combination;

/** The functions for one set of instructions. */
typedef struct {
  void (*decode)(uint8_t *pairs, uint8_t *flags, const uint8_t *source, size_t count);
  void (*read_eighths)(uint8_t *pairs, uint8_t *flags, const uint8_t *sent, size_t count, size_t sent_pairs, size_t all_pairs);
  void (*check_subgroup)(uint8_t *results, uint8_t *pairs, size_t count);
  void (*combine)(uint8_t *memory, const Combination *list, size_t count);
  /** These functions return NULL, or the reason why they failed. */
  const char *(*normalise)(uint8_t *pairs, size_t count);
  const char *(*sum_of_multiples)(uint8_t *out, uint8_t *addends, const uint8_t *scalars, size_t apart, size_t count, int width);
} Build;

/** Only tests have the portable build. */
extern const Build AVX512, AVX2, PORTABLE;
