const POLL_MS = 2000, TIMEOUT_MS = 10_000;

/// Asks the server repeatedly whether it is there, because a socket stays open when Wi-Fi only drops its packets.
export class Connection {
  isUp = true;
  /// How often the connection was lost. A socket that was opened before the latest outage may be dead.
  outages = 0;
  #listeners = new Set();

  /// `request` asks the server, and takes the options of `fetch`.
  constructor(request, notices) {
    Object.assign(this, { request, notices });
  }

  /// Calls `listener` whenever the server has answered, until the returned function is called.
  onAnswer(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async watch() {
    for (;;) {
      const answer = await this.request({ signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() => undefined);
      if (answer?.ok) this.#answered(); else this.#failed(answer?.status === 403 ? "loggedOut" : "disconnected");
      await new Promise(done => setTimeout(done, POLL_MS));
    }
  }

  #answered() {
    if (!this.isUp) this.notices.showReconnected();
    this.isUp = true;
    // A listener's exception must not end the watch.
    for (const listener of this.#listeners) queueMicrotask(listener);
  }

  #failed(problem) {
    if (this.isUp) this.outages++;
    this.isUp = false;
    this.notices.showOutage(problem);
  }
}
