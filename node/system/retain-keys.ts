/** Deletes each entry of a map whose key is not in `kept`. */
export function retainKeys<K>(map: Map<K, unknown>, kept: Pick<ReadonlySet<K>, 'has'>): void {
  for (const key of map.keys()) if (!kept.has(key)) map.delete(key)
}
