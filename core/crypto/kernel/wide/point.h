/**
 * Points of edwards25519, one in each lane, with the complete formulas of `assembly/point.ts` (Hisil,
 * Wong, Carter, Dawson 2008, a = -1).
 */
#pragma once
#include "field.h"

/** d = -121665/121666 (RFC 8032, section 5.1). */
#define CURVE_D constant(0x34dca135978a3, 0x1a8283b156ebd, 0x5e7a26001c029, 0x739c663a03cbb, 0x52036cee2b6ff)

typedef struct {
  Field x, y, z, t;
} Point;

enum { POINT_LIMBS = 4 * LIMBS };

typedef union {
  Point point;
  Lanes limb[POINT_LIMBS];
} PointLimbs;

/** The second operand of an addition if it has Z = 1: Y + X, Y - X and 2dT. */
typedef struct {
  Field plus, minus, t2d;
} AffineAddend;

/** An addend for any point, with 2Z. */
typedef struct {
  AffineAddend rest;
  Field z2;
} Addend;

INLINE Point neutral(void) { return (Point){small(0), small(1), small(1), small(0)}; }

/**
 * Writes the point (x, y) to the lanes of `is_good`, and the neutral element to the other lanes. So no
 * computation ever sees a point that is not on the curve (T43).
 */
NOT_INLINE void from_affine(Point *d, Mask is_good, Field x, Field y) {
  d->x = choose(is_good, x, small(0));
  d->y = choose(is_good, y, small(1));
  d->z = small(1);
  d->t = product(d->x, d->y);
}

/** Doubles a point `count` times. Does not read T, and computes it only at the end. */
NOT_INLINE void double_repeatedly(Point *p, int count) {
  while (count-- > 0) {
    Loose xx = loose_square(p->x), yy = loose_square(p->y);
    Field h = carried(loose_sum(xx, yy)), g = carried(loose_difference(xx, yy));
    Field e = carried(loose_difference(loosened(h), loose_square(sum(p->x, p->y))));
    Loose zz = loose_square(p->z);
    Field f = carried(loose_sum(loose_sum(zz, zz), loosened(g)));
    p->x = product(e, f);
    p->y = product(g, h);
    p->z = product(f, g);
    if (count == 0) p->t = product(e, h);
  }
}

/**
 * Adds an addend to a point. `zz2` is twice the product of the point's Z and the addend's Z, with limbs below
 * 2^61.
 */
NOT_INLINE void add_with(Point *p, const AffineAddend *q, const Loose *zz2) {
  Loose a = loose_product(difference(p->y, p->x), q->minus), b = loose_product(sum(p->y, p->x), q->plus);
  Field e = carried(loose_difference(b, a)), h = carried(loose_sum(b, a));
  Loose c = loose_product(p->t, q->t2d);
  Field f = carried(loose_difference(*zz2, c)), g = carried(loose_sum(*zz2, c));
  p->x = product(e, f);
  p->y = product(g, h);
  p->z = product(f, g);
  p->t = product(e, h);
}

INLINE void add_affine(Point *p, const AffineAddend *q) {
  Loose zz2 = loose_sum(loosened(p->z), loosened(p->z));
  add_with(p, q, &zz2);
}

NOT_INLINE void add_addend(Point *p, const Addend *q) {
  Loose zz2 = loose_product(p->z, q->z2);
  add_with(p, &q->rest, &zz2);
}

NOT_INLINE void to_addend(Addend *d, const Point *p) {
  d->rest.plus = sum(p->y, p->x);
  d->rest.minus = difference(p->y, p->x);
  d->rest.t2d = product(sum(p->t, p->t), CURVE_D);
  d->z2 = sum(p->z, p->z);
}

INLINE void add_point(Point *p, const Point *q) {
  Addend addend;
  to_addend(&addend, q);
  add_addend(p, &addend);
}

/** Negates an addend in some lanes. */
INLINE void negate_where(AffineAddend *q, Mask is_negative) {
  Field plus = q->plus;
  q->plus = choose(is_negative, q->minus, plus);
  q->minus = choose(is_negative, plus, q->minus);
  q->t2d = choose(is_negative, negated(q->t2d), q->t2d);
}
