/**
 * Computes `Combination`s (`wide.h`). The lanes work on PAIRS groups at once, and the combinations of a group
 * share the doublings of their Q.
 */
#pragma once
#include <stdlib.h>
#include "fixed-multiples.h"
#include "given-multiples.h"

static const char *combine(uint8_t *memory, const uint8_t *table, const Combination *list, size_t groups, size_t each) {
  Run *run = aligned_alloc(_Alignof(Run), sizeof(Run));
  if (run == NULL) return "no memory is left";
  // With eight lanes, an addend does not fill its vectors, but all of them are transposed.
  memset(run->powers, 0, sizeof run->powers);
  for (size_t from = 0; from < groups; from += PAIRS)
    for (size_t member = 0; member < each; member++) {
      Pairs out, q;
      const uint8_t *a[LANES], *b[LANES], *shifts[PAIRS];
      for (int i = 0; i < PAIRS; i++) {
        const Combination *one = &list[clamped(from + i, groups) * each + member];
        out.at[i] = memory + one->out;
        q.at[i] = memory + one->q;
        shifts[i] = memory + one->shift;
        for (int side = 0; side < 2; side++) {
          a[2 * i + side] = memory + one->a[side];
          b[2 * i + side] = memory + one->b[side];
        }
      }
      if (member == 0) prepare_run(run, &q);
      Point total;
      compute_shift(&total, table, shifts);
      add_fixed_multiple(&total, table, a);
      add_given_multiple(&total, run, b);
      store_point(&out, &total);
    }
  free(run);
  return NULL;
}
