import { BackupStore, ExternalRedis, type RedisProps } from '../../../lib';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { render } from '../../support';
import { POD_FILES } from '../../support/scripts';
import {
  EMPTY,
  filesOf,
  HELD_BACK,
  master,
  type Reply,
  replica,
  sentScript,
  stage,
  TRACED_DISK,
  unlinked,
  WITH_DATA,
  when,
} from '../../support/stage';

// What backups, restores, copies and migrations refuse to do. See support/stage/.

const filesWith = (props: RedisProps) => filesOf(render(props).objects);
const NAMED = 'SENTINEL GET-MASTER-ADDR';
const MONITORED = { before: 'mkdir sentinel; echo sentinel monitor > sentinel/sentinel.conf' };
const from = ExternalRedis.server({ host: 'source' });

describe('backup and restore:', () => {
  const to = BackupStore.volume('backups');
  const files = filesWith({ backup: { schedule: '@daily', to }, restore: { from: to } });
  const replies = { [`* ${NAMED}`]: 'self', '* PING': 'PONG', 'private INFO': replica() };

  stage(files, 'backup.sh', {
    env: { SYNC_TIMEOUT_SECONDS: '60' },
    replies: { ...replies, 'private EXISTS': '0', 'self INFO': master(), '* INFO': replica() },
  })
    .does('stops counting as a replica before it saves', ['private REPLICAOF', 'private SAVE'])
    .does(
      "skips a replaced master's replica",
      ['*copying third'],
      when('peer INFO', replica({ master_host: 'old', slave_repl_offset: 200 })),
    )
    .does('opens no port', ['port 0'], {
      finally: 'grep ^port /run/redis/private.conf | tail -n 1',
    })
    .unless('passes a file on', ['exit 0'], {
      'saving fails': when('private SAVE', 'ERR'),
      'the file lacks keys': when('private INFO', {
        first: replica(),
        after: 'private PING',
        later: replica({ db0: 'keys=4' }),
      }),
    });

  stage({ ...files, ...sentScript('dump.sh') }, 'dump.sh', {
    before: 'echo old > dump.rdb; echo new > next',
    // The snapshot ends while the script waits.
    stubs: 'SERVER=valkey-server; sleep() { record sleep; mv /data/next /data/dump.rdb; }',
    replies: {
      'self BGSAVE': 'Background saving started',
      'self INFO': {
        first: master({ rdb_bgsave_in_progress: 1 }),
        after: 'sleep',
        later: master(),
      },
      'self CONFIG GET save': 'save\n900 1',
    },
  })
    .does("keeps the release's own snapshot", ['new', 'file /data/dump.rdb'])
    .unless('prints a snapshot', ['exit 0'], {
      'it is an old one': when('self INFO', master()),
      'it does not know whose file it would replace': when('self CONFIG GET save', null),
    });

  const old = 'shop.redis.abcdef01.2026-01-01T00-00-00Z.100-keys.rdb';
  const store = `${files['store.sh']}
    . /etc/redis/library.sh
    rclone() {
      case $1 in
        copyto) basename "$4" > /backup/uploaded ;;
        lsf) [ -n "\${HIDES_UPLOAD-}" ] || cat /backup/uploaded 2> /dev/null ;;
      esac
      reply "rclone $*"
    }
    sync() { reply sync; }
    sha256sum() { echo abcdef01; }`;
  const dumped = (keys: number, ca = 'ca') =>
    `echo ${keys} 0 | tee /backup/dump.rdb > /backup/loaded
    mkdir /run/cluster; printf '${ca}' > /run/cluster/ca.crt`;
  stage({ ...files, 'store.sh': store }, 'upload.sh', {
    env: { NAMESPACE: 'shop', RELEASE: 'redis', STORE: '/data', RETENTION: '1' },
    before: dumped(100),
    replies: { 'rclone lsf': old },
  })
    .does('reports a size above 4 GiB', ['*"bytes":4294967301,'], {
      before: `${dumped(100)}; truncate -s 4294967301 /backup/dump.rdb`,
      stubs: 'wc() { echo 5; }', // BusyBox may count in 32 bits
    })
    .unless('stores a file', ['rclone copyto'], {
      'its cluster is unknown': { before: dumped(100, '') },
      'it cannot compare it with the last': when('rclone lsf', null),
    })
    .unless('reports success', ['exit 0'], {
      'the next listing lacks the file': { env: { HIDES_UPLOAD: 'yes' } },
    })
    .unless('deletes the old backup', [`rclone deletefile /data/${old}`], {
      'the next listing lacks the new one': { env: { HIDES_UPLOAD: 'yes' } },
      'the upload fails': when('rclone copyto', null),
      'the new one is not on disk': when('sync', null),
      'the new one has the same name': {
        stubs: 'date() { [ "$1" = -u ] && echo 2026-01-01T00-00-00Z || now; }',
      },
      "only the release's name accepts a loss": {
        before: dumped(1),
        env: { RELEASE: 'accept-fewer-keys', POD_NAME: 'accept-fewer-keys-backup-1' },
        ...when('rclone lsf', old.replace('redis', 'accept-fewer-keys')),
      },
    });

  stage(files, 'restore.sh', {
    before: 'touch /backup/name',
    replies: { 'private INFO stats': 'sync_full:1', ...replies, 'self INFO': master() },
  }).unless('reports success', ['exit 0'], {
    'no member has fetched the backup': when('private INFO stats', 'sync_full:0'),
    'its server does not say so': when('private INFO stats', null),
  });

  const waiting = unlinked({ ...HELD_BACK, ...EMPTY });
  stage(files, 'init-from-backup.sh', {
    env: { RESTORE: 'job' },
    stubs: `${TRACED_DISK}; server() { mkdir -p appendonlydir; touch appendonlydir/base; }`,
    replies: { ...replies, '* INFO': waiting },
    sleeps: 0,
  })
    .unless('fetches the backup', ['private REPLICAOF'], {
      'its disk has data': { before: WITH_DATA },
      'the previous pod wrote until it left': { stubs: `flock() { ${WITH_DATA}; }` },
      'a member has keys': when('peer INFO', unlinked(HELD_BACK)),
      'a member is loading': when('peer INFO', unlinked({ ...HELD_BACK, ...EMPTY, loading: 1 })),
      'a member is silent': when('peer INFO', null),
      'another member is the master': when(`* ${NAMED}`, 'peer'),
      'no master is agreed on': when(`* ${NAMED}`, null),
    })
    .unless('installs the AOF', ['file /data/appendonlydir'], {
      'writing it failed': when('private INFO', replica({ aof_last_bgrewrite_status: 'err' })),
      'flushing it failed': when('sync', null),
    })
    .does('flushes the AOF first', ['sync appendonlydir/base appendonlydir$', 'mv appendonlydir']);

  const redisConfig = { appendonly: false, save: '60 1' };
  stage(filesWith({ members: 1, restore: { from: to }, redisConfig }), 'init-from-backup.sh', {
    env: { MEMBERS: 'self', RESTORE: 'job' },
    stubs: `${TRACED_DISK}; server() { touch dump.rdb; }`,
    replies,
    sleeps: 0,
  }).does('flushes a snapshot first', ['sync dump.rdb$', 'mv dump.rdb']);

  stage(filesWith({ members: 1, restore: { from: to } }), 'init-from-backup.sh', {
    env: { MEMBERS: 'self', RESTORE: 'job' },
    stubs: 'server() { mkdir -p appendonlydir; }',
    replies,
    sleeps: 0,
  }).unless('fetches the backup for one server', ['private REPLICAOF'], {
    'its disk has data': { before: WITH_DATA },
    'its disk has a snapshot': { before: 'touch dump.rdb' },
    'the previous pod wrote until it left': { stubs: `flock() { ${WITH_DATA}; }` },
  });

  const VOLUME = 'echo new > dump.rdb; mkdir -p /run/volume/appendonlydir; cd /run/volume';
  stage({ ...filesWith({ members: 1 }), ...sentScript('replace-files.sh') }, 'replace-files.sh', {
    before: VOLUME,
    stubs: 'sync() { :; }; timeout() { flock -n 9; }',
    finally: 'ls -d before-restore-*/*; cat appendonlydir/*.rdb',
  }).unless('keeps the old files', ['before-restore-*/appendonlydir$', 'new'], {
    'a server uses the volume': { before: `${VOLUME}; exec 5> lock; flock 5` },
    'other members may have newer data': { before: `${VOLUME}; touch had-members` },
  });

  const REPLACE = 'self REPLICAOF helper';
  const FREEZE = 'self CONFIG SET min-replicas-to-write 99';
  stage({ ...files, ...sentScript('replace.sh', SCRIPTS['restore-mark.sh']) }, 'replace.sh', {
    args: 'helper',
    input: 'r',
    replies: {
      ...replies,
      'self CONFIG GET': 'name\n1',
      'self INFO': { first: master(), after: REPLACE, later: master({ master_replid: 'new' }) },
      '* INFO': replica(),
    },
  })
    .does('spares clients UNBLOCKED', ['self MULTI', 'self CLIENT KILL TYPE normal', REPLACE])
    .does('marks a master that a failed load has emptied', ['self FUNCTION LOAD', 'exit 1'], {
      replies: {
        'self INFO': { first: master(), after: REPLACE, later: master(EMPTY) },
        'helper INFO stats': 'sync_full:4',
        'self FUNCTION LOAD': 'unfinished_restore',
      },
    })
    .unless('replaces the data', [REPLACE], {
      'another restore runs': { before: 'exec 5> /run/redis/restore.lock; flock 5' },
      'the helper is unreachable': when('helper', null),
      'writes do not stop': when(FREEZE, null),
      'a replica lacks writes': when('peer INFO', replica({ slave_repl_offset: 99 })),
      'a replica stays promotable': when('peer CONFIG SET', null),
      'the master changed during the save': when(`* ${NAMED}`, {
        first: 'self',
        after: FREEZE,
        later: 'peer',
      }),
    })
    .unless('becomes the master again', ['self REPLICAOF NO ONE'], {
      'Sentinel has promoted another': when(`* ${NAMED}`, {
        first: 'self',
        after: REPLACE,
        later: 'peer',
      }),
      'Sentinel is silent': when(`* ${NAMED}`, { first: 'self', after: REPLACE, later: null }),
    })
    .unless('resumes writes', ['self CONFIG SET min-replicas-to-write 1 '], {
      'it is stopping': { before: 'touch /run/redis/shared/stopping' },
    })
    .unless('succeeds', ['exit 0'], {
      'a disk lacks the data': when('peer INFO', replica({ aof_rewrite_in_progress: 1 })),
    });
});

describe('copy:', () => {
  const LIBRARY = '"library_name","shop","library_code","#!lua name=shop"';
  stage(filesWith({ copy: { from } }), 'copy.sh', {
    env: {
      SOURCE_HOSTS: 'one two',
      SOURCE_PORT: '26379',
      SOURCE_MASTER_NAME: 'old',
      SOURCE_OPTIONS: '',
    },
    replies: {
      [`* ${NAMED}* old`]: 'source\n6379',
      [`* ${NAMED}`]: 'self',
      'self GET': '',
      'self CONFIG GET proto-max-bulk-len': 'proto-max-bulk-len\n1000',
      '* INFO keyspace': '# Keyspace',
      'source EVAL': 'copy def end 0 0',
      'source *INFO': master({ run_id: 'def' }),
      '* INFO': master(),
      '* FUNCTION LIST': LIBRARY,
      '* FUNCTION LOAD': 'shop',
    },
    // The release accepts every page of keys.
    stubs: 'timeout() { shift; case $* in *--pipe) cat > /dev/null ;; *) "$@" ;; esac; }',
  })
    .does(
      'starts over if the source has restarted',
      ['* copy def 0 0 0'],
      when('self GET', 'copy earlier 0 7 7'),
    )
    .does('logs in to the source without the CRLF of its password', ['password <secret>'], {
      before: "mkdir -p /run/secrets/source; printf 'secret\\r\\n' > /run/secrets/source/password",
      stubs: 'timeout() { shift; record "password <$(printenv REDISCLI_AUTH)>"; "$@"; }',
    })
    .unless('reports a match', ['self FUNCTION LOAD REPLACE "#!lua name=shop"', '* matches'], {
      'the release lacks a library': when('self FUNCTION LIST', ''),
      'a library differs': when('self FUNCTION LIST', LIBRARY.replace('=shop', '=shop old')),
    })
    .does(
      'copies from a server that predates functions',
      ['* matches'],
      when('source FUNCTION LIST', 'ERROR,"ERR unknown command"'),
    )
    .unless('reads keys', ['source *EVAL'], {
      'the source does not list its functions': when('source FUNCTION LIST', null),
      'it may not list them': when('source FUNCTION LIST', 'ERROR,"NOPERM no permissions"'),
      'the release rejects one': when('self FUNCTION LOAD', 'ERR Error compiling function'),
      "the source's Sentinels disagree": when('two:26379', 'stranger\n6379'),
      'the progress is unreadable': when('self GET', 'LOADING'),
      'the largest value is unknown': when('self CONFIG GET proto-max-bulk-len', null),
    });
});

describe('verification:', () => {
  stage(filesWith({ verification: {} }), 'verify.sh', {
    env: { WAIT_SECONDS: '0', CLIENT_SERVICE: 'self', METRICS: '10.0.0.1:9121 fd00::1:9121' },
    stubs: 'wget() { record wget "$@"; }',
    sleeps: 50,
  }).does('gives wget an IPv6 address in brackets', [
    'wget * http://10.0.0.1:9121/metrics',
    'wget * http://\\[fd00::1]:9121/metrics',
  ]);

  const env = { WAIT_SECONDS: '0', CLIENT_SERVICE: 'client' };
  stage(filesWith({ verification: {} }), 'verify.sh', {
    env: { ...env, READ_SERVICE: 'client' },
    sleeps: 50,
  }).unless('reads through the client Service', ['client GET'], {
    'the Service has no Redis port': { env: { ...env, READ_SERVICE: '' } },
  });
});

describe('migration:', () => {
  const source = ExternalRedis.sentinel({ hosts: ['one', 'two'], masterName: 'old' });
  const files = filesWith({ migration: { from: source }, masterName: 'old' });
  const sentinels = {
    [`one:26379 ${NAMED}`]: 'source\n6379',
    '* CLIENT LIST': 'id=3 addr=one:4000 laddr=own:6379 fd=8 name=sentinel-1-cmd age=1',
    'one:26379 SENTINEL MASTER': 'quorum\n2',
  };
  const handsOver = (host: string, first = master()) => ({
    first,
    after: `${host} FAILOVER TO`,
    later: replica(),
  });

  stage(files, 'init-from-source.sh', {
    replies: { ...sentinels, 'source INFO': master() },
    finally: 'cat /run/redis/redis.conf',
    sleeps: 0,
  })
    .does("hides from the source's Sentinels", ['replica-priority 0', 'replica-announced no'])
    .does('keeps data out of crash reports', ['crash-log-enabled no'])
    .unless('copies the source', ['replicaof source'], {
      'its Sentinel knows of a takeover': MONITORED,
      'the others know of a takeover': { replies: { ...sentinels, [`* ${NAMED}`]: 'peer' } },
      'the source is no master': when('source INFO', replica()),
      "the source's Sentinels disagree": {
        replies: { 'two:26379': 'stranger\n6379', 'source *INFO': master() },
      },
    });

  const USERS = 'user default on #aa ~* +@all\nuser shop on #bb ~* +@all';
  stage(files, 'take-over.sh', {
    replies: {
      ...sentinels,
      'source INFO': handsOver('source'),
      'self INFO': replica(),
      '* ROLE': 'slave\nsource\n6379\nconnected',
      '* PING': 'PONG',
      'source CONFIG GET replica-priority': 'replica-priority\n100',
      'source ACL LIST': `${USERS}\nuser retired off #cc`,
      'self ACL LIST': USERS,
    },
  })
    .does('keeps the source from being promoted', ['source CONFIG SET replica-priority 0'])
    // A Sentinel of Redis 8.12 logged "-tls-identity-mismatch", and took the new master for down.
    .does("lets the source's Sentinels accept a certificate without its address", [
      'one:26379 SENTINEL CONFIG SET tls-verify-hostnames no',
      'one:26379 SENTINEL MONITOR',
    ])
    // With redis-ha, it said "the Sentinel at 10.244.3.1 does not accept SENTINEL SET".
    .does(
      'finds a Sentinel that reaches its own pod through a Service',
      ['own:26379 SENTINEL SET'],
      {
        replies: { 'own:26379 SENTINEL MYID': '1abc', 'own:26379 SENTINEL MASTER': 'quorum\n2' },
      },
    )
    .does(
      'demotes itself after a failed handover',
      ['self REPLICAOF source', 'exit 1'],
      when('source INFO', master()),
    )
    .unless('takes over', ['source FAILOVER TO self'], {
      'it has done so before': MONITORED,
      'a member is not in sync': when('peer ROLE', 'slave\nsource\n6379\nsync'),
      'the passwords differ': when('self PING', 'WRONGPASS'),
      'the source has no CONFIG': when('source CONFIG GET replica-priority', 'ERR unknown command'),
      'it allows only CONFIG GET': when('source CONFIG SET replica-priority 100', 'NOPERM'),
      'it does not list its users': when('source ACL LIST', null),
      'the release lacks a user': when('self ACL LIST', 'user default on #aa ~* +@all'),
      "a user's password differs": when('self ACL LIST', USERS.replace('#bb', '#dd')),
      'an old Sentinel stays active': when('one:26379 SENTINEL SET', 'NOPERM'),
      'the source does not list its Sentinels': when('source CLIENT LIST', null),
    });

  const masterOf = (host: string) => master({ slave0: `ip=${host},port=6379,state=online` });
  stage(files, 'go-back.sh', {
    replies: {
      ...sentinels,
      'self INFO': handsOver('self', masterOf('source')),
      '* INFO': replica(HELD_BACK),
    },
  })
    .does('holds back the members', ['peer CONFIG SET replica-priority 0', 'peer REPLICAOF source'])
    .unless('hands back', ['self FAILOVER TO'], {
      'the only candidate is a backup': when('self INFO', masterOf('backup.invalid')),
      'one of our Sentinels stays active': when('peer:26379 SENTINEL REMOVE', null),
      'it cannot list the old Sentinels': when('self CLIENT LIST', null),
    });

  // Otherwise, a second takeover says "redis-0 is not in sync with source 6379".
  stage(filesWith({ migration: { from } }), 'go-back.sh', {
    replies: {
      'self CLIENT LIST': 'id=1 addr=self:1',
      'self INFO': handsOver('self', masterOf('10.0.0.9')),
      '* INFO': replica(HELD_BACK),
    },
  }).does("returns to the source's host name", [
    'self FAILOVER TO 10.0.0.9',
    'peer REPLICAOF source 6379',
  ]);
});

describe('adopt:', () => {
  const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
  const files = { ...filesWith({ backup }), 'adopt.sh': POD_FILES['chart/scripts/adopt.sh'] };
  const MINIMUM = 'CONFIG GET min-replicas-to-write';
  const FENCE = 'peer CONFIG SET min-replicas-to-write 1001';
  const onceFenced = (first: Reply, later: Reply) => ({ first, after: FENCE, later });
  const copyBecomes = (later: Reply) => when('private INFO', onceFenced(replica(), later));

  const tests = stage(files, 'adopt.sh', {
    env: { OLD_SERVERS: 'peer third', ROOM: '2000', FENCE: '1000', LIFT_COMMAND: 'lift' },
    stubs: 'server() { mkdir appendonlydir; }',
    replies: {
      'peer INFO': master(),
      'third INFO': replica(),
      'private INFO': replica(),
      'private SHUTDOWN': '',
      [`* ${MINIMUM}`]: onceFenced('1', '1001'),
      '* CONFIG GET min-replicas-max-lag': '10',
    },
  })
    .does('says how to lift the fence first', ['lift', FENCE, 'exit 0', 'file /data/appendonlydir'])
    .does('prints no error while its server has no log yet', ['exit 0'], {
      stubs: `server() { mkdir appendonlydir; }
        grep() {
          rm -f server.log
          command grep "$@" 2> /run/errors
          set -- $?
          [ ! -s /run/errors ] || exit 1
          return "$1"
        }`,
    })
    .unless('fences', [FENCE], {
      'the volume has an AOF': { before: WITH_DATA },
      'the volume has a snapshot': { before: 'touch dump.rdb' },
      'a member has used the volume': MONITORED,
      'a server is silent': when('third INFO', null),
      'there are two masters': when('third INFO', master()),
      'there is no master': when('peer INFO', replica()),
      'CONFIG is disabled': when('third CONFIG', 'ERR unknown command'),
      'the fence would have no effect': when('third CONFIG GET min-replicas-max-lag', '0'),
      'the copy is not on the disk': when('private INFO', replica({ aof_rewrite_in_progress: 1 })),
      'the disk is full': when('private INFO', replica({ aof_last_bgrewrite_status: 'err' })),
      'the data does not fit': when('private INFO', replica({ used_memory: 3000 })),
    });

  for (const [obstacle, scene] of Object.entries({
    'a server refuses the fence': when('third CONFIG SET', 'ERR'),
    'a server loses its fence': when(`third ${MINIMUM}`, '1'),
    'a second master appears': when('third INFO', onceFenced(replica(), master())),
    'the last writes do not arrive': when(
      'peer INFO',
      onceFenced(master(), master({ master_repl_offset: 101 })),
    ),
    'the copy has another history': copyBecomes(replica({ master_replid: 'other' })),
    'the copy syncs anew': copyBecomes(replica({ aof_rewrite_in_progress: 1 })),
    'the copy skips a write': copyBecomes(replica({ unexpected_error_replies: 1 })),
    'a write is not in the AOF': copyBecomes(replica({ aof_buffer_length: 9 })),
    'the copy does not shut down': when('private SHUTDOWN', 'ERR'),
  }))
    tests.does(
      `fails and lifts the fence if ${obstacle}`,
      [FENCE, 'peer CONFIG SET min-replicas-to-write 1$', 'exit 1'],
      scene,
    );
});
