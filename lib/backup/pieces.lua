-- Begins:    the scripts that copy keys: copy.lua, and the command line's two for a restore.
-- Changes:   nothing. It reads a key in pieces, and answers with the commands that write them. DUMP
--            and MIGRATE would hold all of a key several times over, and block both servers.
local call = redis.call
local size = 0             -- bytes that this call has read
local PAGE_BYTES = 250000  -- one read blocks the server for a few milliseconds
local PAGE_ELEMENTS = 16   -- few, because small elements may be followed by large ones
local POSITION_FIELD_BYTES = 1000   -- a position must fit in a program's argument

local function now()
  local clock = call('TIME')
  return clock[1] * 1000 + math.floor(clock[2] / 1000)
end

local function whole(number) return string.format('%.0f', number) end

local function append(list, values)
  for _, value in ipairs(values) do list[#list + 1] = value end
  return list
end

local function from_hex(digits)
  return (digits:gsub('%x%x', function(pair) return string.char(tonumber(pair, 16)) end))
end

local function to_hex(key)
  return (key:gsub('.', function(byte) return string.format('%02x', byte:byte()) end))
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
function types.string(key, at)
  local length, first = call('STRLEN', key), tonumber(at)
  if length <= PAGE_BYTES then return { { 'SET', key, call('GET', key) } } end
  local after = first + PAGE_BYTES
  -- The last byte comes first: a string that grows is allocated with room to spare.
  local commands = first > 0 and {} or { { 'SETRANGE', key, whole(length - 1), '0' } }
  commands[#commands + 1] = { 'SETRANGE', key, at, call('GETRANGE', key, at, whole(after - 1)) }
  return commands, after < length and whole(after) or nil
end

function types.list(key, at, count)
  local values = call('LRANGE', key, at, at + count - 1)
  return { append({ 'RPUSH', key }, values) }, #values == count and whole(at + count) or nil
end

function types.set(key, at, count)
  local after, members = unpack(call('SSCAN', key, at, 'COUNT', count))
  return { append({ 'SADD', key }, members) }, after ~= '0' and after or nil
end

function types.zset(key, at, count)
  local values, add = call('ZRANGE', key, at, at + count - 1, 'WITHSCORES'), { 'ZADD', key }
  for index = 1, #values, 2 do   -- versions write the digits of a score differently
    append(add, { string.format('%.17g', tonumber(values[index + 1])), values[index] })
  end
  return { add }, #values == 2 * count and whole(at + count) or nil
end

-- Returns fields and values in turn, and the next position. A scan can return many more fields than
-- it was asked for. So the position is a cursor, and then `+FIELD` for each that is still to read.
local function read_fields(key, at, count)
  local after, fields = at:match('%d+'), {}
  for field in at:gmatch('%+(%x*)') do fields[#fields + 1] = from_hex(field) end
  if #fields == 0 then
    local page = redis.pcall('HSCAN', key, after, 'COUNT', count, 'NOVALUES')
    if page.err then   -- before Redis 7.4 and Valkey 8.0
      page = call('HSCAN', key, after, 'COUNT', count)
      return page[2], page[1]
    end
    after, fields = unpack(page)
  end
  local values, bytes = {}, 0
  for index, field in ipairs(fields) do
    if index > count and bytes > PAGE_BYTES and #field < POSITION_FIELD_BYTES then
      after = after .. '+' .. to_hex(field)
    else
      local value = call('HGET', key, field)   -- false if it has just expired
      if value then append(values, { field, value }) end
      bytes = bytes + #(value or '')
    end
  end
  return values, after
end

function types.hash(key, at, count)
  local values, after = read_fields(key, at, count)
  local set = append({ 'HSET', key }, values)
  local commands = { set }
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
  return commands, after ~= '0' and after or nil
end

-- The pending entries of a stream's groups. The position is `GROUP,ID`, with the group's number.
local function read_pending(key, number, first, count)
  local group = call('XINFO', 'GROUPS', key)[number]
  if not group then return {} end
  local name, commands = named(group).name, {}
  for index, pending in ipairs(call('XPENDING', key, name, first, '+', count + 1)) do
    local id, consumer, idle, deliveries = unpack(pending)
    if index > count then return commands, number .. ',' .. id end
    if #call('XRANGE', key, id, id) > 0 then   -- else the entry was deleted
      commands[#commands + 1] = {
        'XCLAIM', key, name, consumer, '0', id,
        'RETRYCOUNT', whole(deliveries), 'FORCE', 'JUSTID', 'IDLE', whole(idle),
      }
    end
  end
  return commands, number + 1 .. ',-'
end

function types.stream(key, at, count)
  local number, first = at:match('(%d+),(.+)')
  if number then return read_pending(key, tonumber(number), first, count) end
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
  end
  return commands, '1,-'
end

-- The type of a key, and when it expires; 0: never.
local function read_type(key)
  local left = call('PTTL', key)   -- 0 in the last millisecond of a key
  -- Servers before Redis 7.0 don't know PEXPIRETIME.
  local expires = left >= 0 and (tonumber(redis.pcall('PEXPIRETIME', key)) or now() + left) or 0
  return call('TYPE', key).ok, expires
end

-- The answer is in the protocol of the servers, because keys and values may have any bytes. Its
-- first line is left to the caller.
local answer = { '' }
local longest = 0 -- bytes in the longest argument
local function write(command)
  answer[#answer + 1] = '*' .. #command .. '\r\n'
  for _, argument in ipairs(command) do
    local last = #answer
    answer[last + 1], answer[last + 2] = '$' .. #argument .. '\r\n', argument
    answer[last + 3] = '\r\n'
    size, longest = size + #argument + 10, math.max(longest, #argument)
  end
end

local COUNTS = { list = 'LLEN', set = 'SCARD', hash = 'HLEN', zset = 'ZCARD', stream = 'XLEN' }

-- The most elements to read at once: a page's worth of those of average size.
local function count_page_elements(key, kind)
  local length = COUNTS[kind] and call(COUNTS[kind], key) or 1
  -- Each LRANGE walks to its index, so a list of many millions needs larger pages.
  local most = math.max(PAGE_ELEMENTS, kind == 'list' and math.floor(length / 250000) or 0)
  local bytes = redis.pcall('MEMORY', 'USAGE', key, 'SAMPLES', 200)   -- a provider may forbid it
  return math.max(1, math.min(most, math.ceil(PAGE_BYTES * length / (tonumber(bytes) or 1))))
end

-- Writes a key from a position on, until this call has read `most` bytes. Returns the position of
-- the rest, or nil. A key of a module's type is left to the caller.
local function write_key(key, at, most)
  local kind, expires = read_type(key)
  -- A large key may expire when only a part of it has been copied, without its TTL.
  if at == '0' or kind == 'none' then write({ 'UNLINK', key }) end
  if not types[kind] then return nil, kind, expires end
  -- The size of the elements shows only once they have been read, so the pages start small.
  local count, most_elements = 1, nil
  while at and size < most do
    local before, commands = size, nil
    commands, at = types[kind](key, at, count)
    for _, command in ipairs(commands) do
      if #command > 2 then write(command) end
    end
    if not at then break end
    most_elements = most_elements or count_page_elements(key, kind)
    count = math.min(count * 8, most_elements, math.ceil(count * PAGE_BYTES / (size - before + 1)))
  end
  if not at and expires > 0 then write({ 'PEXPIREAT', key, whole(expires) }) end
  return at, kind, expires
end

-- For a message: `list "jobs"`.
local function describe(kind, key)
  local name = key:gsub('[%c"\\\127-\255]', function(byte) return '\\x' .. to_hex(byte) end)
  return kind .. ' "' .. name .. '"'
end
