# Sourced by: verify.sh, if the release has Sentinels.
# Changes:    nothing.

# check_sentinels MASTER
check_sentinels() {
  local member
  for member in $MEMBERS; do
    check "Sentinel at $member reports the master" "$1 " master_named_by "$member"
    check "Sentinel at $member has a quorum for failover" 'OK *' \
      redis "$member" -p 26379 SENTINEL CKQUORUM "$MASTER_NAME"
  done
  check 'ask Sentinel through the client Service' "$1 " master_named_by "$CLIENT_SERVICE"
}
