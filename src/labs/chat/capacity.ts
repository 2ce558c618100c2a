import type { Capacity } from '../../scenario/lab/capacity';
import { eachOf } from './scenario';

const DAY_SEC = 86_400;

export const capacity: Capacity = {
  scale: 'scale',
  note: 'The estimate assumes an average day without faults. Prices are rough guesses, and leave out traffic and the users service.',
  steps: [
    {
      title: 'Users',
      rows: [
        {
          id: 'online',
          title: 'Clients online',
          is: 10_000_000,
          measured: { metric: eachOf('gateways', 'connections'), stat: 'mean' },
        },
        { id: 'inRun', title: 'Clients in the run', is: 20_000 },
        { id: 'scale', title: 'Scale factor', is: { times: ['online'], over: ['inRun'] } },
        { id: 'written', title: 'Messages per client per day', is: 17 },
        { id: 'readers', title: 'Online members per room', is: 4 },
        { id: 'away', title: 'Offline members per room', is: 1 },
      ],
    },
    {
      title: 'Requests',
      rows: [
        {
          id: 'messages',
          title: 'Messages/s',
          is: { times: ['online', 'written'], over: [DAY_SEC] },
          measured: { metric: eachOf('servers', 'numbered'), stat: 'rate' },
        },
        {
          id: 'pushes',
          title: 'Pushes to devices/s',
          is: { times: ['messages', 'readers'] },
          measured: { metric: 'writers.pushed', stat: 'rate' },
        },
        {
          id: 'notifications',
          title: 'Notifications/s',
          is: { times: ['messages', 'away'] },
          measured: { metric: 'notifier.notifications', stat: 'rate' },
        },
      ],
    },
    {
      title: 'Machines',
      rows: [
        { id: 'held', title: 'Clients per gateway', is: 10_000 },
        { id: 'gateways', title: 'Gateways', is: { times: ['online'], over: ['held'], roundsUp: true } },
        { id: 'peak', title: 'Peak factor', is: 3 },
        { id: 'numbers', title: 'Messages/s per room server', is: 500 },
        {
          id: 'servers',
          title: 'Room servers',
          is: { times: ['messages', 'peak'], over: ['numbers'], roundsUp: true },
        },
        { id: 'machines', title: 'Machines', is: { sum: ['gateways', 'servers'] } },
      ],
    },
    {
      title: 'Storage',
      rows: [
        {
          id: 'stored',
          title: 'Messages stored per day',
          is: { times: ['online', 'written'] },
          measured: { metric: 'history.stored', stat: 'rate', times: DAY_SEC },
        },
        { id: 'bytes', title: 'Bytes per message', is: 500 },
        { id: 'copies', title: 'Replicas', is: 3 },
        { id: 'days', title: 'Retention in days', is: 365 },
        {
          id: 'tb',
          title: 'TB of history',
          is: { times: ['stored', 'bytes', 'copies', 'days'], over: [1e12] },
        },
      ],
    },
    {
      title: 'Monthly cost',
      rows: [
        { id: 'machinePrice', title: '$ per machine', is: 100 },
        { id: 'diskPrice', title: '$ per TB', is: 100 },
        { id: 'machineCost', title: '$ for machines', is: { times: ['machines', 'machinePrice'] } },
        { id: 'diskCost', title: '$ for the history', is: { times: ['tb', 'diskPrice'] } },
        { id: 'cost', title: '$ total', is: { sum: ['machineCost', 'diskCost'] } },
      ],
    },
  ],
};
