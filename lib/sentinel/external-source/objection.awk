# Reads:  the lines of `describe` in promote.sh.
# Takes:  chosen, the name of a pod.
# Prints: why that pod must not become the master, or nothing.

{
  pod = $1
  state = $3
  keys = $4
}

pod == chosen {
  chosen_state = state
  chosen_keys = keys
  next
}

keys > 0 || state == "loading" { other_copy = pod }

state == "master" { master = pod }

END {
  if (master) print master " is already the master"
  else if (!chosen_state) print chosen " is not a member"
  else if (chosen_state == "down" || chosen_state == "loading") print chosen " is " chosen_state
  else if (chosen_keys == 0 && other_copy)
    print chosen " has no keys, and would erase the keys on " other_copy
}
