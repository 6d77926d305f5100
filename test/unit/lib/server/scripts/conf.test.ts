import { fillConf } from '../../../../../lib/server/scripts/conf';

const template = `# One comment.
port {{port}}
replicaof @MASTER@ 6379

# Only with replicas.
backlog {{backlog}}

save ""
`;

it('fills in values, and leaves what only the pod knows', () => {
  expect(fillConf(template, { port: 6379, backlog: '1mb' })).toBe(
    template.replace('{{port}}', '6379').replace('{{backlog}}', '1mb'),
  );
});

it('leaves out lines without a value, and comments without a line', () => {
  expect(fillConf(template, { port: 6379 })).toBe(
    '# One comment.\nport 6379\nreplicaof @MASTER@ 6379\n\nsave ""\n',
  );
  expect(fillConf(template, {})).toBe('# One comment.\nreplicaof @MASTER@ 6379\n\nsave ""\n');
});

it('leaves out directives that the server does not know', () => {
  expect(
    fillConf(template, { port: 6379, backlog: 1 }, { isSupported: (name) => name !== 'backlog' }),
  ).not.toContain('replicas.');
});

it('appends the directives of the user', () => {
  const added = [
    { name: 'save', text: '3600 1' },
    { name: 'slowlog-max-len', text: '5' },
  ];
  expect(fillConf(template, { port: 6379 }, { added })).toBe(
    '# One comment.\nport 6379\nreplicaof @MASTER@ 6379\n\nsave ""\n\n' +
      '# Added by the settings of this release. These override the lines above.\n' +
      'save 3600 1\nslowlog-max-len 5\n',
  );
});
