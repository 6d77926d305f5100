#!lua flags=no-writes,allow-cross-slot-keys
-- Called by: move.sh, on the master that gives slots away.
-- Changes:   nothing. It measures slots, from the last one down, until they fill a move.
--
-- ARGV is the first slot, the most keys and bytes in a move, the target's room in bytes, and the
-- position: the last slot, or else the words after `at` in the previous reply. The final reply is
-- `move SLOTS KEYS`. A move has at least one slot, unless that does not fit in the room.
local first, most_keys, most_bytes, room = unpack(ARGV, 1, 4)
local slot, cursor, slots, keys, bytes, buffer = unpack(ARGV, 5)
first, most_keys, most_bytes, room = first + 0, most_keys + 0, most_bytes + 0, room + 0
slot, slots, keys, bytes = slot + 0, tonumber(slots) or 0, tonumber(keys) or 0, tonumber(bytes) or 0
buffer = tonumber(buffer) or 0

local CALL_KEYS = 3000   -- they block the master for about ten milliseconds
local KEY_BYTES = 4096   -- this much data takes as long to measure as one more key
local PAGE_KEYS = 1000
local SAMPLES = 20000    -- the size of a larger key is estimated from its first elements
local KEY_OVERHEAD = 32  -- bytes in the tables of keys and of TTLs
local ALL_SLOTS = 16384
local LARGE_BYTES = 1e6  -- the buffer for a smaller key does not matter
local LENGTH = { list = 'LLEN', set = 'SCARD', zset = 'ZCARD', hash = 'HLEN', stream = 'XLEN' }
-- The target also holds a command as received, as arguments, for its AOF and for its replicas.
local COMMAND_COPIES = 4

-- The part of a key that travels in one command. Redis sends a short collection whole.
local function command_share(key)
  local kind = redis.call('TYPE', key).ok
  local length = LENGTH[kind] and redis.call(LENGTH[kind], key) or 1
  if length <= 512 and not redis.VALKEY_VERSION then return 1 end
  return math.min(1, (kind == 'stream' and 1 or 64) / length)
end

-- What the target needs for a moment, besides the key itself.
local function measure_buffer(key, usage)
  return usage < LARGE_BYTES and 0 or COMMAND_COPIES * usage * command_share(key)
end

-- The low 14 bits of a cursor are a slot, so a scan can begin at any. GETKEYSINSLOT has no pages.
-- Returns the next cursor, or nil at the end of the slot.
local function measure_page(count)
  local page_keys = math.min(count, PAGE_KEYS)
  local after, page = unpack(redis.call('SCAN', cursor or slot, 'COUNT', page_keys))
  local is_last = after == '0' or after % ALL_SLOTS ~= slot
  for _, key in ipairs(page) do
    if not is_last or redis.call('CLUSTER', 'KEYSLOT', key) == slot then
      local usage = redis.call('MEMORY', 'USAGE', key, 'SAMPLES', SAMPLES) or 0
      bytes, buffer = bytes + usage + KEY_OVERHEAD, math.max(buffer, measure_buffer(key, usage))
    end
  end
  return not is_last and after or nil
end

if cursor == '-' then cursor = nil end
local seen = 0
while slot >= first and seen < CALL_KEYS do
  local count, bytes_before = redis.call('CLUSTER', 'COUNTKEYSINSLOT', slot), bytes
  if slots > 0 and keys + count > most_keys then break end
  cursor = count > 0 and measure_page(count) or nil
  if bytes + buffer > room or slots > 0 and bytes > most_bytes then break end
  if not cursor then slot, slots, keys = slot - 1, slots + 1, keys + count end
  seen = seen + math.min(count, PAGE_KEYS) + (bytes - bytes_before) / KEY_BYTES
end
if seen < CALL_KEYS or slot < first then return string.format('move %d %d', slots, keys) end
return string.format('at %d %s %d %d %.0f %.0f', slot, cursor or '-', slots, keys, bytes, buffer)
