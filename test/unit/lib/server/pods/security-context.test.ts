import { render } from '../../../../support';

describe('the security context', () => {
  it('renders every prop', () => {
    const allProps = { runAsUser: 1234, runAsGroup: 5678 };
    expect(render({ pod: { securityContext: allProps } }).pod.securityContext).toMatchObject({
      runAsUser: 1234,
      runAsGroup: 5678,
      fsGroup: 5678,
    });
    expect(
      render({ pod: { securityContext: { runAsUser: 1234 } } }).pod.securityContext,
    ).toMatchObject({
      runAsUser: 1234,
      runAsGroup: 1234,
      fsGroup: 1234,
    });
  });

  it('leaves all ids to the platform, and nothing else', () => {
    const { securityContext } = render({
      pod: { securityContext: { assignedByPlatform: true } },
    }).pod;
    expect(securityContext).toEqual({
      runAsNonRoot: true,
      fsGroupChangePolicy: 'OnRootMismatch',
      seccompProfile: { type: 'RuntimeDefault' },
    });
  });
});
