// The nodes keep nothing. The count is in the service lin-kv.
const read = () =>
  node.rpc('lin-kv', { type: 'read', key: 'count' }).then(
    ({ value }) => value,
    (error) => {
      if (error.code === 20) return 0;
      throw error;
    },
  );
node.on('read', async () => ({ value: await read() }));
node.on('add', async ({ delta }) => {
  for (let tries = 0; tries < 8; tries++) {
    const from = await read();
    try {
      await node.rpc('lin-kv', {
        type: 'cas',
        key: 'count',
        from,
        to: from + delta,
        create_if_not_exists: true,
      });
      return;
    } catch (error) {
      // After a timeout the change may have happened: pass that on, and do not try again.
      if (error.code !== 22) throw error;
    }
  }
  throw node.error(11, 'too many writers');
});
