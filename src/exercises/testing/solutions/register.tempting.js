// A read does not store what it has found. Majorities overlap, and that is not enough.
const copies = node.disk.get('copies') ?? {};
node.show(() => ({ copies }));

const copyOf = (key) => copies[key] ?? { version: 0, writer: '', value: null };
const isNewer = (a, b) => a.version > b.version || (a.version === b.version && a.writer > b.writer);
const local = {
  get: ({ key }) => ({ copy: copyOf(key) }),
  put: ({ key, copy }) => {
    if (!isNewer(copy, copyOf(key))) return;
    copies[key] = copy;
    node.disk.set('copies', copies);
  },
};
node.on('get', local.get);
node.on('put', local.put);

// Queries all nodes, also this one. Returns the responses
// of the first majority. It throws after a timeout.
function majority(body) {
  return new Promise((resolve, reject) => {
    const answers = [local[body.type](body)];
    for (const peer of node.peers) {
      node.rpc(peer, body, 800).then((answer) => {
        answers.push(answer);
        if (answers.length > node.ids.length / 2) resolve(answers);
      }, reject);
    }
  });
}

async function newest(key) {
  const answers = await majority({ type: 'get', key });
  return answers.map(({ copy }) => copy).reduce((a, b) => (isNewer(b, a) ? b : a));
}
node.on('write', async ({ key, value }) => {
  const { version } = await newest(key);
  await majority({
    type: 'put',
    key,
    copy: { version: version + 1, writer: `${node.id} ${Math.random()}`, value },
  });
});
node.on('read', async ({ key }) => {
  const copy = await newest(key);
  if (copy.version === 0) throw node.error(20, 'no such key');
  return { value: copy.value };
});
