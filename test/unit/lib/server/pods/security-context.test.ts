import { render } from '../../../../support';

const restricted = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };

describe('the security context', () => {
  it("of users' containers: what Pod Security requires, unless they have their own", () => {
    const own = {
      readOnlyRootFilesystem: false,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    };
    const rendered = render({
      pod: {
        initContainers: [{ name: 'c', image: 'a:1' }],
        sidecars: [
          { name: 'a', image: 'a:1' },
          { name: 'b', image: 'a:1', securityContext: own },
        ],
      },
    });
    expect(rendered.container('a').securityContext).toEqual(restricted);
    expect(rendered.container('b').securityContext).toEqual(own);
    expect(rendered.container('c').securityContext).toEqual(restricted);
  });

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
