# Reads:  "RANGE POD", sorted by the first slot. A range is FIRST-LAST, or one slot.
# Prints: the first slot that two pods claim, or nothing.

{
  count = split($1, ends, "-")
  first_slot = ends[1]
  last_slot = ends[count]
  pod = $2
}

NR > 1 && first_slot <= previous_slot {
  print previous_pod, "and", pod, "both claim slot", first_slot
  exit
}

{
  previous_slot = last_slot
  previous_pod = pod
}
