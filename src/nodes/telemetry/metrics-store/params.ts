import { onOff, real, ref } from '../../../kernel/index';
import { lookupParams } from '../../serving/traits/looking-up';

export const storeParams = {
  targets: ref({ title: 'Targets', help: 'The group of services whose counts are fetched.' }),
  ...lookupParams,
  forgetsTargets: onOff({
    title: 'Targets only from the registry',
    help: 'The store asks only the services that the registry has named in its last answer. Without an answer it asks nobody.',
    default: false,
    breaks: 'the monitoring fails together with the registry',
  }),
  scrapeMs: real({
    title: 'Scrape interval',
    help: 'Time between two fetches of the counts. A longer time delays alerts.',
    unit: 'ms',
    min: 50,
    max: 60_000,
    default: 500,
    low: 'most of the traffic would be fetches.',
    logScale: true,
  }),
  sloOf: ref({
    title: 'SLO of',
    help: 'The target, or group of targets, whose errors count against the SLO.',
    talks: false,
  }),
  allowedRatio: real({
    title: 'Error budget',
    help: 'Share of requests that may fail: 0.1 % for an SLO of 99.9 %.',
    unit: '',
    min: 0.000_01,
    max: 1,
    default: 0.001,
    low: 'a single error would use up the budget.',
    logScale: true,
  }),
  burnLimit: real({
    title: 'Burn rate limit',
    help: 'The alert fires when errors are this many times as frequent as allowed. A low limit fires for nothing, a high one late.',
    unit: '×',
    min: 1,
    max: 1000,
    default: 14.4,
    logScale: true,
  }),
  windowSec: real({
    title: 'Alert window',
    help: 'The long window of the alert. The short one is a twelfth of it. A longer window ignores short trouble, and fires later.',
    unit: 's',
    min: 1,
    max: 600,
    default: 60,
    high: 'hours run as minutes here.',
    logScale: true,
  }),
  alertsOnSilence: onOff({
    title: 'Alert on missing data',
    help: 'An alert fires when a target, or the service with the SLO, has given no counts for 3 s.',
    default: true,
  }),
};
