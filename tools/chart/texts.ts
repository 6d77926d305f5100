// The texts that the library renders with code, as Helm templates. Each function gets a release
// whose names and numbers are markers. test/chart compares the results with the library's.

import { stringify } from 'yaml';
import { Engine } from '../../lib';
import { resolveMonitoring } from '../../lib/sentinel/monitoring';
import { haproxyCfg } from '../../lib/sentinel/proxy/haproxy-cfg';
import { SentinelRelease } from '../../lib/sentinel/release';
import { memberFiles } from '../../lib/sentinel/scripts';
import { renderUsers } from '../../lib/sentinel/users';
import { toTemplate } from './template';

/** @typedef {import('./template').Switches} Switches */

// No text has these numbers, or those that follow from them, for another reason.
const [MEMBERS, QUORUM, REPLICAS, LAG, SCRAPE] = [913, 88, 771, 661, 1009];
const [DOWN_AFTER, TIMEOUT] = [5_003_000, 7_001_000];

const MARKERS = {
  xname: '$.name',
  xspace: '$.namespace',
  xmaster: '$.masterName',
  [MEMBERS]: '$.members',
  [MEMBERS - 1]: 'sub $.members 1',
  [QUORUM]: '$.failover.quorum',
  [QUORUM - 1]: 'sub $.failover.quorum 1',
  [REPLICAS]: '$.failover.minReplicas',
  [LAG]: '$.failover.maxLagSeconds',
  [DOWN_AFTER]: '$.failover.downAfter',
};

const SWITCHES = {
  several: '$.hasReplicas',
  minReplicas: '$.failover.minReplicas',
  valkey: '(eq $.engine.family "valkey")',
  setInfo: '$.engine.hasSetInfo',
  password: '$.auth.secret',
  acl: '(eq $.auth.mode "users")',
  discovery: '$.auth.discovery',
  tls: '$.tls',
  clientCertificates: '$.tls.asksClients',
  certManager: '$.tls.issuerRef',
  metrics: '$.metrics.exporters',
  metricsTls: '$.metrics.tls',
  proxy: '$.proxy',
  originates: '$.proxy.originatesTls',
  claims: '$.storage.claim',
  durable: '$.isDurable',
  appendOnly: '$.data.appendOnly',
  always: '(eq $.data.appendFsync "always")',
  everysec: '(eq $.data.appendFsync "everysec")',
  evicts: '(ne $.maxmemoryPolicy "noeviction")',
  evictsAll: '(hasPrefix "allkeys-" $.maxmemoryPolicy)',
};

/** @param {string} names */
const pick = (names) =>
  Object.fromEntries(names.split(' ').map((name) => [name, Object(SWITCHES)[name]]));

/** @param {string} text */
const split = (text) => text.replace(/\n$/, '').split('\n');

/** @param {Switches} on @returns {any} */
function createRelease({ several = true, minReplicas, valkey, setInfo = true, discovery, proxy }) {
  const memberNames = Array(several ? MEMBERS : 1).fill('xmember');
  return Object.assign(new SentinelRelease('xname', 'xspace', {}), {
    engine: valkey ? Engine.valkey('9.1') : Engine.redis(setInfo ? '8.2' : '7.0'),
    members: memberNames.length,
    memberNames: ['xmember'],
    groups: [{ name: 'xname', memberNames }],
    masterName: 'xmaster',
    passwordlessDiscovery: discovery,
    hasProxy: proxy,
    failover: {
      quorum: QUORUM,
      downAfterMilliseconds: DOWN_AFTER,
      timeoutMilliseconds: TIMEOUT,
      minReplicasToWrite: minReplicas === false ? 0 : REPLICAS,
      minReplicasMaxLagSeconds: LAG,
    },
  });
}

/** @param {Switches} on @returns {any} */
function createSecurity({ password, acl, tls, clientCertificates, certManager }) {
  const secret = password ? { name: 'xsecret', key: 'xkey' } : undefined;
  return {
    credentials: { users: [], internal: secret, secret: acl ? undefined : secret },
    encryption: {
      enabled: tls,
      clientAuthentication: clientCertificates ? 'yes' : 'no',
      authority: tls ? { name: 'xcertificate' } : undefined,
      certificate: certManager ? {} : undefined,
    },
  };
}

/** @param {Switches} on */
function renderFiles(on) {
  const fsync = on.always ? 'always' : on.everysec ? 'everysec' : 'no';
  const redis = [{ name: 'appendfsync', text: fsync }];
  /** @type {any} */
  const runtime = {
    settings: { appendOnly: on.appendOnly, snapshots: true, memory: {}, rewrites: {}, redis },
    security: createSecurity(on),
    persistent: on.durable,
    sentinelDirectives: [],
  };
  return memberFiles(createRelease(on), runtime);
}

/** The files that the library copies into the ConfigMap, by their name in the chart. */
const scripts = new Map();

const fileList = () =>
  toTemplate({
    name: 'scriptNames',
    switches: pick('several valkey tls appendOnly'),
    render: (on) =>
      Object.entries(renderFiles(on))
        .filter(([name]) => /\.sh$|^(master|replica)\.conf$/.test(name))
        .map(([name, text]) => {
          const source = name.replace(/^disk/, on.appendOnly ? 'disk-aof' : 'disk-snapshots');
          scripts.set(source, text);
          return `${name}: ${source}`;
        }),
  });

const releaseEnv = () =>
  toTemplate({
    name: 'releaseEnv',
    switches: pick('several valkey tls clientCertificates discovery appendOnly durable'),
    render: (on) => split(renderFiles(on)['release.env']),
    markers: {
      ...MARKERS,
      [REPLICAS + 1]: 'min (add1 $.failover.minReplicas) (sub $.members 1)',
    },
  });

const onCallCard = () =>
  toTemplate({
    name: 'onCallCard',
    switches: pick('several minReplicas durable appendOnly always everysec password acl'),
    render: (on) => split(renderFiles(on).README),
    markers: {
      ...MARKERS,
      xsecret: '$.auth.client.secret',
      xkey: '$.auth.client.key',
      [LAG + 2]: 'add $.failover.maxLagSeconds 2',
      [DOWN_AFTER / 1000 + 3]: 'add (div (add $.failover.downAfter 500) 1000) 3',
      [DOWN_AFTER / 500 + 32]: 'add (div $.failover.downAfter 500) 32',
    },
    // The table's second column keeps its width, whatever the numbers in it.
    convert(line, fill) {
      const [, event, stop = '', lost] = /^(.{27} {2})(.{40}) (.*)$/.exec(line) ?? [];
      const [before, value, after] = fill(stop.trimEnd()).split(/\{\{ | \}\}/);
      if (value === undefined) return fill(line);
      return `${event}{{ print "${before}" (${value}) "${after}" | printf "%-41s" }}${fill(lost)}`;
    },
  });

const usersAcl = () =>
  toTemplate({
    name: 'usersAcl',
    switches: pick('password acl discovery metrics proxy setInfo'),
    render({ password, acl, discovery, metrics, proxy, setInfo }) {
      const user = { name: 'xuser', onRedis: true, commands: ['xrules'] };
      const hasUsers = password && acl;
      /** @type {any} */
      const credentials = {
        mode: hasUsers ? 'users' : password ? 'password' : 'none',
        users: [{ ...user, keyRules: [], channels: [], listed: [] }],
        logins: {
          exporter: hasUsers && metrics && { user: 'exporter' },
          proxy: hasUsers && proxy && { user: 'proxy' },
        },
      };
      const release = createRelease({ discovery: password && discovery, setInfo });
      return split(renderUsers(release, credentials));
    },
    markers: { xuser: '.name', xrules: '.rules' },
    convert(line, fill) {
      if (!line.includes('xuser')) return line;
      return line.startsWith('redis')
        ? `{{- range $.auth.users }}{{ if .onRedis }}\n${fill(line)}{{ .groupReads }}\n{{- end }}{{ end }}`
        : `{{- range $.auth.users }}\n${fill(line)}\n{{- end }}`;
    },
  });

const CONNECTIONS = 40_009;

const haproxy = () =>
  toTemplate({
    name: 'haproxyCfg',
    switches: pick('minReplicas password tls clientCertificates originates metricsTls'),
    render(on) {
      /** @type {any} */
      const proxy = {
        maxConnections: CONNECTIONS,
        encryption: createSecurity(on).encryption,
        originatesTls: on.originates,
        metricsUseTls: on.metricsTls,
        login: on.password ? { user: 'xuser'.padEnd(333, '~') } : undefined,
      };
      return split(haproxyCfg(createRelease(on), proxy).replaceAll('~', ''));
    },
    markers: {
      ...MARKERS,
      xmember: '.',
      '{XMEMBER': 'print "{" (upper . | replace "-" "_")',
      xuser: '$.auth.logins.proxy.name',
      333: 'len $.auth.logins.proxy.name',
      [CONNECTIONS]: '$.proxy.maxConnections',
      [2 * CONNECTIONS + 100]: 'add (mul 2 $.proxy.maxConnections) 100',
      [DOWN_AFTER / 2]: 'div $.failover.downAfter 2',
    },
    convert: (line, fill) =>
      line.includes('xmember')
        ? `{{- range $.memberNames }}\n${fill(line)}\n{{- end }}`
        : fill(line),
  });

/** @param {Switches} on @returns {any} */
function renderMonitoring(on) {
  /** @type {any} */
  const metrics = {
    enabled: true,
    exporters: [],
    scrapeSeconds: SCRAPE,
    alerts: { runbooks: 'xrunbook {alert}' },
    dashboard: {},
  };
  const evicting = on.evictsAll ? 'allkeys-lru' : 'volatile-lru';
  return resolveMonitoring(
    createRelease(on),
    metrics,
    { spec: {} },
    {
      maxmemoryPolicy: on.evicts ? evicting : 'noeviction',
      hasClaims: on.claims,
      security: createSecurity(on),
    },
  );
}

const TWO_SCRAPES = '(mul 2 $.metrics.scrapeSeconds)';

const alerts = () =>
  toTemplate({
    name: 'alertGroups',
    switches: pick('several minReplicas proxy claims password tls certManager evicts evictsAll'),
    render: (on) =>
      renderMonitoring(on).alerts.spec.groups.flatMap((/** @type {any} */ { name, rules }) => [
        `- name: "${name}"\n  rules:`,
        ...rules.map((/** @type {object} */ rule) =>
          stringify([rule], {
            lineWidth: 0,
            defaultStringType: 'QUOTE_SINGLE',
            defaultKeyType: 'PLAIN',
          })
            .trimEnd()
            .replaceAll(/^/gm, '    '),
        ),
      ]),
    markers: {
      ...MARKERS,
      xcertificate: '$.tls.secret',
      [3 * MEMBERS]: 'mul 3 $.members',
      [SCRAPE]: '$.metrics.scrapeSeconds',
      [2 * SCRAPE]: 'mul 2 $.metrics.scrapeSeconds',
      [4 * SCRAPE]: 'mul 4 $.metrics.scrapeSeconds',
      [5 * SCRAPE]: 'mul 5 $.metrics.scrapeSeconds',
      [60 + SCRAPE]: 'add 60 $.metrics.scrapeSeconds',
      [60 + 2 * SCRAPE]: `add 60 ${TWO_SCRAPES}`,
      [LAG + 2 * SCRAPE]: `add $.failover.maxLagSeconds ${TWO_SCRAPES}`,
      [DOWN_AFTER / 1000 + 2 * SCRAPE]:
        `add (div (add $.failover.downAfter 999) 1000) ${TWO_SCRAPES}`,
      [(DOWN_AFTER + 2 * TIMEOUT) / 1000 + 2 * SCRAPE]:
        `add $.failover.electionSeconds ${TWO_SCRAPES}`,
    },
    convert: (rule, fill) =>
      fill(rule)
        .replace(/'xrunbook (\w+)'/, '{{ include "redisha.runbook" (list $ "$1") | toJson }}')
        .replace(
          /^ +labels:$/m,
          '$&\n        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}',
        ),
  });

/** The dashboard, with placeholders for what differs between releases. */
function renderDashboard() {
  const [text] = Object.values(renderMonitoring({}).dashboard.data);
  return `${String(text)
    .replace(JSON.parse(String(text)).uid, '@UID@')
    .replaceAll('xname', '@NAME@')
    .replaceAll('xspace', '@NAMESPACE@')}\n`;
}

/** The generated templates, the dashboard and the members' scripts, by their path in the chart. */
export const renderTexts = () => ({
  'templates/generated/_script-names.tpl': fileList(),
  'templates/generated/_release-env.tpl': releaseEnv(),
  'templates/generated/_on-call-card.tpl': onCallCard(),
  'templates/generated/_users-acl.tpl': usersAcl(),
  'templates/generated/_haproxy-cfg.tpl': haproxy(),
  'templates/generated/_alerts.tpl': alerts(),
  'files/dashboard.json': renderDashboard(),
  ...Object.fromEntries([...scripts].map(([name, text]) => [`files/scripts/${name}`, text])),
});
