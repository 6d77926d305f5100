-- Called by: copy.sh, on both servers.
-- Changes:   nothing.
--
-- On the source it reads some keys, without a command that writes. ARGV is the SHA of this script,
-- and the position: `copy` or `compare`, the run id of the server, a database, a cursor, the number
-- of keys so far, and large keys that are not finished. The answer is a line with the position for
-- the next call, and then commands for the release: those of `copy` write the keys, and those of
-- `compare` run this script there.
--
-- On the release it compares keys. ARGV is the SHA, a database and the horizon of `digest`, and
-- then the name, type, expiry time and digest of each key on the source.
local call = redis.call
local size = 0        -- bytes that this call has read
local PART = 250000   -- bytes that a call reads: they block the source for a few milliseconds
local LARGE = 20000   -- elements

local function now()
  local clock = call('TIME')
  return clock[1] * 1000 + math.floor(clock[2] / 1000)
end

local function whole(number) return string.format('%.0f', number) end

local function append(list, values)
  for _, value in ipairs(values) do list[#list + 1] = value end
  return list
end

-- The pairs of an answer, by name.
local function named(list)
  local found = {}
  for index = 1, #list, 2 do found[list[index]] = list[index + 1] end
  return found
end

-- types.TYPE(key, at, count) reads about `count` elements from the position `at` on. It returns the
-- commands that write them, and the next position, or nil at the end.
local types = {}
function types.string(key) return { { 'SET', key, call('GET', key) } } end

function types.list(key, at, count)
  local values = call('LRANGE', key, at, at + count - 1)
  return { append({ 'RPUSH', key }, values) }, #values == count and whole(at + count) or nil
end

local function scanned(scan, write)
  return function(key, at, count)
    local after, values = unpack(call(scan, key, at, 'COUNT', count))
    return { append({ write, key }, values) }, after ~= '0' and after or nil
  end
end
types.set = scanned('SSCAN', 'SADD')

function types.zset(key, at, count)
  local commands, after = scanned('ZSCAN', 'ZADD')(key, at, count)
  local add = commands[1]
  for index = 3, #add, 2 do   -- versions write the digits of a score differently
    add[index], add[index + 1] = string.format('%.17g', tonumber(add[index + 1])), add[index]
  end
  return commands, after
end

function types.hash(key, at, count)
  local commands, after = scanned('HSCAN', 'HSET')(key, at, count)
  local set = commands[1]
  for first = 3, #set, 2000 do
    local fields = {}
    for index = first, math.min(first + 1999, #set), 2 do fields[#fields + 1] = set[index] end
    local times = redis.pcall('HPEXPIRETIME', key, 'FIELDS', #fields, unpack(fields))
    if times.err then break end   -- before Redis 7.4 and Valkey 9.0, fields do not expire
    for index, time in ipairs(times) do
      if time ~= -1 then   -- -2: it has just expired
        local at = whole(math.max(time, 1))
        commands[#commands + 1] = { 'HPEXPIREAT', key, at, 'FIELDS', '1', fields[index] }
      end
    end
  end
  return commands, after
end

function types.stream(key, at, count)
  -- The group creates the stream, which may have no entries.
  local commands = at ~= '0' and {}
    or { { 'XGROUP', 'CREATE', key, '-', '0', 'MKSTREAM' }, { 'XGROUP', 'DESTROY', key, '-' } }
  local answer = call('XREAD', 'COUNT', count, 'STREAMS', key, at)
  local entries = answer and answer[1][2] or {}
  for _, entry in ipairs(entries) do
    commands[#commands + 1] = append({ 'XADD', key, entry[1] }, entry[2])
  end
  if #entries == count then return commands, entries[count][1] end
  -- Servers before Redis 7.0 have no counters.
  local stream = named(call('XINFO', 'STREAM', key))
  local added, deleted = stream['entries-added'], stream['max-deleted-entry-id']
  commands[#commands + 1] = append({ 'XSETID', key, stream['last-generated-id'] },
    added and { 'ENTRIESADDED', whole(added), 'MAXDELETEDID', deleted } or {})
  for _, each in ipairs(call('XINFO', 'GROUPS', key)) do
    local group = named(each)
    local read = group['entries-read']
    commands[#commands + 1] = append(
      { 'XGROUP', 'CREATE', key, group.name, group['last-delivered-id'] },
      read and { 'ENTRIESREAD', whole(read) } or {})
    for _, consumer in ipairs(call('XINFO', 'CONSUMERS', key, group.name)) do
      local name = named(consumer).name
      commands[#commands + 1] = { 'XGROUP', 'CREATECONSUMER', key, group.name, name }
    end
    for _, pending in ipairs(call('XPENDING', key, group.name, '-', '+', group.pending + 1)) do
      local id, consumer, _, deliveries = unpack(pending)
      if #call('XRANGE', key, id, id) > 0 then   -- else the entry was deleted
        commands[#commands + 1] = {
          'XCLAIM', key, group.name, consumer, '0', id,
          'RETRYCOUNT', whole(deliveries), 'FORCE', 'JUSTID',
        }
      end
    end
  end
  return commands
end

-- The type of a key, and when it expires; 0: never.
local function read_type(key)
  local left = call('PTTL', key)   -- 0 in the last millisecond of a key
  -- Servers before Redis 7.0 don't know PEXPIRETIME.
  local expires = left >= 0 and (tonumber(redis.pcall('PEXPIRETIME', key)) or now() + left) or 0
  return call('TYPE', key).ok, expires
end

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

-- The same data has the same digest on every version. For a large key it is only the number of
-- elements. For a type of a module it is always 0. It is FLEETING for a hash that cannot be
-- compared because its fields expire.
local FLEETING = 'fleeting'
local function digest(key, kind, database, horizon)
  local counts = { list = 'LLEN', set = 'SCARD', hash = 'HLEN', zset = 'ZCARD', stream = 'XLEN' }
  local count = counts[kind]
  local elements, sum = count and call(count, key) or 0, 0
  if elements > LARGE then
    return kind == 'hash' and fields_expire(database) and FLEETING or elements .. ' elements'
  end
  local commands = types[kind] and types[kind](key, '0', LARGE + 1) or {}
  if kind == 'hash' then
    commands = lasting_fields(commands, horizon)
    if #commands[1] == 2 then return FLEETING end
  end
  for _, command in ipairs(commands) do
    -- An older source has no stream counters to compare.
    local kept = ({ XSETID = 3, XGROUP = 5 })[command[1]]
    if kept then command = { unpack(command, 1, math.min(kept, #command)) } end
    -- The order of these elements means nothing, and servers differ in it.
    local together = ({ SADD = 1, HSET = 2, ZADD = 2 })[command[1]]
    for index = together and 3 or 1, together and #command or 1, together or 1 do
      local part = together and { command[index], together == 2 and command[index + 1] } or command
      local packed = cmsgpack.pack(part)
      size = size + #packed
      sum = (sum + tonumber(redis.sha1hex(packed):sub(1, 12), 16)) % 2 ^ 48
    end
  end
  return whole(sum)
end

-- --- on the release ---
if #ARGV > 2 then
  local different = {}
  for index = 4, #ARGV, 4 do
    local key, kind, expires, theirs = unpack(ARGV, index, index + 3)
    local our_kind, our_expires = read_type(key)
    local expired = our_kind == 'none' and tonumber(expires) > 0 and tonumber(expires) <= now()
    local what = our_kind ~= kind and 'type here: ' .. our_kind
      or digest(key, kind, ARGV[2], tonumber(ARGV[3])) ~= theirs and 'value'
      or math.abs(our_expires - expires) > 5000 and 'expiry time'
    if what and not expired and theirs ~= FLEETING then
      local name = key:gsub('[%c"\\\127-\255]', function(byte)
        return string.format('\\x%02x', byte:byte())
      end)
      different[#different + 1] = kind .. ' "' .. name .. '" (' .. what .. ')'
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

-- The answer is in the protocol of the servers, because keys and values may have any bytes.
local answer, later = { '' }, {}
local function write(command)
  answer[#answer + 1] = '*' .. #command .. '\r\n'
  for _, argument in ipairs(command) do
    answer[#answer + 1] = '$' .. #argument .. '\r\n' .. argument .. '\r\n'
    size = size + #argument + 10
  end
end

-- Copies a key from a position on. The next call copies the rest of a large key.
local function copy(key, at)
  local kind, expires = read_type(key)
  local commands
  -- A large key may expire when only a part of it has been copied, without its TTL.
  if at == '0' or kind == 'none' then write({ 'UNLINK', key }) end
  if not types[kind] and kind ~= 'none' then
    -- A type of a module. If the release can't read it, the comparison names the key.
    write({ 'EVAL', "redis.pcall('RESTORE', KEYS[1], 0, ARGV[1])", '1', key, call('DUMP', key) })
  end
  while at and types[kind] and size < PART do
    commands, at = types[kind](key, at, 1000)
    for _, command in ipairs(commands) do
      if #command > 2 then write(command) end
    end
  end
  if at and types[kind] then
    local hex = key:gsub('.', function(byte) return string.format('%02x', byte:byte()) end)
    later[#later + 1] = ' ' .. at .. '/' .. hex
  elseif expires > 0 then
    write({ 'PEXPIREAT', key, whole(expires) })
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
  copy(key:gsub('%x%x', function(digits) return string.char(tonumber(digits, 16)) end), at)
end
local horizon = now() + 60000
while cursor ~= 'end' and size < PART do
  local page = call('SCAN', cursor, 'COUNT', 10)
  local compare = { 'EVALSHA', sha, '0', sha, database, whole(horizon) }
  for _, key in ipairs(page[2]) do
    if task == 'compare' then
      local kind, expires = read_type(key)
      append(compare, { key, kind, whole(expires), digest(key, kind, database, horizon) })
    else
      copy(key, '0')
    end
  end
  if #compare > 6 then write(compare) end
  cursor, count = page[1] == '0' and 'end' or page[1], count + #page[2]
end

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
