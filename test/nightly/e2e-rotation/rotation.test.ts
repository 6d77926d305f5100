import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cliSession, GENTLE, PROGRAM } from '../../support/e2e/cli-session';
import { watchOutages } from '../../support/e2e/outages';
import { shell } from '../../support/e2e/reader';
import { describeReport } from '../../support/load';
import { findCode } from '../../support/markdown';

// The guides that replace every pod several times in a row, with their own commands, under writes.

const fromGuide = (words: string) =>
  findCode('docs/how-to/bring-your-own-certificates.md', 'sh', words);

describe.each([
  ['emptyDir', { emptyDir: {} }],
  ['PVCs', { persistentVolumeClaim: { size: '8Gi' } }],
])('on %s', (volumes, storage) => {
  const { release, folder, edit, command, step } = cliSession();
  const paste = (script: string) =>
    shell(folder, script.replaceAll('-n shop', `-n ${release.namespace}`));

  function trust(file: string): Promise<void> {
    const tls = { ca: readFileSync(join(folder, file), 'utf8'), servername: 'redis' };
    return release.locate('redis-password', { tls });
  }

  /** Unlike `underLoad`, this leaves it to the event to wait until the pods are available. */
  async function expectOneOutAtATime(name: string, event: () => Promise<unknown>): Promise<void> {
    const load = await release.load(GENTLE);
    const outages = await watchOutages(release, event);
    await load.steady({ deadlineMilliseconds: 120_000 });
    await release.settled();
    const report = await load.finish();
    process.stderr.write(`figure: ${describeReport(`${name}, on ${volumes}`, report)}\n`);
    expect(report.lost).toBe(0);
    expect(outages).toEqual({ mostOut: 1, restarted: [] });
  }

  function followStep(number: number, words: string): Promise<void> {
    const script = fromGuide('certificates() {') + fromGuide(words);
    return expectOneOutAtATime(`step ${number} of "Rotate the CA"`, () => paste(script));
  }

  async function expectRefusal(files: string): Promise<void> {
    const readVersion = () => release.field('secret/redis-tls', '.metadata.resourceVersion');
    const version = await readVersion();
    await expect(paste(`${fromGuide('certificates() {')}certificates ${files}`)).rejects.toThrow();
    expect(await readVersion()).toBe(version);
  }

  step('"Rotate the CA" stops one member at a time, right after the install', async () => {
    await paste(fromGuide('cat > extensions'));
    await release.kubectl('create secret generic redis --from-literal=redis-password=first');
    const file = edit({ tls: { fromSecret: 'redis-tls' }, storage });
    await paste(`node ${PROGRAM} synth ${file} | kubectl -n shop apply -f -`);
    await release.rolledOut();
    await trust('ca.crt');
    await followStep(1, '> both-ca.crt');
    await trust('both-ca.crt');
    await expectRefusal('tls.crt ca.key both-ca.crt'); // the wrong key
    await expectRefusal('new-ca.crt new-ca.key ca.crt'); // the wrong CA
    await expectRefusal('new-ca.crt new-ca.key new-ca.crt'); // as step 3 without step 2
    await followStep(2, '-out new-tls.crt');
    await trust('new-ca.crt');
    await followStep(3, 'mv new-ca.key');
  });

  step('the Secret has the type that an exporter watches, and an old one gets it', async () => {
    const read = (path: string) => release.field('secret/redis-tls', path);
    expect(await read('.type')).toBe('kubernetes.io/tls');
    const data = await read('.data');
    await paste(fromGuide('replace --force').replace('"kubernetes.io/tls"', '"Opaque"'));
    expect(await read('.type')).toBe('Opaque');
    await paste(fromGuide('replace --force'));
    expect([await read('.type'), await read('.data')]).toEqual(['kubernetes.io/tls', data]);
    await paste(fromGuide('openssl verify -CAfile ca.crt tls.crt &&'));

    await release.kubectl('create secret generic other-keys --from-literal=cert.pem=a');
    const command = fromGuide('replace --force').replace('secret redis-tls', 'secret other-keys');
    await expect(paste(command)).rejects.toThrow();
    await release.kubectl('get secret other-keys');
  });

  step('a password rotation stops one member at a time', async () => {
    await expectOneOutAtATime('a new password', () => command('rotate-password', '--yes'));
    await release.locate();
    expect(release.connection.password).not.toBe('first');
    await expectOneOutAtATime('revoking the old password', () =>
      command('rotate-password', '--finish', '--yes'),
    );
    expect(await release.field('statefulset/redis', '.status.availableReplicas')).toBe('3');
  });
});
