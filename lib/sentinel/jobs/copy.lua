-- Called by: copy.sh, on both servers, after pieces.lua.
-- Changes:   nothing.
--
-- On the source it reads some keys, without a command that writes. ARGV is the SHA of this script,
-- the position, and the release's largest value in bytes. A position has `copy` or `compare`, the
-- run id of the server, a database, a cursor, the number of keys so far, and large keys that are
-- not finished. The answer is a line with the position for the next call, and then commands for the
-- release: those of `copy` write the keys, and those of `compare` run this script there.
--
-- On the release it compares keys. ARGV is the SHA, a database and the horizon of `digest`, and
-- then the name, type, expiry time and digest of each key on the source.
local LARGE_ELEMENTS, LARGE_BYTES = 20000, 8000000

-- Whether any hash in the current database has fields that expire.
local function fields_expire(database)
  local line = call('INFO', 'keyspace'):match('db' .. database .. ':[^\n]*') or ''
  return line:find('subexpiry=[1-9]') or line:find('volatile_items=[1-9]')
end

-- The commands that write a hash, without the fields that expire before the horizon: those may be
-- gone from one server by the time that the other is read.
local function lasting_fields(commands, horizon)
  local fleeting, lasting = {}, { { 'HSET', commands[1][2] } }
  for index = 2, #commands do
    local command = commands[index]
    if tonumber(command[3]) < horizon then fleeting[command[6]] = true
    else lasting[#lasting + 1] = command end
  end
  for index = 3, #commands[1], 2 do
    local field, value = commands[1][index], commands[1][index + 1]
    if not fleeting[field] then append(lasting[1], { field, value }) end
  end
  return lasting
end

-- Only the source decides this, because versions differ in their use of memory.
local function is_large(key, kind)
  if not COUNTS[kind] then return false end
  if call(COUNTS[kind], key) > LARGE_ELEMENTS then return true end
  local bytes = redis.pcall('MEMORY', 'USAGE', key, 'SAMPLES', 0)   -- a provider may forbid it
  return (tonumber(bytes) or 0) > LARGE_BYTES
end

local function hash_command(command)
  -- An older source has no stream counters to compare, and idle times keep growing.
  local kept = ({ XSETID = 3, XGROUP = 5, XCLAIM = 8 })[command[1]]
  if kept then command = { unpack(command, 1, math.min(kept, #command)) } end
  -- The order of these elements means nothing, and servers differ in it.
  local together, sum = ({ SADD = 1, HSET = 2, ZADD = 2 })[command[1]], 0
  for index = together and 3 or 1, together and #command or 1, together or 1 do
    local part = together and { command[index], together == 2 and command[index + 1] } or command
    local packed = cmsgpack.pack(part)
    size = size + #packed
    sum = (sum + tonumber(redis.sha1hex(packed):sub(1, 12), 16)) % 2 ^ 48
  end
  return sum
end

-- The same data has the same digest on every version. For a large key it is only the number of
-- elements. For a type of a module it is always 0. It is FLEETING for a hash that cannot be
-- compared because its fields expire.
local FLEETING = 'fleeting'
local function digest(key, kind, large, database, horizon)
  if large then
    if kind == 'hash' and fields_expire(database) then return FLEETING end
    return call(COUNTS[kind], key) .. ' elements'
  end
  local at, sum = types[kind] and '0', 0
  while at do
    local commands
    commands, at = types[kind](key, at, LARGE_ELEMENTS + 1)
    if kind == 'hash' then
      commands, at = lasting_fields(commands, horizon), nil
      if #commands[1] == 2 then return FLEETING end
    end
    for _, command in ipairs(commands) do sum = (sum + hash_command(command)) % 2 ^ 48 end
  end
  return whole(sum)
end

-- --- on the release ---
if #ARGV > 3 then
  local different = {}
  for index = 4, #ARGV, 4 do
    local key, kind, expires, theirs = unpack(ARGV, index, index + 3)
    local our_kind, our_expires = read_type(key)
    local expired = our_kind == 'none' and tonumber(expires) > 0 and tonumber(expires) <= now()
    local large = theirs == FLEETING or theirs:find(' elements')
    local what = our_kind ~= kind and 'type here: ' .. our_kind
      or digest(key, kind, large, ARGV[2], tonumber(ARGV[3])) ~= theirs and 'value'
      or math.abs(our_expires - expires) > 5000 and 'expiry time'
    if what and not expired and theirs ~= FLEETING then
      different[#different + 1] = describe(kind, key) .. ' (' .. what .. ')'
    end
  end
  if #different == 0 then return end
  local names = table.concat(different, ', ')
  return redis.error_reply('DIFFERENT in database ' .. ARGV[2] .. ': ' .. names)
end

-- --- on the source ---
local sha, task, run_id, database, cursor, count, unfinished =
  ARGV[1], ARGV[2]:match('(%S+) (%S+) (%S+) (%S+) (%S+)(.*)')
if call('INFO', 'server'):match('run_id:(%x+)') ~= run_id then
  return redis.error_reply('ERR the source has restarted, or several servers share its address')
end

-- Copies a key from a position on. The next call copies the rest of a large key.
local largest, later, too_large = tonumber(ARGV[3]), {}, nil
local function copy(key, at)
  local rest, kind, expires = write_key(key, at, PAGE_BYTES)
  if rest then later[#later + 1] = ' ' .. rest .. '/' .. to_hex(key) end
  if not types[kind] and kind ~= 'none' then
    -- A type of a module. If the release can't read it, the comparison names the key.
    local restore = "redis.pcall('RESTORE', KEYS[1], ARGV[1], ARGV[2], 'ABSTTL')"
    write({ 'EVAL', restore, '1', key, whole(expires), call('DUMP', key) })
  end
  local bytes = kind == 'string' and call('STRLEN', key) or longest
  if bytes > largest and not too_large then
    too_large = string.format(
      'TOOLARGE the %s in database %s has a value of %.0f bytes, and the release takes %.0f',
      describe(kind, key), database, bytes, largest)
  end
end

if task == 'copy' then
  write({ 'SELECT', '0' })
  -- All keys before this position have arrived.
  write({ 'SET', 'cdk8s-redis-ha:copy', ARGV[2], 'EX', '86400' })
end
write({ 'SELECT', database })
call('SELECT', database)
for at, key in unfinished:gmatch(' (%S+)/(%x*)') do
  copy(from_hex(key), at)
end
local horizon = now() + 60000
while cursor ~= 'end' and size < PAGE_BYTES do
  local page = call('SCAN', cursor, 'COUNT', 10)
  local compare = { 'EVALSHA', sha, '0', sha, database, whole(horizon) }
  for _, key in ipairs(page[2]) do
    if task == 'compare' then
      local kind, expires = read_type(key)
      local ours = digest(key, kind, is_large(key, kind), database, horizon)
      append(compare, { key, kind, whole(expires), ours })
    else
      copy(key, '0')
    end
  end
  if #compare > 6 then write(compare) end
  cursor, count = page[1] == '0' and 'end' or page[1], count + #page[2]
end
if too_large then return redis.error_reply(too_large) end

if cursor == 'end' and #later == 0 then
  local last = tonumber(database)
  database, cursor = 'end', '0'
  for number in call('INFO', 'keyspace'):gmatch('db(%d+):') do
    if database == 'end' and tonumber(number) > last then database = number end
  end
end
local position = table.concat({ task, run_id, database, cursor, count }, ' ')
answer[1] = position .. table.concat(later) .. '\n'
return table.concat(answer)
