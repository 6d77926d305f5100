import Ajv from 'ajv';
import schema from '../../../release.schema.json';
import { ENUMS, type Type } from '../../../tables/props';

export const inSchema = new Ajv({ allowUnionTypes: true, keywords: ['errorMessage'] }).compile(
  schema,
);
/** Values around the limits of each type. */
const VALUES: { readonly [type: string]: readonly unknown[] } = {
  number: [-1, 0, 1, 1.5, 2, 3, 4, 9, 10, 1024, 65535, 65536, 2 ** 31],
  Size: ['8Gi', '256Mi', '1.5G', '8589934592', '8GB', '8 Gi', '8gi', '512', '0Gi', '500m', 8],
  Duration: ['90s', '2m', '48h', '90000ms', '1.5s', '1d', '30', '0s', '1m30s', 30],
  Secret: ['shop.redis', 'Shop', '-shop', ''],
  string: ['', 'a.b', 'A_b'],
  Cpu: ['250m', '2', '1.5', '0', '2 cores', 1],
};

export function valuesAt({ name, collection }: Type): readonly unknown[] {
  if (collection !== undefined) return [];
  const members = Object.entries(ENUMS[name] ?? {}).flat();
  return VALUES[name] ?? [...members, ...members.map((each) => `${each.toLowerCase()}_`)];
}
