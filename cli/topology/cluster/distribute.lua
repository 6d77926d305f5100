-- Called by: distribute.sh, on its private server, which has loaded one file of a backup. It
--            follows pieces.lua.
-- Changes:   with a user, copies a page of keys to the masters that own their slots.
--
-- ARGV is a SCAN cursor, the slots of the file, the targets as words of ADDRESS/SLOTS, the most
-- bytes in one value, a user and its password. The user is empty for a dry run.
-- Slots are written as 0-99,200.
--
-- The reply is the next cursor, a line `count POSITION KEYS BYTES` for each target, and a line
-- `large ADDRESS KEY` for each key that is left to large-key.lua, in hexadecimal. BYTES is an
-- estimate. Position 0 has the bytes of the keys that no target gets.
local cursor, file_slots, target_list, largest, user, password = unpack(ARGV)
-- Time stands still in a script, so a TTL ends later by as much as its page has taken so far.
local CALL_KEYS, CALL_BYTES = 20000, 20000000
local BATCH_KEYS, BATCH_BYTES = 1000, 1000000   -- MIGRATE sends a batch in one round trip
local LARGE_BYTES = 4000000
local KEY_OVERHEAD = 32                         -- bytes in the tables of keys and of TTLs
local TIMEOUT_MS = 120000

local function each_slot(slots, visit)
  for first, last in slots:gmatch('(%d+)%-?(%d*)') do
    for slot = tonumber(first), tonumber(last) or tonumber(first) do visit(slot) end
  end
end

-- A file may have keys outside its slots, left by a move. The owner's file has their true values.
local in_file, targets, target_of = {}, {}, {}
each_slot(file_slots, function(slot) in_file[slot] = true end)
for address, slots in target_list:gmatch('(%S+)/(%S+)') do
  local target = { address = address, keys = 0, bytes = 0, batch = {}, batch_bytes = 0 }
  targets[#targets + 1] = target
  each_slot(slots, function(slot) target_of[slot] = in_file[slot] and target end)
end

-- CLUSTER KEYSLOT needs cluster mode. A slot is the CRC-16/XMODEM of the hash tag, or of the key.
local band, bxor, lshift, rshift = bit.band, bit.bxor, bit.lshift, bit.rshift
local remainders = {}
for byte = 0, 255 do
  local crc = byte * 256
  for _ = 1, 8 do crc = band(crc >= 0x8000 and bxor(crc * 2, 0x1021) or crc * 2, 0xffff) end
  remainders[byte] = crc
end

local function slot_of(key)
  local open = key:find('{', 1, true)
  local close = open and key:find('}', open, true)
  if close and close > open + 1 then key = key:sub(open + 1, close - 1) end
  local crc = 0
  for index = 1, #key do
    crc = bxor(band(lshift(crc, 8), 0xffff), remainders[bxor(rshift(crc, 8), key:byte(index))])
  end
  return crc % 16384
end

local function send(target)
  if user ~= '' and #target.batch > 0 then
    call('MIGRATE', target.address, 6379, '', 0, TIMEOUT_MS, 'COPY', 'REPLACE',
      'AUTH2', user, password, 'KEYS', unpack(target.batch))
  end
  target.batch, target.batch_bytes = {}, 0
end

local function add_to_batch(target, key, bytes)
  target.batch[#target.batch + 1], target.batch_bytes = key, target.batch_bytes + bytes
  if #target.batch == BATCH_KEYS or target.batch_bytes > BATCH_BYTES then send(target) end
end

local reply, seen, seen_bytes, other_bytes = { '' }, 0, 0, 0
repeat
  local page = call('SCAN', cursor, 'COUNT', BATCH_KEYS)
  for _, key in ipairs(page[2]) do
    local target = target_of[slot_of(key)]
    local bytes = call('MEMORY', 'USAGE', key, 'SAMPLES', 0)
    if bytes and not target then
      other_bytes = other_bytes + bytes + KEY_OVERHEAD
    elseif bytes then
      target.keys, target.bytes = target.keys + 1, target.bytes + bytes + KEY_OVERHEAD
      seen_bytes = seen_bytes + bytes
      local kind = bytes > LARGE_BYTES and call('TYPE', key).ok
      if types[kind] then
        reply[#reply + 1] = 'large ' .. target.address .. ' ' .. to_hex(key)
      elseif kind and bytes > tonumber(largest) then
        return redis.error_reply(string.format(
          'TOOLARGE the %s has %.0f bytes, and a member can take at most %s at once',
          describe(kind, key), bytes, largest))
      else
        add_to_batch(target, key, bytes)
      end
    end
  end
  cursor, seen = page[1], seen + #page[2]
until cursor == '0' or seen >= CALL_KEYS or seen_bytes >= CALL_BYTES

reply[1] = cursor
for position, target in ipairs(targets) do
  send(target)
  reply[#reply + 1] = string.format('count %d %.0f %.0f', position, target.keys, target.bytes)
end
reply[#reply + 1] = string.format('count 0 0 %.0f', other_bytes)
return reply
