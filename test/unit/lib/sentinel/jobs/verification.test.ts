import {
  Auth,
  ClientAuthentication,
  Peer,
  type RedisProps,
  Tls,
  type VerificationProps,
} from '../../../../../lib';
import { find, type Manifest, ofKind, render } from '../../../../support';

/** The objects of a release with a verification. */
function verified(props: RedisProps = {}, verification: VerificationProps = {}): Manifest[] {
  return render({ ...props, verification }, 'redis', 'shop').objects;
}

test('the Job runs once, with labels that no Service selects', () => {
  const job = find(
    verified(
      { annotations: { team: 'shop' } },
      { annotations: { 'argocd.argoproj.io/hook': 'PostSync' } },
    ),
    'Job',
  );
  expect(job.metadata.annotations).toEqual({ team: 'shop', 'argocd.argoproj.io/hook': 'PostSync' });
  expect(job.spec).toMatchObject({
    backoffLimit: 0,
    template: { spec: { restartPolicy: 'Never' } },
  });
  expect(job.spec.template.metadata.labels['app.kubernetes.io/component']).toBe('verification');
});

test('the Job has the internal password and the certificate, but no password of an app', () => {
  const tls = Tls.fromSecret('redis-tls', {
    clientAuthentication: ClientAuthentication.REQUIRED,
    acceptRemoteCodeExecution: true,
  });
  const { volumes } = find(verified({ auth: Auth.acl(), tls }), 'Job').spec.template.spec;
  const sources = volumes.flatMap(({ secret, projected }) => [
    secret,
    ...(projected?.sources ?? []).map((each) => each.secret),
  ]);
  const files = sources.flatMap((secret) => (secret?.items ?? []).map(({ path }) => path));
  expect(files).toEqual(['default', 'default.other', 'tls.crt', 'tls.key', 'ca.crt']);
});

test('its own NetworkPolicy opens nothing to it, and named clients do not shut it out', () => {
  const objects = verified({ networkPolicy: { allowFrom: [Peer.pods({ app: 'shop' })] } });
  expect(find(objects, 'NetworkPolicy', 'redis-verification').spec.ingress).toBeUndefined();
  const selected = {
    podSelector: {
      matchLabels: expect.objectContaining({ 'app.kubernetes.io/component': 'verification' }),
    },
  };
  expect(find(objects, 'NetworkPolicy', 'redis').spec.ingress).toContainEqual({
    from: [selected],
    ports: [6379, 26379, 9121].map((port) => ({ port, protocol: 'TCP' })),
  });
  expect(ofKind(verified({ networkPolicy: { enabled: false } }), 'NetworkPolicy')).toEqual([]);
});

test('the Job reads through the Service <name> only if that has the Redis port', () => {
  const variables = (props: RedisProps) =>
    find(verified(props), 'Job').spec.template.spec.containers[0].env.map(({ name }) => name);
  expect(variables({})).not.toContain('READ_SERVICE');
  expect(variables({ services: { clientRedisPort: true } })).toContain('READ_SERVICE');
});
