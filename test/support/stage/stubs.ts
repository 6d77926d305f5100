// The shell functions that stand in for the servers and the clock. They use only shell builtins,
// because starting programs is what makes these tests slow.

import { Info } from './info';
import { type ChangingReply, NOW, type Replies, type Reply } from './scene';

const PROGRAMS = `
CLI=cli SERVER=server
record() { printf '%s\\n' "$*" >> /run/trace; }
is_traced() {
  local traced
  while read -r traced; do
    case $traced in "$1"*) return 0 ;; esac
  done < /run/trace
  return 1
}
server() { record server; }
sh() { record sh "$@"; }
kill() { wait; }
timeout() { shift; "$@"; }
now() { local count; read -r count < /run/sleeps; echo $((${NOW} + 10 * count)); }
uptime_ms() { local count; read -r count < /run/sleeps; echo $((100 * count)); }
sleep() {
  local count
  [ "$1" != forever ] || exit
  record sleep "$1"
  read -r count < /run/sleeps
  echo $((count + 1)) 1<> /run/sleeps # without emptying the file, which others may be reading
  [ "$count" -lt "$SLEEPS" ] || { command kill -9 $$; exit; }
}
cli() {
  local host=self port='' line status=0 is_idle=yes
  while true; do
    case \${1-} in
      -h) [ "$2" = 127.0.0.1 ] || host=$2; shift ;;
      -p) [ "$2" = 6379 ] || port=:$2; shift ;;
      -s) host=private; shift ;;
      --user | --cert | --key | -D | -r | -i) shift ;;
      -X) cat > /dev/null; shift ;;
      --csv) ;;
      -x) cat > /dev/null ;;
      --pipe) status=1 ;; # as after an error reply, or when the server exits
      *) break ;;
    esac
    shift
  done
  [ $# = 0 ] || { answer_command "$host$port" "$*"; return; }
  while read -r line; do
    is_idle=no
    answer_command "$host$port" "$line" || return
  done
  [ "$is_idle $status" != 'yes 0' ] || { answer_connection "$host$port"; return; }
  return "$status"
}
# answer_connection ADDRESS: the CLI prints nothing unless it fails.
answer_connection() {
  local answer
  answer=$(reply "$1 connect") || return
  [ "$answer" = OK ] || echo "$answer"
}
# answer_command ADDRESS COMMAND
answer_command() {
  printf '%s\\0' "$2" >> /run/commands
  reply "$1 $2"
}
# answer_section REQUEST SECTION LINE...: if the request is for that section, or for all.
answer_section() {
  case "$1 " in
    *' INFO ' | *" $2 "*) shift 2; printf '%s\\r\\n' "$@" ;;
  esac
}`;

/** Shell code that replaces the programs, and answers commands with these replies. */
export function writeStubs(replies: Replies): string {
  const cases = Object.entries(replies).map(([pattern, reply]) => {
    const glob = `${pattern.split('*').map(quote).join('*')}*`;
    return `${glob}) ${answer(pattern, reply)} ;;`;
  });
  return `${PROGRAMS}
reply() {
  record "$1"
  case $1 in
    ${cases.join('\n')}
    *) echo OK ;;
  esac
}`;
}

/** Also notes that the reply was used. One that changes counts only once it has changed. */
function answer(pattern: string, reply: Reply | ChangingReply): string {
  const noteUse = `echo ${quote(pattern)} >> /run/used`;
  if (!isChanging(reply)) return `${noteUse}; ${print(reply)}`;
  const { first, after, later } = reply;
  return `if is_traced ${quote(after)}; then ${noteUse}; ${print(later)}; else ${print(first)}; fi`;
}

function isChanging(reply: Reply | ChangingReply): reply is ChangingReply {
  return typeof reply === 'object' && reply !== null && 'after' in reply;
}

function print(reply: Reply): string {
  if (reply === null) return 'return 124'; // as timeout(1) does
  if (reply instanceof Info) return printInfo(reply);
  return `echo ${quote(reply)}`;
}

function printInfo({ sections }: Info): string {
  const calls = Object.entries(sections).map(([name, lines]) => {
    const words = lines.map(quote).join(' ');
    return `answer_section "$1" ${name} ${words}`;
  });
  return calls.join('; ');
}

function quote(text: string): string {
  const escaped = text.replaceAll("'", "'\\''");
  return `'${escaped}'`;
}
