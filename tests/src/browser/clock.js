/* Replaces the page's clock, timers and frames by ones that move only when a test says so. */
(() => {
  const FRAME_MS = 16;
  // The browser's own timeline stays far behind, so it never finishes an animation that the page has begun.
  const AHEAD_MS = 1e8;
  // WebDriver's time limit for a script is a timer of the page too, and must stay real.
  const LONGEST_MS = 20_000;
  const real = { setTimeout, clearTimeout, requestAnimationFrame, cancelAnimationFrame };
  const realDate = Date.now;
  const epoch = Date.now() - AHEAD_MS;
  const [timers, frames] = [new Map(), new Map()];
  let now = AHEAD_MS;
  let lastId = 1e6;

  performance.now = () => now;
  Date.now = () => epoch + now;
  window.requestAnimationFrame = draw => (frames.set(++lastId, draw), lastId);
  window.cancelAnimationFrame = id => frames.delete(id);
  window.setTimeout = (call, ms = 0) => {
    if (ms >= LONGEST_MS) return real.setTimeout.call(window, call, ms);
    timers.set(++lastId, { call, due: now + ms });
    return lastId;
  };
  window.clearTimeout = id => timers.delete(id) || real.clearTimeout.call(window, id);

  // Ends the present task, so that the page draws what it has queued.
  const settle = () => new Promise(done => {
    const channel = new MessageChannel();
    channel.port1.onmessage = done;
    channel.port2.postMessage(0);
  });

  // Lets one frame pass, and returns the time of it.
  const frame = async () => {
    await settle();
    now += FRAME_MS;
    for (const [id, { call, due }] of [...timers]) if (due <= now && timers.delete(id)) call();
    for (const [id, draw] of [...frames]) if (frames.delete(id)) draw(now);
    await settle();
    return now;
  };

  window.testClock = {
    frame,
    async run(ms) {
      for (const end = now + ms; now < end;) await frame();
    },
    // Gives the page its own clock back. It must be at rest.
    release() {
      Object.assign(window, real);
      Date.now = realDate;
      delete performance.now;
    },
    // Time passes while the page can do nothing, as in a slow frame.
    stall(ms) {
      now += ms;
    },
    // Calls `measure` while every animation of the page stands where it would be at this clock's time.
    measured(measure) {
      const moving = document.getAnimations().filter(it => it.startTime > AHEAD_MS / 2).map(it => [it, it.startTime]);
      for (const [animation, start] of moving) animation.currentTime = (now - start) * animation.playbackRate;
      const result = measure();
      for (const [animation, start] of moving) animation.startTime = start;
      return result;
    },
  };
  return true;
})()
