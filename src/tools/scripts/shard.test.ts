import { expect, it } from 'vitest';
import { readShard } from './shard.mjs';

it('reads a shard, also when npm has taken the option', () => {
  expect(readShard([])).toBeNull();
  expect([readShard(['--shard', '2/3']), readShard(['--shard=12/12'])]).toEqual(['2/3', '12/12']);
  expect([readShard(['2/3'], 'true'), readShard([], '2/3')]).toEqual(['2/3', '2/3']);
});

it.each(['--shard', '--shard 0/3', '--shard 4/3', '--shard 1/100', '--shard 1/2 raft', 'raft'])(
  'refuses %s',
  (typed) => {
    expect(() => readShard(typed.split(' '))).toThrow(`such as --shard 2/3, not "${typed}".`);
  },
);
