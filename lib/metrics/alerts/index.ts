export * from './alert';
export { AlertFormat, type AlertOverrideProps, type AlertsProps } from './alerts-props';
export { alertsObject } from './object';
export { addAlerts, listLibraryAlerts } from './originals';
export * from './placeholders';
export * from './server';
export * from './values';
