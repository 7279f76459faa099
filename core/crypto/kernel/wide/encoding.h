/** Reads points from bytes and normalises them, like `assembly/encoding.ts`. */
#pragma once
#include <stdlib.h>
#include "pairs.h"

static void decode(uint8_t *pairs, uint8_t *flags, const uint8_t *source, size_t count) {
  size_t pair_count = (count + 1) / 2;
  for (size_t from = 0; from < pair_count; from += PAIRS) {
    Lanes words[4] = {0};
    Mask exists = {0};
    for (int lane = 0; lane < LANES; lane++) {
      size_t index = 2 * clamped(from + lane / 2, pair_count) + lane % 2;
      if (index == count) continue;
      exists[lane] = -1;
      for (int k = 0; k < 4; k++) words[k][lane] = __builtin_bswap64(word_at(source + index * ENCODED_BYTES + 24 - 8 * k));
    }
    Field x, y = from_words(words), yy = times(y, y);
    Mask has_root = root_of_fraction(&x, difference(yy, small(1)), sum(times(yy, CURVE_D), small(1)));
    Mask has_other_sign = (canonical(x).limb[0] & 1) != words[3] >> 63;
    Mask is_good = exists & is_canonical(y) & has_root & ~(has_other_sign & is_zero(x));
    Point point;
    from_affine(&point, is_good, choose(has_other_sign, negated(x), x), y);
    Pairs target = neighbours(pairs, from, pair_count);
    store_point(&target, &point);
    for (size_t lane = 0; lane < LANES && 2 * from + lane < count; lane++) flags[2 * from + lane] = !is_good[lane];
  }
}

/**
 * Reads affine coordinates, and returns the lanes in which they are canonical and on the curve
 * -x^2 + y^2 = 1 + d x^2 y^2.
 */
static Mask read_affine(Point *d, const uint8_t *sent[LANES]) {
  enum { VECTORS = AFFINE_BYTES / sizeof(Lanes) };
  Lanes words[VECTORS * LANES];
  for (int lane = 0; lane < LANES; lane++)
    for (int v = 0; v < VECTORS; v++) memcpy(&words[v * LANES + lane], sent[lane] + v * sizeof(Lanes), sizeof(Lanes));
  transpose_groups(words, VECTORS);
  Field x = from_words(words), y = from_words(words + 4), xx = times(x, x), yy = times(y, y);
  Mask is_on_curve = is_equal(difference(yy, xx), sum(small(1), times(times(xx, yy), CURVE_D)));
  Mask is_good = ((words[3] | words[7]) >> 63 == 0) & is_canonical(x) & is_canonical(y) & is_on_curve;
  from_affine(d, is_good, x, y);
  return is_good;
}

static void read_eighths(uint8_t *pairs, uint8_t *flags, const uint8_t *sent, size_t count, size_t sent_pairs, size_t all_pairs) {
  size_t total = count * sent_pairs;
  memset(flags, 1, count);
  for (size_t from = 0; from < total; from += PAIRS) {
    const uint8_t *sources[LANES];
    size_t records[PAIRS];
    Pairs target;
    for (int i = 0; i < PAIRS; i++) {
      size_t index = clamped(from + i, total);
      records[i] = index / sent_pairs;
      sources[2 * i] = sent + 2 * index * AFFINE_BYTES;
      sources[2 * i + 1] = sources[2 * i] + AFFINE_BYTES;
      target.at[i] = pairs + (records[i] * all_pairs + index % sent_pairs) * POINT_BYTES;
    }
    Point point;
    Mask is_good = read_affine(&point, sources);
    double_repeatedly(&point, 3);
    store_point(&target, &point);
    for (int lane = 0; lane < LANES; lane++)
      if (!is_good[lane]) flags[records[lane / 2]] = 0;
  }
}

static const char *normalise(uint8_t *pairs, size_t count) {
  size_t steps = (count + PAIRS - 1) / PAIRS;
  Field *before = aligned_alloc(_Alignof(Field), (steps + 1) * sizeof(Field));
  if (before == NULL) return "no memory is left";
  before[0] = small(1);
  for (size_t i = 0; i < steps; i++) {
    Pairs some = neighbours(pairs, i * PAIRS, count);
    before[i + 1] = times(before[i], load_field(&some, 2));
  }
  Mask has_zero = is_zero(before[steps]);
  Field rest = inverse(before[steps]);
  for (size_t i = steps; i-- > 0;) {
    Pairs some = neighbours(pairs, i * PAIRS, count);
    Point point;
    load_point(&point, &some);
    Field factor = times(rest, before[i]);
    rest = times(rest, point.z);
    from_affine(&point, ~has_zero, times(point.x, factor), times(point.y, factor));
    store_point(&some, &point);
  }
  free(before);
  for (int lane = 0; lane < LANES; lane++)
    if (has_zero[lane]) return "a point that is normalised is on the curve";
  return NULL;
}
