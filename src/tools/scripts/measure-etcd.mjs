/**
 * Measures how long a real etcd has no leader after its leader is killed: etcd's side of `docs/reference/accuracy.md`.
 * As in `src/labs/real-programs.test.ts`, the time runs from the kill until another server becomes the leader.
 * It needs etcd on the PATH, or named by FAULTLINE_ETCD, and reads the log lines of etcd 3.4.
 */
import { spawn, spawnSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

/** @typedef {{ name: string, clientPort: number, peerPort: number }} Member */

const ETCD = process.env.FAULTLINE_ETCD ?? 'etcd';
const HOST = '127.0.0.1';
/** Below the ports of outgoing connections, which could take the port of a killed server. */
const FIRST_PORT = 23_700;
const SIZES = [3, 5];
const KILLS = 200;
const HEARTBEAT_MS = 100;
const TIMEOUT_MS = 30_000;
/** The lab's preset "etcd defaults". Pre-vote is off by default in etcd 3.4. */
const SETTINGS = [`--heartbeat-interval=${HEARTBEAT_MS}`, '--election-timeout=1000', '--pre-vote=true'];
/** Without the user's ETCD_* variables, which would change the settings. */
const ENV = { PATH: process.env.PATH };

/** @type {Map<Member, import('node:child_process').ChildProcess>} */
const processes = new Map();

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message);
  process.exit(1);
}

/** @param {number} port */
function urlOf(port) {
  return `http://${HOST}:${port}`;
}

/** @param {number} port */
async function checkFree(port) {
  const server = createServer().listen(port, HOST);
  await once(server, 'listening').catch(() => fail(`Port ${port} is in use: stop the program that has it.`));
  await once(server.close(), 'close');
}

/**
 * Starts a server. Its log becomes two events: `leader`, and its name once it has joined the cluster.
 * @param {Member} member
 * @param {Member[]} cluster
 * @param {EventEmitter} events
 */
function start(member, cluster, events) {
  const { name, clientPort, peerPort } = member;
  const flags = [
    ...SETTINGS,
    '--logger=zap',
    `--name=${name}`,
    `--data-dir=${join(folder, name)}`,
    `--listen-client-urls=${urlOf(clientPort)}`,
    `--advertise-client-urls=${urlOf(clientPort)}`,
    `--listen-peer-urls=${urlOf(peerPort)}`,
    `--initial-advertise-peer-urls=${urlOf(peerPort)}`,
    `--initial-cluster=${cluster.map((one) => `${one.name}=${urlOf(one.peerPort)}`).join(',')}`,
  ];
  const child = spawn(ETCD, flags, { env: ENV, stdio: ['ignore', 'ignore', 'pipe'] });
  processes.set(member, child);
  let lastLine = '';
  createInterface(child.stderr).on('line', (line) => {
    lastLine = line;
    if (line.includes('became leader at term')) events.emit('leader', member);
    if (line.includes('published local member')) events.emit(name);
  });
  child.on('close', () => {
    if (!child.killed) fail(`The etcd server ${name} stopped by itself. Its last line was: ${lastLine}`);
  });
}

/**
 * @param {EventEmitter} events
 * @param {string} event
 */
async function waitFor(events, event) {
  await once(events, event, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() =>
    fail(`Waited ${TIMEOUT_MS / 1000} s for ${event} in etcd's log: try again on a less busy machine.`),
  );
}

/**
 * Kills the leader of an idle cluster again and again, and restarts it in between.
 * @param {Member[]} cluster
 * @returns {Promise<number[]>} the seconds without a leader, after each kill
 */
async function measure(cluster) {
  let leader = cluster[0];
  const events = new EventEmitter().on('leader', (/** @type {Member} */ member) => (leader = member));
  for (const member of cluster) start(member, cluster, events);
  await Promise.all(cluster.map(({ name }) => waitFor(events, name)));
  const seconds = [];
  while (seconds.length < KILLS) {
    // Both waits are random, so that neither kills nor the servers' ticks keep in step with the heartbeats.
    await sleep(1000 + Math.random() * 1000);
    const killed = leader;
    const killedAtMs = performance.now();
    processes.get(killed)?.kill('SIGKILL');
    await waitFor(events, 'leader');
    seconds.push((performance.now() - killedAtMs) / 1000);
    await sleep(Math.random() * HEARTBEAT_MS);
    start(killed, cluster, events);
    await waitFor(events, killed.name);
  }
  return seconds;
}

/** @param {number[]} seconds */
function summaryOf(seconds) {
  const sorted = seconds.toSorted((a, b) => a - b);
  const [p10, median, p90] = [0.1, 0.5, 0.9].map((share) =>
    sorted[Math.round(share * (sorted.length - 1))].toFixed(2),
  );
  return `median ${median} s without a leader (10th to 90th percentile: ${p10}–${p90})`;
}

const version = spawnSync(ETCD, ['--version'], { env: ENV, encoding: 'utf8', timeout: TIMEOUT_MS });
if (version.status !== 0) fail(`Cannot run "${ETCD}": install etcd, or set FAULTLINE_ETCD to its path.`);

const clusters = SIZES.map((size) =>
  Array.from({ length: size }, (_, i) => {
    const clientPort = FIRST_PORT + 20 * size + 2 * i;
    return { name: `server-${i + 1}-of-${size}`, clientPort, peerPort: clientPort + 1 };
  }),
);
await Promise.all(clusters.flat().flatMap((one) => [checkFree(one.clientPort), checkFree(one.peerPort)]));

const folder = mkdtempSync(join(tmpdir(), 'faultline-etcd-'));
process.on('exit', () => {
  for (const child of processes.values()) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => fail('Interrupted.'));

console.log(`${version.stdout.split('\n')[0]}, with ${SETTINGS.join(' ')}`);
console.log(`Killing the leader of each idle cluster on ${HOST} ${KILLS} times takes about 10 minutes.`);
const results = await Promise.all(clusters.map(measure));
for (const [i, seconds] of results.entries()) console.log(`${SIZES[i]} servers: ${summaryOf(seconds)}`);
process.exit(0);
