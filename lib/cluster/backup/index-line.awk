# Reads:  a master's reply to CLUSTER NODES.
# Takes:  start, the first words of the line.
# Prints: "START RANGE,RANGE...", or nothing if the master has no slots. A half-moved slot has
#         an entry such as [7->-ID]. It is no valid range, so write_index fails.

{
  flags = $3
  first_range = $9
}

flags ~ /myself/ && first_range != "" {
  line = start
  separator = " "
  for (column = 9; column <= NF; column++) {
    line = line separator $column
    separator = ","
  }
  print line
}
