import { fillConf } from '../../../../../lib/server/scripts/conf';

const template = `# One comment.
port {{port}}
replicaof @MASTER@ 6379

# Only with replicas.
backlog {{backlog}}

save ""
`;

it('leaves out lines without a value, and comments without a line', () => {
  expect(fillConf(template, { port: 6379 })).toBe(
    '# One comment.\nport 6379\nreplicaof @MASTER@ 6379\n\nsave ""\n',
  );
  expect(fillConf(template, {})).toBe('# One comment.\nreplicaof @MASTER@ 6379\n\nsave ""\n');
});
