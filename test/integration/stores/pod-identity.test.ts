import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { BackupStore } from '../../../lib';
import { named, render } from '../../support';
import { notRun } from '../../support/not-run';
import { programFolder } from '../../support/servers/engines';

// The real rclone, with the environment of the rendered container, against a stand-in for AWS.

const ROLE = 'arn:aws:iam::111122223333:role/backup';
const TOKEN = 'token-of-the-pod';
const Expiration = '2100-01-01T00:00:00Z';
const KEYS = { AccessKeyId: 'TEMPORARY', SecretAccessKey: 'secret', Expiration };

/**
 * STS, the agent of EKS Pod Identity, and an S3 bucket that accepts only the keys that they issue.
 */
const aws = createServer(async (request, response) => {
  const form = new URLSearchParams(await text(request));
  const { authorization = '' } = request.headers;
  if (form.get('WebIdentityToken') === TOKEN && form.get('RoleArn') === ROLE) {
    const fields = Object.entries({ ...KEYS, SessionToken: 'session' }).map(
      ([name, value]) => `<${name}>${value}</${name}>`,
    );
    const result =
      `<AssumeRoleWithWebIdentityResult><Credentials>${fields.join('')}` +
      '</Credentials></AssumeRoleWithWebIdentityResult>';
    response.end(
      `<AssumeRoleWithWebIdentityResponse>${result}</AssumeRoleWithWebIdentityResponse>`,
    );
  } else if (authorization === TOKEN) response.end(JSON.stringify({ ...KEYS, Token: 'session' }));
  else if (authorization.includes('Credential=TEMPORARY/'))
    response.end(
      '<ListBucketResult><Contents><Key>a.rdb</Key><Size>1</Size></Contents></ListBucketResult>',
    );
  else response.writeHead(403).end();
});

const rclone = programFolder('rclone');
if (rclone === undefined) notRun('backups by pod identity: rclone is not in PATH');
else {
  const root = mkdtempSync(join(tmpdir(), 'pod-identity-'));
  beforeAll(() => once(aws.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => {
    aws.close();
    rmSync(root, { recursive: true });
  });

  test.each(['IRSA', 'EKS Pod Identity', 'roleArn'])('rclone logs in by %s', async (way) => {
    const endpoint = `http://127.0.0.1:${(aws.address() as AddressInfo).port}`;
    const to = BackupStore.s3({
      bucket: 'backups',
      endpoint,
      roleArn: way === 'roleArn' ? ROLE : undefined,
    });
    const rendered = render({ backup: { schedule: '@daily', to, serviceAccountName: 'backup' } });
    const { spec } = rendered.object('CronJob', 'redis-backup').spec.jobTemplate.spec.template;
    const { env: variables, volumeMounts } = named(spec.containers, 'upload');
    const env = Object.fromEntries(variables.map(({ name, value }) => [name, value]));
    const tokenAt = (path: string) => {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), TOKEN);
      return join(root, path);
    };
    // What the kubelet mounts, and what the webhooks of EKS inject.
    for (const { name, mountPath } of volumeMounts) {
      const [source] = named(spec.volumes, name).projected?.sources ?? [];
      if (source?.serviceAccountToken) tokenAt(`${mountPath}/${source.serviceAccountToken.path}`);
    }
    const added = {
      IRSA: {
        AWS_ROLE_ARN: ROLE,
        AWS_WEB_IDENTITY_TOKEN_FILE: tokenAt('eks'),
        AWS_REGION: 'eu-west-1',
      },
      'EKS Pod Identity': {
        AWS_CONTAINER_CREDENTIALS_FULL_URI: endpoint,
        AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: tokenAt('eks'),
      },
      roleArn: { AWS_WEB_IDENTITY_TOKEN_FILE: `${root}${env.AWS_WEB_IDENTITY_TOKEN_FILE}` },
    }[way];
    const { stdout } = await promisify(execFile)(`${rclone}/rclone`, ['lsf', 'store:backups'], {
      env: { ...env, ...added, AWS_ENDPOINT_URL_STS: endpoint },
      timeout: 20_000,
    });
    expect(stdout).toBe('a.rdb\n');
  });
}
