/** Keeps the screen awake during a talk. */

/** @returns a function that lets the screen sleep again */
export function keepScreenAwake(): () => void {
  let lock: Promise<WakeLockSentinel | null> = Promise.resolve(null);
  const release = (): void => {
    lock.then((held) => held?.release()).catch(() => undefined);
  };
  // Browsers release the lock of a hidden page. They have none without HTTPS, and may refuse one on low battery.
  const renew = (): void => {
    if (document.hidden || !('wakeLock' in navigator)) return;
    release();
    lock = navigator.wakeLock.request('screen').catch(() => null);
  };
  renew();
  document.addEventListener('visibilitychange', renew);
  return () => {
    document.removeEventListener('visibilitychange', renew);
    release();
  };
}
