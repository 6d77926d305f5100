export { resolveMigration } from './migration';
export type { MigrationProps } from './migration-props';
