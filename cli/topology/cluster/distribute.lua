-- Called by: distribute.sh, on its private server, which has loaded one file of a backup.
-- Changes:   with a user, copies a page of keys to the masters that own their slots.
--
-- ARGV is a SCAN cursor, the slots of the file, the targets as words of ADDRESS/SLOTS, and
-- optionally a user and a password. Slots are written as 0-99,200. The reply is the next cursor,
-- and then a line for each target: its position, the number of its keys, and their memory.
local cursor, file_slots, target_list, user, password = unpack(ARGV)
-- Time stands still in a script, so a TTL ends later by as much as its page has taken so far.
local PAGE_KEYS, PAGE_BYTES = 20000, 20000000
local BATCH_KEYS, BATCH_BYTES = 1000, 1000000   -- MIGRATE sends a batch in one round trip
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
  local target = { address = address, keys = 0, bytes = 0, batch = {}, sent_bytes = 0 }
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
  if user and #target.batch > 0 then
    redis.call('MIGRATE', target.address, 6379, '', 0, TIMEOUT_MS, 'COPY', 'REPLACE',
      'AUTH2', user, password, 'KEYS', unpack(target.batch))
  end
  target.batch, target.sent_bytes = {}, target.bytes
end

local seen, seen_bytes = 0, 0
repeat
  local page = redis.call('SCAN', cursor, 'COUNT', BATCH_KEYS)
  for _, key in ipairs(page[2]) do
    local target = target_of[slot_of(key)]
    local bytes = target and redis.call('MEMORY', 'USAGE', key, 'SAMPLES', 0)
    if bytes then
      target.keys, target.bytes = target.keys + 1, target.bytes + bytes + KEY_OVERHEAD
      target.batch[#target.batch + 1], seen_bytes = key, seen_bytes + bytes
      if #target.batch == BATCH_KEYS or target.bytes - target.sent_bytes > BATCH_BYTES then
        send(target)
      end
    end
  end
  cursor, seen = page[1], seen + #page[2]
until cursor == '0' or seen >= PAGE_KEYS or seen_bytes >= PAGE_BYTES

local reply = { cursor }
for position, target in ipairs(targets) do
  send(target)
  reply[position + 1] = string.format('%d %.0f %.0f', position, target.keys, target.bytes)
end
return reply
