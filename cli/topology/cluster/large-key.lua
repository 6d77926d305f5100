-- Called by: distribute.sh, on its private server, after pieces.lua.
-- Changes:   nothing.
--
-- ARGV is a key in hexadecimal, a position in it (0 at first), and the most bytes in one element.
-- The answer is a line with the next position, `at POSITION` or `at end`, and then the commands
-- that write this piece. It is one string, or with a large element, a list of strings to join.
local PIECE_BYTES = 2000000

local key, largest = from_hex(ARGV[1]), tonumber(ARGV[3])
collectgarbage()   -- the server would keep the copies of many earlier pieces
local rest, kind = write_key(key, ARGV[2], PIECE_BYTES)
-- SSCAN returns a random number of members, so a page could fit in `check` but not in `replace`.
if kind == 'set' then largest = math.floor(largest / 32) end
if longest > largest then
  return redis.error_reply(string.format(
    'TOOLARGE the %s has an element of %.0f bytes, and a member can take at most %.0f at once',
    describe(kind, key), longest, largest))
end
answer[1] = 'at ' .. (rest or 'end') .. '\n'
-- Joining the parts here would copy a large element twice more.
return longest > PAGE_BYTES and answer or table.concat(answer)
