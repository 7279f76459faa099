/**
 * The wide kernel: the most costly functions of the kernel (`assembly/index.ts`) with more than two lanes:
 * eight with AVX-512 IFMA, four with AVX2. These functions work in the memory of the `fused` build, and have
 * the same contracts as that build's functions of the same names. For PUBLIC data only.
 *
 * `binding.c` checks all addresses and counts, which only psephos chooses. Received bytes are points and
 * scalars of a fixed length. Received bytes influence no address, except that the digits of scalars choose
 * among the entries of tables (`multiples.h`, `fixed-multiples.h` and `given-multiples.h`).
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

/** The shape of a fixed pair's table, as in `assembly/combination.ts`. */
enum { FIXED_WIDTH = 7, FIXED_DIGITS = 37, LARGEST_FIXED_DIGIT = 1 << (FIXED_WIDTH - 1), AFFINE_ADDEND_BYTES = 3 * FIELD_BYTES };

/**
 * The addresses of the operands and the result of out = [a]F + [b]Q - (0, [shift]G), for pairs of points. F
 * is a fixed pair with a table, and G is its first point. Each lane has its own a and b. The result is right for
 * scalars below 2^253. Larger ones give some point of the curve, and `isWritten` refuses their record.
 *
 * A list consists of `groups` groups of `each` combinations. All combinations of a group have the same Q, and
 * no `out` is the Q of another group.
 */
typedef struct {
  uint32_t out, a[2], q, b[2], shift;
} Combination;

/** The functions for one set of instructions. */
typedef struct {
  void (*decode)(uint8_t *pairs, uint8_t *flags, const uint8_t *source, size_t count);
  void (*read_eighths)(uint8_t *pairs, uint8_t *flags, const uint8_t *sent, size_t count, size_t sent_pairs, size_t all_pairs);
  void (*check_subgroup)(uint8_t *results, uint8_t *pairs, size_t count);
  /** These functions return NULL, or the reason why they failed. */
  const char *(*combine)(uint8_t *memory, const uint8_t *table, const Combination *list, size_t groups, size_t each);
  const char *(*normalise)(uint8_t *pairs, size_t count);
  const char *(*sum_of_multiples)(uint8_t *out, uint8_t *addends, const uint8_t *scalars, size_t apart, size_t count, int width);
} Build;

/** Only tests have the portable build. */
extern const Build AVX512, AVX2, PORTABLE;
