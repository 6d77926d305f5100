import { AntiAffinity, type PlacementProps, ZoneSpread } from '../../../../../lib';
import { render } from '../../../../support';

const pod = (placement: PlacementProps = {}, members = 3) => render({ placement, members }).pod;
const { selectorLabels } = render().redis;
const zones = {
  maxSkew: 1,
  topologyKey: 'topology.kubernetes.io/zone',
  labelSelector: { matchLabels: selectorLabels },
};
const softZones = { ...zones, whenUnsatisfiable: 'ScheduleAnyway' };
const nodes = {
  ...zones,
  topologyKey: 'kubernetes.io/hostname',
  whenUnsatisfiable: 'DoNotSchedule',
};

describe('placement', () => {
  it('by default: an even spread over the nodes, and over zones if there are any', () => {
    expect(pod().affinity).toBeUndefined();
    expect(pod().topologySpreadConstraints).toEqual([softZones, nodes]);
  });

  it.each([AntiAffinity.REQUIRED, AntiAffinity.PREFERRED, AntiAffinity.NONE])(
    'has no spread over the nodes with the anti-affinity %s',
    (antiAffinity) => {
      expect(pod({ antiAffinity }).topologySpreadConstraints).toEqual([softZones]);
    },
  );

  it('has no anti-affinity with one member, unless it is set', () => {
    const single = pod({}, 1);
    expect(single.affinity).toBeUndefined();
    expect(single.topologySpreadConstraints).toBeUndefined();
    expect(pod({ antiAffinity: AntiAffinity.REQUIRED }, 1).affinity).toBeDefined();
  });

  it("keeps a constraint's own selector", () => {
    const labelSelector = { matchLabels: { team: 'shop' } };
    const own = {
      maxSkew: 1,
      topologyKey: 'rack',
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector,
    };
    expect(pod({ topologySpreadConstraints: [own] }).topologySpreadConstraints[2]).toEqual(own);
  });

  it('selects its own members if the selector is undefined', () => {
    const own = {
      maxSkew: 1,
      topologyKey: 'rack',
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: undefined,
    };
    expect(
      pod({ topologySpreadConstraints: [own] }).topologySpreadConstraints[2].labelSelector,
    ).toEqual({ matchLabels: selectorLabels });
  });

  it("uses the user's anti-affinity instead of its own", () => {
    const affinity = { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] } };
    expect(pod({ antiAffinity: AntiAffinity.NONE, affinity }).affinity).toEqual(affinity);
    expect(pod({ affinity }).affinity).toEqual(affinity);
  });

  const sameZone = {
    maxSkew: 2,
    topologyKey: 'topology.kubernetes.io/zone',
    whenUnsatisfiable: 'ScheduleAnyway',
  };

  it("takes the user's zone constraint when the one of the release is off", () => {
    expect(
      pod({ zoneSpread: ZoneSpread.NONE, topologySpreadConstraints: [sameZone] })
        .topologySpreadConstraints,
    ).toEqual([nodes, { ...zones, ...sameZone }]);
  });
});
