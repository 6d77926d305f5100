import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../../cli';
import { allContainers, findPodSpec } from '../../../../cli/kube/pod-spec';
import { isLibraryContainer } from '../../../../cli/operations/report';
import { sentinel } from '../../../../cli/topology/sentinel';
import { BackupStore } from '../../../../lib';
import { render } from '../../../support';
import { cluster } from '../../../support/cli/cluster';
import { fakeKubectl, forbidden } from '../../../support/cli/kubectl';

const folder = mkdtempSync(join(tmpdir(), 'report-'));

const PASSWORD = 'LEAK "a/b"';
const LOG = `Ready to accept connections
login with ${PASSWORD}, ${encodeURIComponent(PASSWORD)} or ${JSON.stringify(PASSWORD)}
Authorization: ${btoa(PASSWORD)}
loadmodule /search.so LEAK
Query buffer during protocol error: 'LEAK'
Closing client that reached max query buffer length: id=7 (qbuf initial bytes: "LEAK")
'ERR syntax error' after processing the command 'LEAK'
pushing to https://jo:LEAK@example.com
>>> 'tls-key-file-pass LEAK'
Error running command for key 'LEAK'
argv[1]: '"LEAK"'
# == CRITICAL == This replica is sending an error to its master: 'unknown command 'hset', \
with args beginning with: 'LEAK' ' after processing the command '<unknown>'
* Latest backlog is: '"*3 set LEAK"'
level=error msg="couldn't get info for stream 'LEAK', err: WRONGTYPE"
time="2026-01-01T00:00:00Z" level=debug msg="c.Send() GET  args: [LEAK]"
{"level":"debug","msg":"c.Send() TYPE [LEAK]","time":"2026-01-01T00:00:00Z"}
DIFFERENT in database 0: string "LEAK" (value), hash "LEAK" (type here: none)
the cut-off start of a termination message LEAK" (expiry time)
------ CURRENT CLIENT INFO ------
LEAK

------ STACK TRACE ------
the stack
------ CONFIG DEBUG OUTPUT ------
LEAK
------ DUMPING CODE AROUND EIP ------
LEAK
------ REGISTERS ------
LEAK`;

test('collects the diagnostics without passwords or data, and says what is missing', async () => {
  const env = [{ name: 'TOKEN', value: 'LEAK' }];
  // The library's backup Job has a container of this name too.
  const sidecars = [{ name: 'backup', image: 'mine:1', args: ['LEAK'], env }];
  const initContainers = [{ name: 'prepare', image: 'mine:1', args: ['LEAK'] }];
  const metrics = { env: [{ name: 'REDIS_EXPORTER_CHECK_STREAMS', value: 'LEAK' }] };
  const props = { pod: { sidecars, initContainers, env }, metrics, annotations: { note: 'LEAK' } };
  const set = render(props, 'redis', 'shop').object('StatefulSet');
  const containerStatuses = ['redis', 'backup'].map((name) => ({
    name,
    // The sidecar keeps crashing, so the status quotes its log.
    ready: name === 'redis',
    restartCount: 2,
    state: name === 'redis' ? {} : { waiting: { reason: 'CrashLoopBackOff' } },
    lastState: { terminated: { exitCode: 1, message: name === 'redis' ? LOG : 'LEAK' } },
  }));
  const job = {
    name: 'job',
    labels: { 'app.kubernetes.io/component': 'restore', 'job-name': 'job' },
  };
  const terminated = {
    exitCode: 1,
    message: "cannot load it: RDB has duplicated key 'LEAK' in DB 0",
  };
  const failedRestore = { name: 'restore', state: { terminated } };
  const first = {
    '^api-resources': 'statefulsets.apps\nconfigmaps\n',
    '^version': { serverVersion: { gitVersion: 'v1.36.0' } },
    '^get configmaps': forbidden('list', 'configmaps'),
    '^get secrets redis --ignore': { data: { password: btoa(`${PASSWORD}\n`) } },
    '^get events': [
      { involvedObject: { name: 'redis-0' }, message: `probe failed: ${PASSWORD}` },
      {
        involvedObject: { name: 'redis-1' },
        message: String.raw`null(\x00): "REDIS_PASSWORD=LEAK\x00"`,
      },
      { involvedObject: { name: 'app' }, message: 'LEAK' },
    ],
    '^get pods': [
      {
        kind: 'Pod',
        metadata: { name: 'redis-0', labels: set.spec.template.metadata.labels },
        spec: set.spec.template.spec,
        status: { phase: 'Running', containerStatuses },
      },
      { kind: 'Pod', metadata: job, spec: {}, status: { containerStatuses: [failedRestore] } },
    ],
    '^get jobs': [{ kind: 'Job', metadata: job, status: {} }],
    '^logs .*=backup': 'LEAK',
    '^logs': LOG,
  };
  fakeKubectl(cluster({ statefulSets: [set], first }));
  const file = join(folder, 'report.tar.gz');
  expect(await run(['report', '-o', file])).toMatchObject({ output: `${file}\n` });

  const tar = (flags: string) => execFileSync('tar', [flags, file], { encoding: 'utf8' });
  expect(tar('-tzf')).toMatch(/\/redis-0\/redis.previous.log$/m);
  const text = tar('-xzOf');
  expect(text.match(/.*LEAK.*/g)).toBeNull();
  expect(text).not.toContain(btoa(PASSWORD).slice(0, 12));
  for (const part of [
    'v1.36.0',
    'kind: StatefulSet',
    'probe failed',
    'Ready to accept',
    'the stack',
    'REDIS_EXPORTER_CHECK_STREAMS',
    'MEMBER ',
    'to list configmaps',
  ])
    expect(text).toContain(part);
  expect((await run(['report', '-o', file])).stderr).toContain('already exists');
});

test("knows the library's containers", () => {
  const store = BackupStore.volume('backups');
  const props = {
    proxy: {},
    metrics: {},
    verification: {},
    backup: { schedule: '0 2 * * *', to: store },
    restore: { from: store },
  };
  const unknown = render(props).objects.flatMap((each) =>
    allContainers(findPodSpec(each)).filter(
      ({ name }) => !isLibraryContainer(name, each, sentinel),
    ),
  );
  expect(unknown).toEqual([]);
});
