# Reads:  "SLOT KEYS", in the order in which the slots move.
# Takes:  key_bytes, the size of a key; most_bytes, the size of a move.
# Prints: "SLOTS BYTES" of the next move, which has at least one slot.

{
  keys = $2
  slot_bytes = keys * key_bytes
}

slots > 0 && bytes + slot_bytes > most_bytes { exit }

{
  slots++
  bytes += slot_bytes
}

END { printf "%d %.0f", slots, bytes }
