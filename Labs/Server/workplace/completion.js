// Reconnects the language server, which JupyterLab never does.

/// Gives each lost connection a new socket. The editors keep their connection objects, and so all their listeners.
export function keepCompletion(manager, connection) {
  const outagesAtOpening = new WeakMap();
  manager.initialized.connect((_, { connection: server, virtualDocument }) => {
    // After some close codes, JupyterLab turns the language off until the page is reloaded.
    server.socket.onclose = server.socket.onerror = null;
    // A new process of the language server knows no document.
    if (virtualDocument) server.sendChange(virtualDocument.documentInfo);
  });
  connection.onAnswer(() => {
    for (const server of new Set(manager.connections.values())) {
      const { socket } = server, outages = outagesAtOpening.get(server) ?? connection.outages;
      outagesAtOpening.set(server, connection.outages);
      if (outages === connection.outages && socket.readyState !== WebSocket.CLOSED) continue;
      socket.onclose = socket.onerror = socket.onmessage = null;
      socket.close();
      server.connect(new WebSocket(socket.url));
    }
  });
}
