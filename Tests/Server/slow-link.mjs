// A relay on loopback that delays TCP in both directions, and so WebSockets too.
import { once } from "node:events";
import { connect, createServer } from "node:net";

/// Returns a link to the server at `address`. Use the link's own `address` instead.
export async function openSlowLink(address, roundTripMs) {
  const url = new URL(address), port = Number(url.port), sockets = new Set();
  let isDown = false, lastRequest, stalled, waiting;
  const later = action => setTimeout(() => waiting ? waiting.push(action) : action(), roundTripMs / 2);
  const server = createServer({ noDelay: true }, browser => {
    if (isDown) return browser.destroy();
    const hub = connect({ host: "127.0.0.1", port, noDelay: true });
    for (const [from, to] of [[browser, hub], [hub, browser]]) {
      sockets.add(from);
      from.on("data", data => later(() => to.write(data))).on("error", () => {}).on("close", () => {
        sockets.delete(from);
        later(() => to.end());
      });
    }
    browser.on("data", data => {
      if (lastRequest && data.includes(lastRequest)) hub.once("data", cut);
      if (stalled && data.includes(stalled.text)) {
        hub.cork();
        setTimeout(() => hub.uncork(), stalled.milliseconds);
        stalled = undefined;
      }
    });
  });
  function cut() {
    [isDown, lastRequest] = [true, undefined];
    for (const socket of sockets) socket.destroy();
  }
  await once(server.listen(0, "127.0.0.1"), "listening");
  url.port = server.address().port;
  return {
    address: url.href, cut,
    /// Cuts the link when the server answers a request with this text, so the answer is lost.
    cutAfter(text) { lastRequest = text; },
    /// Holds back the next request with this text, so that other connections overtake it.
    stall(text, milliseconds) { stalled = { text, milliseconds }; },
    /// Delivers nothing until `restore`, and closes nothing. TCP behaves like this while Wi-Fi drops every packet.
    silence() { waiting = []; },
    restore() {
      const actions = waiting ?? [];
      [isDown, waiting] = [false, undefined];
      for (const action of actions) action();
    },
    close() {
      cut();
      server.close();
    },
  };
}
