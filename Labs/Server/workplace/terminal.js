// Reconnects a terminal after an outage, and sends it nothing that was typed meanwhile.
//
// JupyterLab gives up after seven attempts, and queues the keys until the next connection. It has no public access to
// `_ws` and `_term`, so run Tests/Server/check after upgrading it.

/// `saveAll` saves the edited files, and returns false if the server did not answer.
export function connectTerminal(terminal, connection, saveAll, notices) {
  const { session } = terminal;
  const send = session.send.bind(session);
  let outages = connection.outages, openings = 0, size;
  // JupyterLab does not notice a regular close, which a proxy sends when it restarts.
  const isClosed = () => session.connectionStatus === "disconnected" || session._ws?.readyState === WebSocket.CLOSED;
  const isConnected = () => outages === connection.outages && connection.isUp && session.connectionStatus === "connected" && !isClosed();

  const stop = connection.onAnswer(() => {
    if (outages === connection.outages && !isClosed()) return;
    outages = connection.outages;
    // It fails if JupyterLab gives up again, and then the next answer repeats it.
    session.reconnect().catch(() => {});
  });
  session.disposed.connect(stop);
  terminal.disposed.connect(stop);

  session.connectionStatusChanged.connect((_, status) => {
    if (status !== "connected") return;
    openings++;
    // The server now repeats its latest output, which would look as if the commands ran again.
    terminal._term?.reset();
    if (size) send(size);
  });

  // Each key waits, in order, for a save that began after it.
  const held = [];
  let queue = Promise.resolve();
  session.send = message => {
    if (message.type === "set_size") return send(size = message);
    if (!isConnected()) return notices.showIgnoredKeys();
    if (held.push({ message, openings }) > 1) return;
    queue = queue.then(async () => {
      const keys = held.splice(0);
      const isSaved = await saveAll();
      for (const key of keys) {
        if (isSaved && isConnected() && key.openings === openings) send(key.message); else notices.showIgnoredKeys();
      }
    }).catch(console.error);
  };
}
